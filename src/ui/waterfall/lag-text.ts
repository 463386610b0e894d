import type { Frame } from '../../model/frame.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { LagRow, LagWaterfall } from '../../model/waterfall.ts';
import { describeCause } from '../base/cause-text.ts';
import { briefDuration, sentenceCase } from '../strings/format.ts';
import { waterfallStrings } from './write-text.ts';

const BLOCKED_NAMED_MAX = 3;

type Names = Pick<Frame, 'azs' | 'tables'>;

/** Returns the sentence that explains a lag: its longest cause and, if that is not itself a failure, the longest failure too. */
export function lagSentence({ of, id, at, us, rows }: LagWaterfall, names: Names): string {
  const { lag, hindered } = waterfallStrings();
  const longestRows = rows
    .filter(({ cause }) => cause !== null)
    .sort((a, b) => totalDurationOf(b.bars) - totalDurationOf(a.bars));
  const reportedRows = [longestRows[0], longestRows.find(({ isFailure }) => isFailure)];
  const causes = rows.flatMap((row) =>
    row.cause !== null && reportedRows.includes(row)
      ? hindered(briefDuration(totalDurationOf(row.bars)), describeCause(row.cause.says, names))
      : [],
  );
  return lag.sentence(formatTimeToMs(at + 1), lag.subjects[of](id), briefDuration(us), causes);
}

export function lagRowName({ cause }: LagRow, names: Names): string {
  if (cause === null) return waterfallStrings().lag.kinds.usual;
  const causeText = describeCause(cause.says, names);
  // Capitalize the text, unless it begins with an id such as `pd-1`, or may begin with a view's name.
  return /^[a-z]+ /.test(causeText) && !cause.says[0].startsWith('cause.view')
    ? sentenceCase(causeText)
    : causeText;
}

/** Returns the note beside one row of a lag's waterfall chart: what the row's cause blocked, in order. Of many things, it names the longest. */
export function lagRowReason({ cause, blocked }: LagRow, { of }: LagWaterfall, names: Names): string {
  const { lag } = waterfallStrings();
  if (cause === null) return lag.usually[of];
  const [first, second] = blocked;
  if (first === undefined) return '';
  if (second === undefined) return lag.holds(describeCause(first.link, names));
  const longest = blocked.toSorted((a, b) => b.us - a.us).slice(0, BLOCKED_NAMED_MAX);
  return lag.holdsInTurn(
    blocked
      .filter((each) => longest.includes(each))
      .map(({ link, us }) => lag.heldFor(describeCause(link, names), briefDuration(us))),
    blocked.length - longest.length,
  );
}
