import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { RoundRow } from '../../model/waits.ts';

/** The Region whose cells stand open as its log, and the records that it is drawn from. */
export interface OpenLog {
  readonly region: RegionId;
  /** When there was last a reason to show it. */
  readonly wantedAt: SimTime;
  readonly records: readonly TraceRecord[];
}

/** The Regions whose logs explain a wait, the oldest wait first: an entry lacks its majority, or a vote was refused for a log. */
export function logsThatExplain({ rounds }: Frame): RegionId[] {
  const isAboutLogs = ({ what, answers }: RoundRow) =>
    what === 'commit' || answers.some(({ refusal }) => refusal === 'log');
  return rounds
    .filter((round) => round.ended?.isWon !== true && isAboutLogs(round))
    .sort((a, b) => a.since - b.since)
    .map(({ region }) => region);
}
