import { logLinesByRegion } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { maxBy, idsOf, filterByNonNullFields } from '../lists.ts';
import { parseDurationMs, SECOND } from '../time.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { lacksManyLeaders } from '../unreported.ts';

/** TiKV's default cdc.incremental-scan-concurrency. `MIB_PER_S` is the default cdc.incremental-scan-speed-limit. */
const SCAN_CONCURRENCY = 6;
const MIB_PER_S = 128;

/** Returns facts on how long checkpoints stall after a store restarts, since each Region that the store leads is scanned again. */
export function restartScanFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const scans = [...logLinesByRegion('scanned', imported)].flatMap(([id, { fields }]) => {
    const tookMs = parseDurationMs(fields['takes']);
    return tookMs === null ? [] : [{ id, ms: tookMs }];
  });
  const slowestScan = maxBy(scans, ({ ms }) => ms);
  const store = maxBy(
    filterByNonNullFields(imported.tikv, 'leaders').filter(({ leaders }) => leaders > 0),
    ({ leaders }) => leaders,
  );
  const regions = idsOf(scans);
  return [
    slowestScan !== undefined &&
      makeFact(
        'note',
        ['restart.scanned', regions, slowestScan.ms],
        [['restart.queue', SCAN_CONCURRENCY], store === undefined && ['restart.total']],
        { regions, symptom: 'scans' },
      ),
    store !== undefined &&
      scans.length + imported.changefeeds.length > 0 &&
      makeFact(
        'note',
        ['restart.rounds', store.id, store.leaders, Math.ceil(store.leaders / SCAN_CONCURRENCY) * SECOND],
        [
          lacksManyLeaders(imported) && ['pd.undercounted'],
          slowestScan === undefined && ['restart.queue', SCAN_CONCURRENCY],
          store.leaderMib !== null && [
            'restart.bytes',
            store.leaderMib,
            (store.leaderMib / MIB_PER_S) * SECOND,
          ],
        ],
        { stores: [store.id], symptom: 'scans' },
      ),
  ];
}
