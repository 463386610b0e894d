import type { CSSProperties } from 'react';
import { formatMoment } from '../../model/time.ts';
import { formatTs } from '../../model/ts.ts';
import type { KeyPicture as Picture } from '../subjects/key.ts';
import { say } from '../strings/index.ts';
import { short } from '../base/short.ts';

const CARDS_MAX = 3;

/** A key's versions in the order of their timestamps, and the one that the last read got. */
export function KeyPicture({ picture: { key, versions, reads } }: { picture: Picture }) {
  const read = reads.at(-1);
  const got = read === undefined ? -1 : versions.findLastIndex(({ value }) => value === read.value);
  // The one that was read stays in the picture, however old it is.
  const first = Math.max(0, versions.length - CARDS_MAX);
  const shown = versions.filter((_, i) => i >= first || i === got).slice(-CARDS_MAX - 1);
  // All cards are as wide as the longest value, or the key and the timestamp in their smaller letters.
  const letters = Math.max(
    0,
    ...shown.flatMap(({ value, ts }) => [
      short(value ?? say.breaking.nothing).length,
      0.42 * Math.max(key.length + 2, formatTs(ts).length),
    ]),
  );
  const style: CSSProperties & { '--across': number } = {
    '--across': Math.max(64, shown.length * (4.4 * letters + 8)),
  };
  return (
    <figure
      style={style}
      className="subject subject-key"
      aria-label={`${key}: ${versions.map((v) => v.value).join(', ')}`}
    >
      {shown.length === 0 && <small>{say.breaking.unwritten(key)}</small>}
      <ol>
        {shown.map((version) => {
          const isRead = versions[got] === version;
          return (
            <li key={`${version.request}/${version.ts}`} data-read={isRead || undefined}>
              <small>{key} =</small>
              <b>{short(version.value ?? say.breaking.nothing)}</b>
              <small className="num">{formatTs(version.ts)}</small>
            </li>
          );
        })}
      </ol>
      <p className="subject-axis">
        <span>{say.breaking.older}</span>
        <span>{say.breaking.newer}</span>
      </p>
      <p className="subject-answer">
        {read === undefined
          ? ' '
          : `${formatMoment(read.at)}: ${say.breaking.answer(shortOrNull(read.value))}`}
      </p>
    </figure>
  );
}

const shortOrNull = (value: string | null): string | null => (value === null ? null : short(value));
