import { Rng } from '../../base/rng.ts';
import {
  answerText,
  type RegionSketch,
  regionText,
  rowKey,
  type StoreSketch,
  storeText,
} from '../compose.ts';

/**
 * An invented cluster as pd-ctl prints it, and a change to it: for the benchmark and the tests that hold plans against their rehearsals.
 * Zones differ in size, stores in load, and Regions in size. Some clusters have TiFlash, a dead store or misplaced replicas.
 */
export function randomChange(
  regionCount: number,
  seed: number,
): { readonly text: string; readonly plan: string } {
  const rng = Rng.fromSeed(seed);
  const any = <T>(items: readonly T[], otherwise: T): T =>
    items[rng.below(Math.max(1, items.length))] ?? otherwise;
  let lastId = 0;
  const nextId = (): number => {
    lastId += rng.between(1, 3);
    return lastId;
  };
  const zones = Array.from({ length: rng.between(3, 4) }, () =>
    Array.from({ length: rng.between(2, 4) }, nextId),
  );
  const tikv = zones.flat();
  const tiflash = rng.chance(1, 4) ? [lastId + 1, lastId + 2] : [];
  const dead = rng.chance(1, 6) ? any(zones[2] ?? [], 0) : 0;
  const stores: StoreSketch[] = [
    ...zones.flatMap((ids, zone) =>
      ids.map((id) => ({
        id,
        labels: { zone: `z${zone}`, host: `h${id}` },
        state: id === dead ? 'Down' : 'Up',
      })),
    ),
    ...tiflash.map((id) => ({ id, labels: { engine: 'tiflash' } })),
  ];
  const isMisplacing = rng.chance(1, 3);
  const largest = any([96, 140, 256], 96);
  const regions = Array.from({ length: regionCount }, (_, i): RegionSketch => {
    const left = zones.length === 3 ? -1 : rng.below(4);
    const spread = zones
      .filter((__, zone) => zone !== left)
      .map((ids) => ids[Math.min(rng.below(ids.length), rng.below(ids.length + 2))] ?? 0);
    const voters =
      isMisplacing && rng.chance(1, 20) ? [...(zones[0] ?? []).slice(0, 2), spread.at(-1) ?? 0] : spread;
    return {
      ...{
        id: 100 + i,
        voters,
        leader: any(
          voters.filter((id) => id !== dead),
          0,
        ),
      },
      learners: tiflash.length > 0 && i >= regionCount / 2 ? [any(tiflash, 0)] : [],
      start: i === 0 ? '' : rowKey(100 + i),
      mib: rng.chance(1, 8) ? 1 : rng.between(2, largest),
      written: rng.below(50_000),
    };
  });
  const config = {
    schedule: {
      'store-limit': Object.fromEntries(
        stores.map(({ id }) => [
          id,
          { 'add-peer': 15 + 45 * (seed % 2), 'remove-peer': 15 + 45 * (seed % 2) },
        ]),
      ),
    },
    replication: {
      'max-replicas': 3,
      'location-labels': 'zone,host',
      'isolation-level': rng.chance(1, 3) ? 'host' : '',
    },
  };
  const [first, second] = zones.map((ids) => any(ids, 0));
  const plans = [
    `remove ${any(
      tikv.filter((id) => id !== dead && !(zones[2]?.includes(id) === true && dead !== 0)),
      0,
    )}`,
    `remove ${first} ${second}`,
    `add ${rng.between(1, 3)}`,
    'add zone=west',
    'replicas 5',
    `remove ${first}; add 1 zone=z0`,
    tiflash.length > 0 ? `remove ${tiflash[0]}` : 'replicas 1',
    zones.length > 3 && dead === 0 ? 'remove zone=z1' : `remove ${second}; limit 200`,
    'restart 20s',
  ];
  const text = storeText({ stores, regions }) + regionText({ regions }) + answerText('config show', config);
  return { text, plan: plans[seed % plans.length] ?? '' };
}
