import { AssertionError } from '../../base/assert.ts';
import type { RuleSet, SystemConfig } from '../../model/config.ts';
import { asRegionId } from '../../model/ids.ts';
import type { ProcessKind } from '../../model/servers.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { Region } from '../../model/region.ts';
import type { EventOf, TraceEvent, TraceKind } from '../../model/trace.ts';
import { composeTs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { Actor, ActorContext, Message, Timer } from '../../sim/actor.ts';
import { World } from '../../sim/world.ts';
import { EtcdActor } from '../etcd/actor.ts';
import type { PdMessage } from '../pd/msg.ts';
import type { CdcRegister, CdcRow, RawPair, RawWriteResponse, TikvMessage } from '../tikv/msg.ts';
import { CaptureActor } from '../ticdc/index.ts';
import type { ConfiguredChangefeed } from '../ticdc/index.ts';
import { configWith } from './config.ts';
import { PD_QUIET, STORE_QUIET } from './quiet.ts';

/** A small world for tests of the capture cluster: real kernel, etcd and captures; scripted PD and stores. Tests only. */

export const CONFIG: SystemConfig = configWith({
  raft: {
    leaderTransferMaxLogLag: 10,
    rejectTransferUs: 0,
    hibernate: false,
  },
  store: {
    pollUs: 50,
    applyBatchUs: 20,
    regionSplitBytes: 0,
    ...STORE_QUIET,
  },
  pd: {
    operatorTimeoutUs: 600_000_000,
    ...PD_QUIET,
  },
  causalTs: {},
  cdc: {
    scanBytesPerS: 128_000_000,
    endpointTaskUs: 5,
  },
  ticdc: {
    sinkBatchBytes: 40_000_000,
    retryUs: 500_000,
    balanceIntervalUs: 5_000_000,
    resolveLockLagUs: 20_000_000,
  },
  client: { rpcTimeoutUs: 10_000_000 },
  net: {
    jitterUs: 0,
    bandwidthBytesPerS: 1_000_000_000,
    keepaliveTimeoutUs: 3_000_000,
    connectTimeoutUs: 1_000_000,
    captureConnectTimeoutUs: 700_000,
    connectRetryUs: 200_000,
    // These tests cut links in order to lose messages.
    backlogMessages: 0,
  },
  disk: { fsyncUs: 500, fsyncJitterUs: 0, bytesPerS: 200_000_000 },
  reads: { advanceTsIntervalUs: 500_000, pollUs: 200_000, gcNoticeUs: 10_000_000 },
  txn: {
    managedTtlUs: 2_000_000,
    lockWaitUs: 100_000,
    lockWaitTimeoutUs: 5_000_000,
  },
  replication: {
    zoneRefreshUs: 1_000_000,
  },
});

const ALL_RULES_ON: RuleSet = { off: [] };

/** A scripted PD that answers requests for Regions, timestamps and safe points. */
class ScriptedPd implements Actor {
  routes: { region: Region; leaderStore: StoreId }[] = [];
  safePoints: Ts[] = [];
  /** The GC safe point. A request for a lower service safe point is refused. */
  collected = TS_ZERO;
  constructor(private readonly stores: readonly { store: StoreId; process: ProcessId }[]) {}

  start(): void {}
  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as PdMessage;
    if (request.kind === 'pd.tso-request') {
      const last = composeTs(1 + Math.floor(ctx.monotonicUs() / 1_000), 0);
      const answer: PdMessage = {
        kind: 'pd.tso-response',
        bytes: 1,
        id: request.id,
        last,
        count: 1,
        error: null,
      };
      ctx.send(from, answer);
    } else if (request.kind === 'pd.scan-regions') {
      const routes = this.routes
        .filter(({ region }) => region.endKey === '' || region.endKey > request.startKey)
        .filter(({ region }) => request.endKey === '' || region.startKey < request.endKey)
        .slice(0, request.limit);
      const answer: PdMessage = {
        kind: 'pd.scan-regions-response',
        bytes: 1,
        id: request.id,
        routes,
        stores: this.stores,
      };
      ctx.send(from, answer);
    } else if (request.kind === 'pd.update-safe-point') {
      if (request.ttlUs > 0) this.safePoints.push(request.ts);
      const { id = 0, service } = request;
      const min = this.collected;
      const isRefused = request.ts < min;
      const answer: PdMessage = {
        kind: 'pd.update-safe-point-response',
        bytes: 1,
        id,
        service,
        min,
        refused: isRefused,
      };
      ctx.send(from, answer);
    }
  }
  timer(): void {}
  written(): void {}
  worked(): void {}
  disconnected(): void {}
  clone(): Actor {
    return this;
  }
  afterCrash(): Actor {
    return this;
  }
}

/** Notifies a scripted store that a row was committed upstream. */
export interface CommitRow extends Message {
  readonly kind: 'test.commit';
  readonly row: CdcRow;
}

/**
 * A scripted store with a history of rows. A subscriber gets an incremental scan, then each committed row, and periodic resolved
 * timestamps.
 */
class ScriptedStore implements Actor {
  rows: CdcRow[] = [];
  subscribers: { process: ProcessId; register: CdcRegister }[] = [];
  /** When the store is downstream, every pair that was written to it, in order, with its source ts. */
  pairs: RawPair[] = [];
  /** The errors to return for the next writes. Null accepts a write. */
  errors: RawWriteResponse['error'][] = [];

  start(ctx: ActorContext): void {
    ctx.setTimer(100_000, { kind: 'store.resolve' });
  }
  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as TikvMessage;
    if (request.kind === 'cdc.register') {
      this.subscribers.push({ process: from, register: request });
      const newestRowByKey = new Map<string, CdcRow>();
      for (const row of this.rows) newestRowByKey.set(row.key, row);
      const rows = [...newestRowByKey.values()].filter(
        (row) => row.ts > request.checkpointTs && inRange(row.key, request),
      );
      this.sendRows(from, request, rows, true, ctx);
    } else if (request.kind === 'kv.health') {
      ctx.send(from, { kind: 'kv.health-response', bytes: 1 });
    } else if (request.kind === 'cdc.deregister') {
      this.subscribers = this.subscribers.filter((each) => each.register.requestId !== request.requestId);
    } else if (message.kind === 'test.commit') {
      this.commit((message as CommitRow).row, ctx);
    } else if (request.kind === 'raw.write') {
      const error = this.errors.shift() ?? null;
      if (error === null) this.pairs.push(...request.pairs);
      const answer: TikvMessage = {
        kind: 'raw.write-response',
        bytes: 1,
        request: request.request,
        call: request.call,
        ts: 0 as Ts,
        error,
      };
      ctx.send(from, answer);
    }
  }
  timer(_timer: Timer, ctx: ActorContext): void {
    ctx.setTimer(100_000, { kind: 'store.resolve' });
    const ts = composeTs(1 + Math.floor(ctx.monotonicUs() / 1_000), 0);
    for (const { process, register } of this.subscribers) {
      const resolvedTsMessage: TikvMessage = {
        kind: 'cdc.resolved',
        bytes: 1,
        ts,
        regions: [register.region],
        requestIds: [register.requestId],
      };
      ctx.send(process, resolvedTsMessage);
    }
  }
  written(): void {}
  worked(): void {}
  disconnected(peer: ProcessId): void {
    this.subscribers = this.subscribers.filter(({ process }) => process !== peer);
  }
  clone(): Actor {
    return this;
  }
  afterCrash(): Actor {
    this.subscribers = [];
    return this;
  }

  private commit(row: CdcRow, ctx: ActorContext): void {
    this.rows.push(row);
    for (const { process, register } of this.subscribers) {
      if (inRange(row.key, register)) this.sendRows(process, register, [row], false, ctx);
    }
  }

  private sendRows(
    to: ProcessId,
    register: CdcRegister,
    rows: CdcRow[],
    initialized: boolean,
    ctx: ActorContext,
  ): void {
    const { region, requestId } = register;
    const events: TikvMessage = {
      kind: 'cdc.events',
      bytes: 1,
      region,
      requestId,
      rows,
      initialized,
      error: null,
    };
    ctx.send(to, events);
  }
}

function inRange(key: string, range: { readonly startKey: string; readonly endKey: string }): boolean {
  const encodedKey = encodeRawKey(key);
  return encodedKey >= range.startKey && (range.endKey === '' || encodedKey < range.endKey);
}

/** A test's wrapper around the simulation kernel. It runs the world, and collects the trace. */
class Bench {
  readonly traced: TraceEvent[] = [];

  constructor(readonly world: World) {
    world.observe({ onRecord: (record) => this.traced.push(record.event) });
  }

  /** Runs until simulated time `untilUs`. */
  run(untilUs: number): void {
    this.world.runUntil(untilUs, Number.MAX_SAFE_INTEGER);
  }

  tracedOf<K extends TraceKind>(kind: K): EventOf<K>[] {
    return this.traced.filter((event): event is EventOf<K> => event.kind === kind);
  }
}

export interface CaptureCluster {
  readonly bench: Bench;
  readonly world: World;
  readonly pd: ScriptedPd;
  readonly store: ScriptedStore;
  readonly recovery: ScriptedStore;
}

export interface ClusterOptions {
  readonly captures?: number;
  readonly rules?: RuleSet;
  /** The user keys at the boundaries between Regions. */
  readonly boundaries?: readonly string[];
  readonly config?: SystemConfig;
}

/** Creates a test cluster of etcd, captures, one upstream store and one downstream store. */
export function captureCluster(
  changefeeds: readonly ConfiguredChangefeed[],
  options: ClusterOptions = {},
): CaptureCluster {
  const config = options.config ?? CONFIG;
  const world = new World({ seed: 1, net: config.net, disk: config.disk });
  const pd = new ScriptedPd([{ store: 1, process: 'store-1' }]);
  pd.routes = regionsBetween(options.boundaries ?? [], 1, 1);
  const recoveryPd = new ScriptedPd([{ store: 101, process: 'r-store-101' }]);
  recoveryPd.routes = regionsBetween([], 1_001, 101);
  const store = new ScriptedStore();
  const recoveryStore = new ScriptedStore();
  const addProcess = (id: ProcessId, kind: ProcessKind, actor: Actor): void => {
    world.addProcess({ id, kind, cluster: 'upstream', zone: 'az-1', actor, clockOffsetUs: 0 });
  };
  addProcess('etcd-1', 'etcd', new EtcdActor('etcd-1'));
  addProcess('pd-1', 'pd', pd);
  addProcess('r-pd-1', 'pd', recoveryPd);
  addProcess('store-1', 'store', store);
  addProcess('r-store-101', 'store', recoveryStore);
  for (const letter of ['a', 'b', 'c'].slice(0, options.captures ?? 2)) {
    const id = `capture-${letter}`;
    const rules = options.rules ?? ALL_RULES_ON;
    const sharedOptions = { etcd: 'etcd-1', upstreamPd: 'pd-1', recoveryPd: 'r-pd-1', changefeeds };
    addProcess(
      id,
      'capture',
      new CaptureActor({ process: id, zone: 'az-1', config, rules, ...sharedOptions }),
    );
  }
  return { bench: new Bench(world), world, pd, store, recovery: recoveryStore };
}

/** Returns the capture actor that now runs as `process`. */
export function captureOf(world: World, process: ProcessId): CaptureActor {
  const { actor } = world.process(process);
  if (actor instanceof CaptureActor) return actor;
  throw new AssertionError(`${process} is no capture`);
}

function regionsBetween(
  boundaries: readonly string[],
  firstId: number,
  leaderStore: StoreId,
): { region: Region; leaderStore: StoreId }[] {
  const keys = ['', ...boundaries.map(encodeRawKey), ''];
  return keys.slice(1).map((endKey, i) => ({
    leaderStore,
    region: {
      id: asRegionId(firstId + i),
      startKey: keys[i] ?? '',
      endKey,
      epoch: { confVer: 1, version: 1 },
      peers: [{ id: firstId + i, storeId: leaderStore, role: 'voter' }],
    },
  }));
}
