import { linesByRegion } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { highest, idsOf, knowing } from '../lists.ts';
import { durationMs, SECOND } from '../time.ts';
import { fact } from './fact.ts';
import type { Fact, Maybe } from './fact.ts';
import { lacksManyLeaders } from '../unreported.ts';

/** TiKV's cdc.incremental-scan-concurrency and -speed-limit. */
const SCANS = 6;
const MIB_PER_S = 128;

/** How long checkpoints stand after a store has restarted: each Region that it leads is scanned again. */
export function restart(imported: ImportedCluster): Maybe<Fact> {
  const scans = [...linesByRegion('scanned', imported)].flatMap(([id, { fields }]) => {
    const ms = durationMs(fields['takes']);
    return ms === null ? [] : [{ id, ms }];
  });
  const slowest = highest(scans, ({ ms }) => ms);
  const store = highest(
    knowing(imported.tikv, 'leaders').filter(({ leaders }) => leaders > 0),
    ({ leaders }) => leaders,
  );
  const regions = idsOf(scans);
  return [
    slowest !== undefined &&
      fact(
        'note',
        ['restart.scanned', regions, slowest.ms],
        [['restart.queue', SCANS], store === undefined && ['restart.total']],
        { regions, symptom: 'scans' },
      ),
    store !== undefined &&
      scans.length + imported.changefeeds.length > 0 &&
      fact(
        'note',
        ['restart.rounds', store.id, store.leaders, Math.ceil(store.leaders / SCANS) * SECOND],
        [
          lacksManyLeaders(imported) && ['pd.undercounted'],
          slowest === undefined && ['restart.queue', SCANS],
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
