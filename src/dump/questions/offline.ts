import { hasMajority, isFull, isTiflash, replicasOf, zoneOf } from '../dump.ts';
import type { Dump } from '../dump.ts';
import { highest, idsOf } from '../lists.ts';
import type { Region, Store } from '../read/reading.ts';
import { MINUTE } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { fact } from './fact.ts';
import type { Fact } from './fact.ts';

/** Why a store is still Offline: PD buries it only when its last replica has left. */
export function offline(dump: Dump): Fact[] {
  return [...dump.stores.values()]
    .filter(({ state }) => state === 'Offline')
    .map((store) => leaving(store, dump));
}

function leaving(store: Store, dump: Dump): Fact {
  const { id } = store;
  const { maxReplicas, replicaLimit } = dump.settings;
  const held = dump.regions.filter((region) => replicasOf(region).includes(id));
  const about = { stores: [id], regions: idsOf(held), symptom: 'offline' } as const;
  const unled = idsOf(held.filter((region) => region.leader === 0 || !hasMajority(region, dump)));
  if (unled.length > 0)
    return fact('broken', ['offline.no-leader', id, unled], [['region.recover']], {
      ...about,
      regions: unled,
    });

  // Where TiFlash's learners may go is up to placement rules.
  const knowsTargets = dump.whole.has('store') && !isTiflash(store);
  const up = dump.tikv.filter(({ state }) => state === 'Up').length;
  if (knowsTargets && up < maxReplicas)
    return fact('broken', ['offline.few-stores', id, up, maxReplicas], [], about);
  const moving = held.filter(
    ({ voters }) => knowsTargets && voters.includes(id) && voters.length <= maxReplicas,
  );
  const stuck = idsOf(moving.filter((region) => targetOf(region, id, dump) === undefined));
  if (stuck.length > 0)
    return fact('broken', ['offline.no-target', id, stuck], [], { ...about, regions: stuck });
  if (replicaLimit === 0) return fact('broken', ['offline.no-limit', id], [], about);

  const replicas = store.replicas || held.length;
  if (replicas === 0) return fact('note', ['offline.empty', id], [], about);
  const [first] = moving;
  const pace = paceOf(store, dump);
  return fact(
    pace[0] === 'offline.still' ? 'risk' : 'note',
    ['offline.left', id, replicas, store.replicaMib, store.leaders],
    [
      first !== undefined && ['offline.target', first.id, targetOf(first, id, dump)?.id ?? 0],
      store.sendingSnapshots > 0 && ['offline.sending', store.sendingSnapshots],
      pace,
    ],
    about,
  );
}

/** Of the stores that may take the replica on `from`, one that shares its zone with the fewest other voters. */
function targetOf(region: Region, from: number, dump: Dump): Store | undefined {
  const { locationLabels, isolationLevel } = dump.settings;
  const levels =
    isolationLevel === '' ? [] : locationLabels.slice(0, locationLabels.indexOf(isolationLevel) + 1);
  const staying = region.voters.filter((store) => store !== from);
  const isTooClose = ({ labels }: Store): boolean =>
    levels.length > 0 &&
    staying.some((other) =>
      levels.every((level) => dump.stores.get(other)?.labels.get(level) === labels.get(level)),
    );
  return highest(
    dump.tikv.filter(
      (store) =>
        store.state === 'Up' &&
        !region.voters.includes(store.id) &&
        !isFull(store, dump) &&
        !isTooClose(store),
    ),
    ({ id }) => staying.filter((other) => zoneOf(other, dump) !== zoneOf(id, dump)).length,
  );
}

function paceOf(store: Store, dump: Dump): Sentence {
  const age = ({ heartbeatMs }: Store): number =>
    heartbeatMs === null ? 0 : (store.heartbeatMs ?? 0) - heartbeatMs;
  const first =
    highest(
      dump.reports.filter(({ id, state }) => id === store.id && state === 'Offline'),
      age,
    ) ?? store;
  const moved = first.replicas - store.replicas;
  const ms = age(first);
  if (ms < MINUTE) return ['offline.again'];
  return moved > 0 ? ['offline.rate', moved, ms, (ms * store.replicas) / moved] : ['offline.still', ms];
}
