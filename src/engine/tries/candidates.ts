import type { Action, ActionKind } from '../../model/command.ts';
import type { StoreId, ZoneId } from '../../model/ids.ts';
import { stopsGracefully } from '../../model/servers.ts';
import { parseSinkUri } from '../../model/sink-uri.ts';
import { cdcSystemOf } from '../../scenario/actions/missing-command.ts';
import type { Process } from '../../sim/process.ts';
import { whyActionIsImpossible, whyUserActionIsRefused } from '../actions/index.ts';
import { viewPositionsOf } from '../outcome/delivery.ts';
import type { Run } from '../run/run.ts';
import { captureActor, captureProcesses, cdcOwner } from '../servers/captures.ts';
import { sinkOfChangefeed } from '../servers/changefeeds.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { storeIds, storeOf, storeProcess } from '../servers/stores.ts';
import { pdSettingCandidates, storeSettingCandidates } from './setting-candidates.ts';
import { BACKLOG, REPAIR } from './suspects.ts';

/**
 * A possible remedy: actions that an operator could take on the cluster now. No candidate removes the fault itself: none heals a link,
 * wakes a frozen process, starts a server that has no power, or lowers the load.
 */

export interface Candidate {
  /** The candidate's actions in order. A number between two actions is a delay, in election timeouts. */
  readonly steps: readonly (Action | number)[];
  /** The processes, changefeeds, zones and root causes that the candidate addresses. The search plays it early if one is a suspect. */
  readonly about: readonly string[];
  /** True if the candidate reverts something that is in force: it ends an eviction, resumes a changefeed or restarts a server. */
  readonly lifts?: true;
  /** True if the candidate takes effect only after a timer of PD or of the TiCDC owner, so its run must not be abandoned early. */
  readonly isSlow?: true;
}

/** How long an operator takes to type the next command, in election timeouts. */
export const NEXT_COMMAND = 0.2;
/** How long an operator waits for a server to exit, or for a new owner, in election timeouts. */
const HANDOVER = 0.5;
const WORKERS_FACTOR = 4;
const DEFAULT_WORKERS = 16;

interface Cluster {
  readonly run: Run;
  /** The processes that an operator can act on: all but the clients and the recovery tools. */
  readonly servers: readonly Process[];
  readonly stores: readonly { readonly store: StoreId; readonly process: Process }[];
  readonly changefeeds: readonly string[];
  readonly isPossible: (action: Action) => boolean;
}

const one = (action: Action, ...about: string[]): Candidate => ({ steps: [action], about });
const lift = (...steps: Action[]): Candidate[] =>
  steps.length === 0 ? [] : [{ steps, about: [], lifts: true }];

/** Lists the candidate remedies of each kind of action. Among candidates for the same suspect, the order here is the order of play. */
const CANDIDATES: { readonly [K in ActionKind]?: (cluster: Cluster) => Candidate[] } = {
  restart: ({ run, servers, isPossible }) =>
    lift(
      ...servers
        .filter((server) => canStart(server, run))
        .map(({ id }): Action => ({ do: 'restart', process: id }))
        .filter(isPossible),
    ),
  resumeChangefeed: ({ changefeeds }) =>
    changefeeds.flatMap((changefeed) => lift({ do: 'resumeChangefeed', changefeed })),
  txnRollback: ({ run }) => [...run.schedule.txns.keys()].flatMap((txn) => lift({ do: 'txnRollback', txn })),
  cancelDeleteStore: ({ stores }) =>
    stores.filter(isUp).flatMap(({ store }) => lift({ do: 'cancelDeleteStore', store })),
  evictLeader: ({ stores, isPossible }) => [
    ...lift(
      ...stores.map(({ store }): Action => ({ do: 'evictLeader', store, state: 'off' })).filter(isPossible),
    ),
    ...stores
      .filter(({ process }) => process.health !== 'down')
      .map(({ store, process }) => one({ do: 'evictLeader', store }, process.id)),
  ],
  drainCapture: ({ run: { world } }) => {
    const working = captureProcesses(world).filter(
      (each) => each.health === 'up' && !captureActor(each).isDrained,
    );
    return (working.length < 2 ? [] : working).map(({ id }) => ({
      steps: [
        ...(id === cdcOwner(world) ? [{ do: 'resignOwner' } as const, HANDOVER] : []),
        { do: 'drainCapture', process: id },
      ],
      about: [id],
    }));
  },
  resignOwner: ({ run }) => [one({ do: 'resignOwner' }, cdcOwner(run.world) ?? '')],
  resignPd: ({ run }) => [one({ do: 'resignPd' }, pdLeader(run.world))],
  unregisterNode: ({ servers }) => servers.map(({ id }) => one({ do: 'unregisterNode', process: id }, id)),
  pauseChangefeed: ({ changefeeds, isPossible }) =>
    changefeeds
      .filter((changefeed) => !isPossible({ do: 'resumeChangefeed', changefeed }))
      .flatMap((changefeed, age) => [
        { steps: whilePaused(changefeed), about: [changefeed, 'cause.error', 'cause.sink-backoff'] },
        // Pausing a newer changefeed can help an older one, since they compete for the stores' scan slots and memory.
        ...(age === 0
          ? []
          : [
              one(
                { do: 'pauseChangefeed', changefeed },
                'cause.scan',
                'cause.scan-queued',
                'cause.congested',
              ),
            ]),
      ]),
  updateChangefeed: ({ run, changefeeds }) =>
    changefeeds.flatMap((changefeed) => {
      const sink = parseSinkUri(sinkOfChangefeed(changefeed, run.world));
      if (!sink.ok || sink.value.kind !== 'mysql') return [];
      const { workers } = sink.value;
      const withWorkers = (workerCount: number, about: readonly string[]): Candidate[] =>
        workerCount === workers
          ? []
          : [{ steps: whilePaused(changefeed, { do: 'updateChangefeed', changefeed, workerCount }), about }];
      return [
        ...withWorkers(Math.min(1_024, Math.max(DEFAULT_WORKERS, WORKERS_FACTOR * workers)), BACKLOG),
        ...withWorkers(Math.ceil(workers / WORKERS_FACTOR), []),
      ];
    }),
  splitSpans: ({ changefeeds }) =>
    changefeeds.map((changefeed) => one({ do: 'splitSpans', changefeed }, ...BACKLOG)),
  placeLeaders: ({ run, stores }) => [
    ...lift(
      ...pdOf(run.world).state.patrol.picture.leaderZones.map(({ zone }): Action => ({
        do: 'placeLeaders',
        az: zone,
        where: 'any',
      })),
    ),
    ...zonesOf(stores.filter(isUp).map(({ process }) => process)).map((az) =>
      one({ do: 'placeLeaders', az, where: 'out' }, `az:${az}`),
    ),
  ],
  addStore: ({ run, stores }) =>
    zonesOf(stores.map(({ process }) => process)).map((az) => ({
      // PD keeps a Region's replicas in different zones, so a repair needs a store in the zone that has lost or is losing one.
      ...one(
        { do: 'addStore', az },
        ...(stores.some(
          (each) =>
            each.process.zone === az &&
            (!isUp(each) || pdOf(run.world).state.offlineStores().includes(each.store)),
        )
          ? [REPAIR]
          : []),
      ),
      isSlow: true,
    })),
  // TiKV-CDC never spreads a changefeed over several captures, so another one would stay idle.
  addCapture: ({ run }) =>
    zonesOf(cdcSystemOf(run.scenario) === 'TiCDC' ? captureProcesses(run.world) : []).map((az, i) => ({
      ...one({ do: 'addCapture', az }, ...(i === 0 ? BACKLOG : [])),
      isSlow: true,
    })),
  // Deleting a store cannot be undone, so it is offered only for a store that has lost its disk or crashed with a panic.
  deleteStore: (cluster) =>
    cluster.stores
      .filter(({ store, process }) => lostStoresOf(cluster).includes(store) || process.panic !== null)
      .map(({ store, process }) => {
        const deletion = { do: 'deleteStore', store } as const;
        // PD refuses to delete a store if too few would remain for the replica count, so a replacement must join first.
        const before = cluster.isPossible(deletion)
          ? []
          : [{ do: 'addStore', az: process.zone } as const, HANDOVER];
        return { steps: [...before, deletion], about: [REPAIR], isSlow: true };
      }),
  removeFailedStores: (cluster) => {
    const lost = lostStoresOf(cluster);
    if (lost.length === 0) return [];
    const recovery = { do: 'removeFailedStores', stores: lost.join() } as const;
    if (cluster.isPossible(recovery)) return [one(recovery, 'cause.down')];
    // PD refuses an unsafe recovery until it has missed the stores' heartbeats for long enough.
    const { world, scenario, watch } = cluster.run;
    const lostAt = Math.max(...lost.map((store) => world.process(storeProcess(store, world)).stoppedAt));
    const waitUs = lostAt + scenario.config.pd.storeDisconnectedUs - world.now;
    const steps = [waitUs / watch.thresholds.electionUs + NEXT_COMMAND, recovery];
    return waitUs < 0 ? [] : [{ steps, about: ['cause.down'] }];
  },
  // Dropping a view is a last resort, for when it is too slow and delays the views that share its checkpoints.
  sql: ({ run }) =>
    viewPositionsOf(run).flatMap((view) => {
      const [stream = '', name = ''] = view.path.split('/');
      const isSlow = viewPositionsOf(run).some((each) =>
        each.heldBy().some(([why, culprit]) => why === 'late.busy' && culprit === name),
      );
      return isSlow
        ? one({ do: 'sql', stream, text: `DROP MATERIALIZED VIEW ${name}` }, 'cause.view-slow')
        : [];
    }),
  storeConfig: ({ run }) => storeSettingCandidates(run),
  pdConfig: ({ run }) => pdSettingCandidates(run),
  terminate: ({ run, servers }) => servers.flatMap((server) => stopsOf('terminate', server, run)),
  kill: ({ run, servers }) => servers.flatMap((server) => stopsOf('kill', server, run)),
};

/** Returns all candidate remedies that the run would accept now, and those that start with a delay. */
export function candidatesOf(run: Run): Candidate[] {
  const { world, schedule, scenario } = run;
  const state = schedule.preconditionState(scenario, world);
  const askedAt = (id: string) => schedule.askedAt.get(id) ?? 0;
  const cluster: Cluster = {
    run,
    servers: [...world.allProcesses()].filter(({ kind }) => kind !== 'client' && kind !== 'recovery-tool'),
    stores: storeIds(world).map((store) => ({ store, process: world.process(storeProcess(store, world)) })),
    changefeeds: [...schedule.changefeeds].toSorted((a, b) => askedAt(a) - askedAt(b)),
    isPossible: (action) =>
      (whyActionIsImpossible(action, state) ?? whyUserActionIsRefused(action, state)) === null,
  };
  return Object.values(CANDIDATES)
    .flatMap((list) => list(cluster))
    .filter(({ steps: [first] }) => typeof first !== 'object' || cluster.isPossible(first));
}

function isUp({ process }: Cluster['stores'][number]): boolean {
  return process.health === 'up';
}

/** Returns the zones in which at least one of `processes` has power. */
function zonesOf(processes: readonly Process[]): ZoneId[] {
  return [...new Set(processes.filter(({ isPoweredOff }) => !isPoweredOff).map(({ zone }) => zone))];
}

function lostStoresOf({ run, stores }: Cluster): StoreId[] {
  return stores.flatMap(({ store }) => (storeOf(run.world, store).diskLost ? store : []));
}

function whilePaused(changefeed: string, ...actions: Action[]): Candidate['steps'] {
  return [
    ...[{ do: 'pauseChangefeed', changefeed } as const, NEXT_COMMAND],
    ...[...actions, { do: 'resumeChangefeed', changefeed } as const],
  ];
}

/** True if a real server could start now. It needs power and a working disk, although a simulated one also starts on a hung disk. */
function canStart({ id, isPoweredOff }: Process, { world }: Run): boolean {
  return !isPoweredOff && world.conditions.disk(id) !== null;
}

/**
 * Returns the candidates that stop a server: with a restart, and also without one if others can take over its work, since a restarted
 * server may run into the same fault again.
 */
function stopsOf(how: 'terminate' | 'kill', server: Process, run: Run): Candidate[] {
  const { id, kind } = server;
  const stop = { do: how, process: id };
  if (!canStart(server, run)) return [one(stop, id)];
  const restart: Candidate = { steps: [stop, HANDOVER, { do: 'restart', process: id }], about: [id] };
  return stopsGracefully(kind) ? [restart, one(stop, id)] : [restart];
}
