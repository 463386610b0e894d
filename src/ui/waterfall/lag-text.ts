import type { NamedRun } from '../../model/names.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { LagRow, LagWaterfall } from '../../model/waterfall.ts';
import { briefDuration, sentenceCase } from '../strings/format.ts';
import { tell, namesOf } from '../strings/index.ts';
import { waterfallStrings } from './write-text.ts';

const BLOCKED_NAMED_MAX = 3;

/** Returns the sentence that explains a lag: its longest cause and, if that is not itself a failure, the longest failure too. */
export function lagSentence({ of, id, at, us, rows }: LagWaterfall, run: NamedRun): string {
  const { lag, hindered } = waterfallStrings();
  const longestRows = rows
    .filter(({ cause }) => cause !== null)
    .sort((a, b) => totalDurationOf(b.bars) - totalDurationOf(a.bars));
  const reportedRows = [longestRows[0], longestRows.find(({ isFailure }) => isFailure)];
  const causes = rows.flatMap((row) =>
    row.cause !== null && reportedRows.includes(row)
      ? hindered(briefDuration(totalDurationOf(row.bars)), tell(row.cause.says, namesOf(run)))
      : [],
  );
  return lag.sentence(formatTimeToMs(at + 1), lag.subjects[of](id), briefDuration(us), causes);
}

export function lagRowName({ cause }: LagRow, run: NamedRun): string {
  if (cause === null) return waterfallStrings().lag.kinds.usual;
  const causeText = tell(cause.says, namesOf(run));
  // Capitalize the text, unless it begins with an id such as `pd-1`, or may begin with a view's name.
  return /^[a-z]+ /.test(causeText) && !cause.says[0].startsWith('cause.view')
    ? sentenceCase(causeText)
    : causeText;
}

/** Returns the note beside one row of a lag's waterfall chart: what the row's cause blocked, in order. Of many things, it names the longest. */
export function lagRowReason({ cause, blocked }: LagRow, { of }: LagWaterfall, run: NamedRun): string {
  const { lag } = waterfallStrings();
  if (cause === null) return lag.usually[of];
  const [first, second] = blocked;
  if (first === undefined) return '';
  if (second === undefined) return lag.holds(tell(first.link, namesOf(run)));
  const longest = blocked.toSorted((a, b) => b.us - a.us).slice(0, BLOCKED_NAMED_MAX);
  return lag.holdsInTurn(
    blocked
      .filter((each) => longest.includes(each))
      .map(({ link, us }) => lag.heldFor(tell(link, namesOf(run)), briefDuration(us))),
    blocked.length - longest.length,
  );
}
