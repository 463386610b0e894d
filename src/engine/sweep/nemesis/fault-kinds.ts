import { must } from '../../../base/assert.ts';
import { FAULTS } from '../../../faults/index.ts';
import type { Action } from '../../../model/command.ts';
import type { StoreId } from '../../../model/ids.ts';
import { parseSinkUri, sinkServerOf } from '../../../model/sink-uri.ts';
import { injectableErrorsOf } from '../../../model/target-errors.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import type { NemesisContext } from './target.ts';
import { targetedRegion, targetedStore } from './target.ts';
import { drawDuration, oneOf } from './chance.ts';
import { drawFault } from './faults.ts';
import {
  changefeedAdminActions,
  mergeActions,
  pdAdminActions,
  replicaChanges,
  splitActions,
  storeChanges,
  leaderTransferActions,
} from './operations.ts';
import {
  cutOffCapture,
  flakyNetwork,
  isChangefeedTarget,
  drawServiceLinkFaults,
  drawSinkLinkFaults,
} from './link-faults.ts';
import { storeProcessIn } from '../../../model/ids.ts';

/** Draws actions that happen at one instant and end together. The nemesis assigns ids to the faults among them. */
export type FaultActionGenerator = (ctx: NemesisContext) => readonly Action[];

/** A load, or a variation of the settings, without which a kind of fault seldom has any effect. */
export type FaultPrecondition =
  | 'raw keys'
  | 'transactions'
  | 'short logs'
  | 'patient clients'
  | 'frequent resolved ts';

/** A kind of fault or operation that the nemesis can inject. Each seed uses a few. */
export interface NemesisFaultKind {
  readonly name: string;
  /** The relative chance that a seed uses this kind of fault or operation. */
  readonly weight: number;
  readonly move: FaultActionGenerator;
  /** Draws further actions to take while the fault lasts. They are taken a few times, mostly on the same Region. */
  readonly meanwhile?: FaultActionGenerator;
  /** If set, the fault usually lasts until the other replicas can have elected a new leader. */
  readonly outlastsElection?: true;
  /**
   * If set, this fault can be a seed's main kind, which is injected round after round. Such a seed then mostly gets the load and settings
   * listed here.
   */
  readonly asTheme?: readonly FaultPrecondition[];
  /**
   * If this is the seed's main kind of fault, it is also injected when one of these named events occurs. A fault that is already active
   * often keeps an operation from starting at all.
   */
  readonly alsoAt?: readonly string[];
  /**
   * If set, this fault is aimed at captures or their targets. As a seed's main kind, it may be injected beside one that is aimed at the
   * cluster.
   */
  readonly isDownstream?: true;
  /** If set, this nemesis move is an administrator's operation rather than a failure. */
  readonly isOperation?: true;
}

const anyOf =
  (...lists: readonly ((ctx: NemesisContext) => readonly Action[])[]): FaultActionGenerator =>
  (ctx) => {
    const action = oneOf(oneOf(lists, ctx.rng)?.(ctx) ?? [], ctx.rng);
    return action === undefined ? [] : [action];
  };

const either =
  (...moves: readonly FaultActionGenerator[]): FaultActionGenerator =>
  (ctx) =>
    oneOf(moves, ctx.rng)?.(ctx) ?? [];

/**
 * Wraps a nemesis move so that, half of the time, it first cancels the Region's PD operator. PD runs one operator per Region, so two
 * operations race only if the first is cancelled while its store is still working on it.
 */
const overruling =
  (move: FaultActionGenerator): FaultActionGenerator =>
  (ctx) =>
    ctx.rng.chance(1, 2) ? [{ do: 'removeOperator', region: ctx.aim.region }, ...move(ctx)] : move(ctx);

const fault = (kind: string, params: Readonly<Record<string, string | number>>): Action => ({
  do: 'fault',
  id: '',
  fault: kind,
  with: params,
});

const TARGET_ERROR = must(
  FAULTS.find(({ id }) => id === 'target-error'),
  'fault of targets',
);

const storeProcess = (store: StoreId, ctx: NemesisContext) =>
  storeProcessIn(targetedRegion(ctx)?.cluster ?? 'upstream', store);
const replicasOf = (ctx: NemesisContext) =>
  (targetedRegion(ctx)?.stores ?? []).map((store) => storeProcess(store, ctx));

/** Draws a delay long enough for a few requests to overlap, and mostly too short for a timeout. */
const lag = ({ electionUs, rng }: NemesisContext): number => drawDuration(electionUs / 2, 5, rng);

const crash: FaultActionGenerator = ({ aim: { process } }) => [{ do: 'kill', process }];

/** Sends SIGTERM to a store, a capture or a member of PD. Each kind is equally likely, however many stores there are. */
const stopGracefully: FaultActionGenerator = ({ frame, rng }) => {
  const servers = [frame.stores, frame.captures, frame.pd].filter(({ length }) => length > 0);
  const process = oneOf<{ process: string }>(oneOf(servers, rng) ?? [], rng)?.process;
  return process === undefined ? [] : [{ do: 'terminate', process }];
};

/** Returns faults on the links from a store to the other replicas, in one direction or both. Its clients still reach it. */
function peerLinks(
  ctx: NemesisContext,
  kind: string,
  more: Readonly<Record<string, number>> = {},
): readonly Action[] {
  const targetProcess = targetedStore(ctx)?.process ?? '';
  const direction = oneOf(['in', 'out', 'both'], ctx.rng);
  return replicasOf(ctx)
    .filter((peer) => peer !== targetProcess)
    .map((peer) => {
      const [from, to] = direction === 'in' ? [peer, targetProcess] : [targetProcess, peer];
      return fault(kind, { from, to, ways: direction === 'both' ? 'both' : 'one', ...more });
    });
}

const isolate: FaultActionGenerator = (ctx) => peerLinks(ctx, 'cut-link');
const depose: FaultActionGenerator = (ctx) => {
  const leader = targetedRegion(ctx)?.leader ?? 0;
  if (leader === 0) return [];
  const from = storeProcess(leader, ctx);
  return replicasOf(ctx).flatMap((to) => (to === from ? [] : [fault('cut-link', { from, to })]));
};
const slowPeers: FaultActionGenerator = (ctx) => peerLinks(ctx, 'slow-link', { addUs: lag(ctx) });

/** Slows the links to the leader, so that it is the last to learn what its followers do. */
const slowLeader: FaultActionGenerator = (ctx) => {
  const leader = targetedRegion(ctx)?.leader ?? 0;
  if (leader === 0) return [];
  const [to, addUs] = [storeProcess(leader, ctx), drawDuration(ctx.electionUs / 3, 3, ctx.rng)];
  const directions = oneOf(['one', 'one', 'both'], ctx.rng);
  return replicasOf(ctx).flatMap((from) =>
    from === to ? [] : [fault('slow-link', { from, to, ways: directions, addUs })],
  );
};

/** Kills or cuts off a follower, so that the others go on without it. */
const loseFollower: FaultActionGenerator = (ctx) => {
  const row = targetedRegion(ctx);
  const store = oneOf(row?.stores.filter((each) => each !== row.leader) ?? [], ctx.rng);
  if (store === undefined) return [];
  return either(
    crash,
    isolate,
  )({
    ...ctx,
    aim: { ...ctx.aim, process: storeProcess(store, ctx) },
  });
};

const slowClients: FaultActionGenerator = (ctx) => {
  const from = oneOf(ctx.frame.workloads, ctx.rng)?.process;
  const to = targetedStore(ctx)?.process ?? '';
  return from === undefined ? [] : [fault('slow-link', { from, to, addUs: lag(ctx) })];
};

const stallStore =
  (...lanes: readonly [string, ...string[]]): FaultActionGenerator =>
  (ctx) => [fault('stall-lane', { process: targetedStore(ctx)?.process ?? '', lane: oneOf(lanes, ctx.rng) })];

/**
 * Stalls incremental scans, and often slows the clients too, since a transaction of a few milliseconds is seldom under way when a scan
 * begins.
 */
const stallScans: FaultActionGenerator = (ctx) => {
  const from = ctx.rng.chance(5, 6) ? oneOf(ctx.frame.workloads, ctx.rng)?.process : undefined;
  const addedDelayUs = drawDuration(ctx.electionUs / 16, 2, ctx.rng);
  return replicasOf(ctx).flatMap((process) => [
    fault('stall-lane', { process, lane: 'scan' }),
    ...(from === undefined ? [] : [fault('slow-link', { from, to: process, addUs: addedDelayUs })]),
  ]);
};

const stallDisks: FaultActionGenerator = (ctx) =>
  replicasOf(ctx)
    .filter(() => ctx.rng.chance(2, 3))
    .map((process) => fault('stall-disk', { process }));

const powerCut: FaultActionGenerator = (ctx) => {
  const zone = targetedStore(ctx)?.az ?? '';
  return ctx.rng.chance(1, 3)
    ? [{ do: 'killAz', az: zone }]
    : replicasOf(ctx).map((process) => ({ do: 'kill', process }));
};

const deposePd: FaultActionGenerator = ({ frame, rng }) => {
  const process = frame.pd.find(({ leader, cluster }) => leader && cluster === 'upstream')?.process;
  if (process === undefined) return [];
  return [
    oneOf<Action>(
      [
        { do: 'resignPd' },
        { do: 'resignPd' },
        ...(['kill', 'terminate', 'pause'] as const).map((signal) => ({ do: signal, process })),
      ],
      rng,
    ),
  ];
};

const slowTarget: FaultActionGenerator = (ctx) => {
  const { frame, rng } = ctx;
  const process = oneOf(frame.processes.filter(isChangefeedTarget), rng)?.id;
  if (process === undefined) return [];
  return [
    oneOf(
      [
        fault('stall-disk', { process }),
        fault('slow-disk', { process, addUs: lag(ctx) }),
        { do: 'kill', process },
      ],
      rng,
    ),
  ];
};

/**
 * Makes a changefeed's target refuse writes. It never uses the error that fails a changefeed permanently: only an operator can repair that,
 * and the failure may come after the nemesis has healed everything.
 */
const refuseWrites: FaultActionGenerator = (ctx) => {
  const { frame, rng } = ctx;
  const target = oneOf(
    frame.processes.filter((row) => injectableErrorsOf(row).length > 0),
    rng,
  );
  if (target === undefined) return [];
  const error =
    oneOf(
      injectableErrorsOf(target).filter((each) => each !== 'min-insync-replicas'),
      rng,
    ) ?? '';
  const randomFault = drawFault(TARGET_ERROR, '', ctx);
  const scopeParam = rng.chance(1, 2) ? { on: 'all' } : {};
  return [{ ...randomFault, with: { ...randomFault.with, process: target.id, error, ...scopeParam } }];
};

export function hasTargetServer({ sink = '', redo }: ScenarioDoc['cluster']['changefeeds'][number]): boolean {
  const spec = parseSinkUri(sink);
  return redo !== undefined || (spec.ok && sinkServerOf(spec.value) !== null);
}

const crashCapture: FaultActionGenerator = ({ frame, rng }) => {
  const process = oneOf(
    frame.captures.filter(({ spans }) => spans.length > 0),
    rng,
  )?.process;
  return process === undefined ? [] : [{ do: rng.chance(1, 3) ? 'terminate' : 'kill', process }];
};

/** Drops, delays or duplicates one message. The engine refuses what the transport cannot do, such as duplicating a message of a stream. */
const tamper: FaultActionGenerator = ({ frame, aim, electionUs, rng }) => {
  const targetFlights = frame.flights.filter(({ from, to }) => from === aim.process || to === aim.process);
  const flight = oneOf(targetFlights.length > 0 ? targetFlights : frame.flights, rng);
  if (flight === undefined) return [];
  const [message, byUs] = [Math.floor(flight.id), drawDuration(4 * electionUs, 8, rng)];
  return [
    oneOf<Action>(
      [
        { do: 'dropMessage', message },
        { do: 'delayMessage', message, byUs },
        { do: 'duplicateMessage', message, byUs },
      ],
      rng,
    ),
  ];
};

export const CRASH_FAULT_KIND: NemesisFaultKind = { name: 'crash', weight: 4, move: crash };

export const ISOLATE_FAULT_KIND: NemesisFaultKind = { name: 'isolate', weight: 2, move: isolate };

const REFUSAL_FAULT: NemesisFaultKind = {
  name: 'target error + capture change',
  isDownstream: true,
  weight: 4,
  move: refuseWrites,
  meanwhile: either(crashCapture, anyOf(changefeedAdminActions), () => []),
  asTheme: [],
  alsoAt: ['sink flush', 'schema change', 'redo flush'],
};

const operation = (name: string, weight: number, list: FaultActionGenerator): NemesisFaultKind => ({
  name,
  weight,
  move: anyOf(list),
  isOperation: true,
});

const regionChange = overruling(anyOf(splitActions, mergeActions, mergeActions, leaderTransferActions));

/** The nemesis's faults and operations that need more than one replica. */
const REPLICATED_FAULTS: readonly NemesisFaultKind[] = [
  operation('transfer', 4, leaderTransferActions),
  operation('replicas', 2, replicaChanges),
  ISOLATE_FAULT_KIND,
  {
    name: 'deposed leader',
    weight: 6,
    move: depose,
    outlastsElection: true,
    asTheme: ['raw keys', 'patient clients'],
  },
  {
    name: 'slow peers + transfer',
    weight: 3,
    move: either(slowLeader, slowLeader, slowPeers),
    meanwhile: anyOf(leaderTransferActions),
    asTheme: ['raw keys'],
  },
  {
    name: 'lagging replica + Region change',
    weight: 3,
    move: either(loseFollower, loseFollower, crash, isolate),
    meanwhile: overruling(anyOf(splitActions, mergeActions, replicaChanges)),
    asTheme: ['transactions', 'short logs'],
  },
];

/** The nemesis's faults and operations that need a changefeed. */
const CHANGEFEED_FAULT_KINDS: readonly NemesisFaultKind[] = [
  { ...operation('changefeed', 3, changefeedAdminActions), isDownstream: true },
  { name: 'capture crash', weight: 2, move: crashCapture, isDownstream: true },
  {
    name: 'stalled scan + resubscribe',
    weight: 5,
    move: stallScans,
    meanwhile: anyOf(splitActions, leaderTransferActions, leaderTransferActions),
    asTheme: ['transactions'],
    alsoAt: ['scan'],
  },
  {
    name: 'slow target + capture change',
    isDownstream: true,
    weight: 3,
    move: slowTarget,
    meanwhile: either(crashCapture, anyOf(changefeedAdminActions)),
    asTheme: [],
    alsoAt: ['sink flush', 'span move', 'redo flush', 'syncpoint'],
  },
  {
    name: 'silent target',
    isDownstream: true,
    weight: 2,
    move: drawSinkLinkFaults,
    meanwhile: either(crashCapture, anyOf(changefeedAdminActions), () => []),
    outlastsElection: true,
    asTheme: [],
    alsoAt: ['sink flush', 'schema change', 'redo flush', 'syncpoint'],
  },
  {
    name: 'cut-off capture',
    isDownstream: true,
    weight: 2,
    move: cutOffCapture,
    meanwhile: either(anyOf(changefeedAdminActions), () => []),
    outlastsElection: true,
    asTheme: [],
    alsoAt: ['span move', 'schema change'],
  },
];

/**
 * Returns the faults and operations that the nemesis can use on this document. A new fault of the catalogue is included without an edit
 * here, unless it has `breaksPromises`.
 */
export function nemesisFaultKindsOf({ cluster }: ScenarioDoc): readonly NemesisFaultKind[] {
  return [
    operation('split', 3, splitActions),
    operation('merge', 3, mergeActions),
    operation('pd', 2, pdAdminActions),
    operation('stores', 2, storeChanges),
    CRASH_FAULT_KIND,
    { name: 'graceful stop', weight: 4, move: stopGracefully },
    { name: 'pause', weight: 2, move: ({ aim: { process } }) => [{ do: 'pause', process }] },
    { name: 'power cut', weight: 1, move: powerCut },
    { name: 'messages', weight: 2, move: tamper },
    {
      name: 'flaky network',
      weight: 3,
      move: flakyNetwork,
      meanwhile: overruling(
        anyOf(splitActions, mergeActions, mergeActions, leaderTransferActions, replicaChanges),
      ),
      asTheme: [],
    },
    {
      name: 'PD failover + Region change',
      weight: 2,
      move: deposePd,
      meanwhile: anyOf(splitActions, splitActions, mergeActions, replicaChanges),
      asTheme: [],
    },
    {
      name: 'silent service',
      weight: 2,
      move: drawServiceLinkFaults,
      meanwhile: either(regionChange, () => []),
      outlastsElection: true,
      asTheme: [],
      alsoAt: ['prewrite', 'commit', 'write', 'split', 'merge'],
    },
    {
      name: 'slow clients',
      weight: 2,
      move: slowClients,
      asTheme: ['transactions', 'frequent resolved ts'],
      alsoAt: ['prewrite', 'commit'],
    },
    {
      name: 'slow store + Region change',
      weight: 4,
      move: either(slowPeers, stallStore('apply', 'apply', 'storage', 'cdc')),
      meanwhile: either(regionChange, regionChange, regionChange, regionChange, crash),
      asTheme: ['raw keys'],
      alsoAt: ['split', 'merge', 'transfer'],
    },
    {
      name: 'stalled disks + crash',
      weight: 1,
      move: stallDisks,
      meanwhile: either(crash, powerCut),
      asTheme: [],
      alsoAt: ['vote', 'new leader', 'snapshot'],
    },
    ...FAULTS.filter((kind) => kind.breaksPromises !== true && kind !== TARGET_ERROR).map(
      (kind): NemesisFaultKind => ({
        name: kind.id,
        weight: 1,
        move: (ctx) => [drawFault(kind, '', ctx)],
      }),
    ),
    ...(cluster.replicas > 1 ? REPLICATED_FAULTS : []),
    ...(cluster.changefeeds.length > 0 ? CHANGEFEED_FAULT_KINDS : []),
    ...(cluster.changefeeds.some(hasTargetServer) ? [REFUSAL_FAULT] : []),
  ];
}
