import { must } from '../base/assert.ts';
import type { Rng } from '../base/rng.ts';
import type { Action } from '../model/command.ts';
import { US_PER_MS } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';

/** Commands whose times count from the first. */
type Incident = (scenario: ScenarioDoc, rng: Rng) => readonly ScenarioCommand[];

const SPLIT_KEYS = ['b', 'g', 'p', 'w'];
const LANES = ['apply', 'apply', 'apply', 'storage', 'cdc'];

export function pick<T>(all: readonly T[], rng: Rng): T {
  return must(all[rng.below(all.length)], 'one of several');
}

/** From 4 ms to 4 s, each order of magnitude as likely as the next. */
export function span(rng: Rng): number {
  const leastMs = 4 << rng.below(10);
  return rng.between(leastMs, 2 * leastMs) * US_PER_MS;
}

/** From half a second to 16 s: a check of liveness speaks only after several timeouts. */
function longSpan(rng: Rng): number {
  const leastMs = 500 << rng.below(5);
  return rng.between(leastMs, 2 * leastMs) * US_PER_MS;
}

const storesOf = ({ cluster }: ScenarioDoc) => cluster.stores.map((_, i) => `store-${i + 1}`);

/** Each kind of process is as likely. One that the cluster lacks makes the command impossible, and no more. */
function anyProcess(scenario: ScenarioDoc, rng: Rng): string {
  const captures = scenario.cluster.captures.length === 0 ? [] : [pick(['capture-a', 'capture-b'], rng)];
  return pick([pick(storesOf(scenario), rng), 'pd-1', 'client-1', ...captures], rng);
}

/** Faults that begin together and are healed after `us`. */
function faults(kind: string, each: readonly Readonly<Record<string, string | number>>[], us: number) {
  return each.flatMap((given, i): ScenarioCommand[] => [
    { at: 0, do: 'fault', id: `hunt${i}`, fault: kind, with: given },
    { at: us, do: 'heal', id: `hunt${i}` },
  ]);
}

/** Regions are numbered from 1, and a split takes the next number. */
function orders(scenario: ScenarioDoc, region: number, rng: Rng): readonly Action[] {
  const store = rng.between(1, scenario.cluster.stores.length);
  const transfer = (id: number): Action => ({ do: 'transferLeader', region: id, store });
  const split: Action = { do: 'splitRegion', region, key: pick(SPLIT_KEYS, rng) };
  return pick<readonly Action[]>(
    [
      [transfer(region)],
      [split],
      [split, transfer(scenario.cluster.splitKeys.length + 2)],
      [{ do: 'mergeRegion', region, target: region === 1 ? 2 : region - 1 }],
    ],
    rng,
  );
}

const anyRegion = ({ cluster }: ScenarioDoc, rng: Rng) => rng.between(1, cluster.splitKeys.length + 1);

/** A split, a merge or a transfer. */
const operation: Incident = (scenario, rng) => {
  const gapUs = span(rng);
  return orders(scenario, anyRegion(scenario, rng), rng).map((action, i) => ({ at: i * gapUs, ...action }));
};

/** No capture is paused: that one writes after its lease is a known hole. */
const outage: Incident = (scenario, rng) => {
  const process = anyProcess(scenario, rng);
  const isPause = rng.chance(1, 2) && !process.startsWith('capture');
  return [
    { at: 0, do: isPause ? 'pause' : 'kill', process },
    { at: pick([span, longSpan], rng)(rng), do: isPause ? 'resume' : 'restart', process },
  ];
};

/** A store loses the other stores. */
const isolation: Incident = (scenario, rng) => {
  const from = pick(storesOf(scenario), rng);
  const links = storesOf(scenario).flatMap((to) => (to === from ? [] : { from, to }));
  return faults('cut-link', links, longSpan(rng));
};

const slowLink: Incident = (scenario, rng) => {
  const link = {
    from: anyProcess(scenario, rng),
    to: anyProcess(scenario, rng),
    addUs: Math.ceil(longSpan(rng) / 2),
  };
  return faults('slow-link', [link], longSpan(rng));
};

/** Operations on one Region while a worker of some stores stands still, for that Region or for all. */
const stalledOperations: Incident = (scenario, rng) => {
  const region = anyRegion(scenario, rng);
  const stall = { lane: pick(LANES, rng), region: pick([0, region, anyRegion(scenario, rng)], rng) };
  const us = Math.ceil(longSpan(rng) / 4);
  const stalls = storesOf(scenario).flatMap((process) => (rng.chance(1, 2) ? { process, ...stall } : []));
  const actions = [0, 1].slice(rng.below(2)).flatMap(() => orders(scenario, region, rng));
  const gapUs = Math.floor(us / (actions.length + 1) / rng.between(1, 4));
  return [
    ...faults('stall-lane', stalls, us),
    ...actions.map((action, i) => ({ at: (i + 1) * gapUs, ...action })),
  ];
};

const INCIDENTS = [operation, outage, outage, isolation, slowLink, stalledOperations, stalledOperations];

/** One thing that happens to a cluster, drawn from its document alone. */
export const incident: Incident = (scenario, rng) => pick(INCIDENTS, rng)(scenario, rng);
