import { MoveRight } from 'lucide-react';
import { formatTs } from '../../model/ts.ts';
import type { CopyPicture as Picture } from '../subjects/copy.ts';
import { say } from '../strings/index.ts';

/** One key in both clusters, and up to where the second one is said to be complete. */
export function CopyPicture({ picture: { key, here, there, promised } }: { picture: Picture }) {
  const isWrong = here !== null && here <= promised && there !== here;
  return (
    <figure className="subject subject-copy">
      <div className="subject-cards">
        {(
          [
            [say.breaking.here, here, false],
            [say.breaking.there, there, isWrong],
          ] as const
        ).map(([name, ts, wrong], index) => (
          <span key={name} className="contents">
            {index > 0 && (
              <span className="subject-sign">
                <MoveRight aria-hidden="true" />
              </span>
            )}
            <span className="subject-card" data-wrong={wrong || undefined}>
              <small>{name}</small>
              <b>{ts === null ? say.breaking.nothing : key}</b>
              <small className="num">{ts === null ? ' ' : say.breaking.version(formatTs(ts))}</small>
            </span>
          </span>
        ))}
      </div>
      <p className="subject-answer">
        {say.breaking.saidComplete} <b className="num">{say.breaking.upTo(formatTs(promised))}</b>
      </p>
    </figure>
  );
}
