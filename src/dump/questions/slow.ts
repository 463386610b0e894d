import { logLinesOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { maxByPerKey } from '../lists.ts';
import { parseDurationMs } from '../time.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/** The slow score from which PD considers a store slow. */
export const SLOW_SCORE = 80;
/** A store that needs longer than this per log entry is considered stalled: no healthy store does. */
const STALL_THRESHOLD_MS = 10;

/** Returns facts on stores that report being slow, by their slow score or in their log. */
export function slowStoreFacts(imported: ImportedCluster): ClusterFact[] {
  const polls = logLinesOf('slow-poll', imported).flatMap(({ message, fields, atMs }) => {
    const messageMatch = /store (\d+)\].* (\d+) entries/.exec(message);
    const tookMs = parseDurationMs(fields['takes']);
    return messageMatch === null || tookMs === null
      ? []
      : [{ id: Number(messageMatch[1]), entries: Number(messageMatch[2]), ms: tookMs, atMs }];
  });
  return [
    ...maxByPerKey(
      polls,
      ({ id }) => id,
      ({ ms }) => ms,
    ).map(({ id, entries, ms, atMs }) =>
      makeFact(
        'risk',
        [ms > entries * STALL_THRESHOLD_MS ? 'slow.stalled' : 'slow.busy', id, ms, entries],
        [['slow.everybody'], atMs !== null && ['slow.look', atMs]],
        { stores: [id], symptom: 'slow' },
      ),
    ),
    ...imported.tikv
      .filter(({ slowScore }) => slowScore >= SLOW_SCORE)
      .map(({ id, slowScore, leaders }) =>
        makeFact(
          'risk',
          ['slow.score', id, slowScore, leaders],
          [leaders !== 0 && ['slow.everybody'], ['slow.evicts']],
          { stores: [id], symptom: 'slow' },
        ),
      ),
  ];
}
