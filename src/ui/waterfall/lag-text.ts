import type { Frame } from '../../model/frame.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { LagRow, LagWaterfall } from '../../model/waterfall.ts';
import { describeCause } from '../base/cause-text.ts';
import { briefDuration, sentenceCase } from '../strings/format.ts';
import { waterfallStrings } from './write-text.ts';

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

/** Returns the note beside one row of a lag's waterfall chart: the last link in the chain that waits for that row's cause. */
export function lagRowReason({ cause }: LagRow, { of }: LagWaterfall, names: Names): string {
  const { lag } = waterfallStrings();
  if (cause === null) return lag.usually[of];
  const links = cause.chain
    .filter(([kind]) => kind.startsWith('via.'))
    .map((link) => describeCause(link, names));
  return links.length === 0 ? '' : lag.holds(links.at(-1) ?? '');
}
