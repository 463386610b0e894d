import type { Action } from '../../model/command.ts';
import { captureProcess, type ProcessId, type StoreId } from '../../model/ids.ts';
import { parseSinkUri, sinkServerOf } from '../../model/sink-uri.ts';
import { logUniformUs, pick } from '../random-draws.ts';
import type { FaultInjectionTarget } from './target.ts';
import { firstRecoveryStoreOf } from '../../scenario/document/ids.ts';

/** A temporary fault: the actions that begin it, and those that end it. */
interface TemporaryFault {
  readonly begin: readonly Action[];
  readonly end: readonly Action[];
}

type Draw = (place: FaultInjectionTarget, lastsUs: number) => TemporaryFault;

const storeProcess = (store: StoreId): ProcessId => `store-${store}`;

function faults(kind: string, each: readonly Readonly<Record<string, string | number>>[]): TemporaryFault {
  return {
    begin: each.map((given, i) => ({ do: 'fault', id: `hunt${i}`, fault: kind, with: given })),
    end: each.map((_, i) => ({ do: 'heal', id: `hunt${i}` })),
  };
}

function capturesOf({ scenario }: FaultInjectionTarget): ProcessId[] {
  return scenario.cluster.captures.map((_, i) => captureProcess(i));
}

/** Returns pairs of a process and a service to which it sends requests. */
function serviceLinks(place: FaultInjectionTarget): (readonly [ProcessId, ProcessId])[] {
  const { changefeeds, recovery, etcd, pd } = place.scenario.cluster;
  const store = storeProcess(place.victim);
  const sinkTargets = changefeeds.flatMap(({ sink }) => {
    if (sink === undefined)
      return recovery === null ? [] : `r-store-${firstRecoveryStoreOf(place.scenario.cluster)}`;
    const parsed = parseSinkUri(sink);
    return (parsed.ok ? sinkServerOf(parsed.value)?.id : undefined) ?? [];
  });
  const links: (readonly [ProcessId, ProcessId])[] = [
    [store, 'pd-1'],
    ['client-1', store],
    ['client-1', 'pd-1'],
  ];
  if (etcd !== null || pd.otherAzs.length > 0) links.push(['pd-1', 'etcd-1']);
  const captures = capturesOf(place);
  if (captures.length === 0) return links;
  // Favour the first capture, which is the initial owner.
  const capture = pick(['capture-a', pick(captures, place.rng)], place.rng);
  const peers = captures.filter((each) => each !== capture).slice(0, 1);
  return [...links, ...['etcd-1', store, ...peers, ...sinkTargets].map((to) => [capture, to] as const)];
}

/** Kills or pauses a process. A capture is never paused, because the real system is known to let it write after its lease has expired. */
const drawOutage: Draw = (place) => {
  const { rng, victim } = place;
  const store = storeProcess(victim);
  const process = pick([store, store, 'pd-1', 'client-1', ...capturesOf(place).slice(0, 2)], rng);
  return rng.chance(1, 2) && !process.startsWith('capture')
    ? { begin: [{ do: 'pause', process }], end: [{ do: 'resume', process }] }
    : { begin: [{ do: 'kill', process }], end: [{ do: 'restart', process }] };
};

/** Cuts one store off from all other stores. */
const drawIsolation: Draw = ({ victim, stores }) =>
  faults(
    'cut-link',
    stores.flatMap((to) => (to === victim ? [] : { from: storeProcess(victim), to: storeProcess(to) })),
  );

/** Slows a link to a service in one direction, so that requests still arrive after their sender has given up on them. */
const slowService: Draw = (place, lastsUs) => {
  const [from, to] = pick(serviceLinks(place), place.rng);
  const addedDelayUs = pick([lastsUs, lastsUs >> 1, lastsUs >> 3], place.rng);
  return faults('slow-link', [{ from, to, ways: 'one', addUs: addedDelayUs }]);
};

const lostService: Draw = (place) => {
  const [from, to] = pick(serviceLinks(place), place.rng);
  return faults('cut-link', [{ from, to }]);
};

const slowPeer: Draw = ({ victim, stores, rng }) => {
  const [from, to] = [victim, pick(stores, rng)].map(storeProcess);
  const linkDirections = pick(['one', 'both'], rng);
  return faults('slow-link', [
    { from: from ?? '', to: to ?? '', ways: linkDirections, addUs: logUniformUs(125, 5, rng) },
  ]);
};

/**
 * Stalls one worker thread, either on the chosen (victim) store or on all other stores. The stall affects the chosen Region, its neighbour,
 * or all Regions.
 */
const stalledWorker: Draw = (place) => {
  const { region, victim, stores, rng } = place;
  const ofCaptures = capturesOf(place).length === 0 ? [] : ['cdc', 'scan'];
  const lane = pick(['apply', 'apply', 'storage', ...ofCaptures], rng);
  const stallParams = { lane, region: pick([0, region, region, region === 1 ? 2 : region - 1], rng) };
  const stalledStores = rng.chance(2, 3) ? [victim] : stores.filter((store) => store !== victim);
  return faults(
    'stall-lane',
    stalledStores.map((store) => ({ process: storeProcess(store), ...stallParams })),
  );
};

const DRAWS = [
  ...[drawOutage, drawOutage, drawIsolation, slowService, slowService, lostService, slowPeer],
  ...[stalledWorker, stalledWorker, stalledWorker, stalledWorker],
];

export const drawTemporaryFault: Draw = (place, lastsUs) => pick(DRAWS, place.rng)(place, lastsUs);
