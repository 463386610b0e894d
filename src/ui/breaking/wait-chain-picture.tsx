import { withDisplayNames } from '../../model/log.ts';
import type { Statement } from '../../model/words/index.ts';
import { say, tell } from '../strings/index.ts';

/** Shows the chain of waits from a changefeed's checkpoint down through everything that it waits for. */
export function WaitChainPicture({ legs, isStuck }: { legs: readonly Statement[]; isStuck: boolean }) {
  return (
    <ol className="breaking-line grid flex-1 content-center" data-stuck={isStuck || undefined}>
      <li>{isStuck ? say.breaking.stuckOn : say.breaking.follows}</li>
      {legs.map((statement) => (
        <li key={statement.join()}>{withDisplayNames(tell(statement))}</li>
      ))}
    </ol>
  );
}
