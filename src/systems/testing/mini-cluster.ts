import { Rng } from '../../base/rng.ts';
import { StringPool } from '../../base/string-pool.ts';
import type { SystemConfig } from '../../model/config.ts';
import { asRegionId, asStoreId, parseStoreId } from '../../model/ids.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { Region } from '../../model/region.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { World } from '../../sim/world.ts';
import { ClientActor } from '../client/index.ts';
import type { BankSpec, CounterSpec, WorkloadSpec } from '../client/index.ts';
import { PdActor } from '../pd/index.ts';
import type { AdminRequest, Order, Step } from '../pd/msg.ts';
import { StoreActor } from '../tikv/index.ts';
import { configWith } from './config.ts';
import { PD_QUIET, STORE_QUIET } from './quiet.ts';

/** A small upstream cluster for tests: one PD, stores in one AZ each, and a client. */

/** Settings for fast tests. Many intervals are shorter than the real ones: the Raft tick and the leader lease are a tenth as long. */
export const TEST_CONFIG: SystemConfig = configWith({
  raft: {
    tickUs: 100_000,
    leaderLeaseUs: 900_000,
    logGcThreshold: 256,
    logGcTickUs: 1_000_000,
    rejectTransferUs: 0,
    hibernate: false,
  },
  store: {
    pollUs: 50,
    applyBatchUs: 20,
    applyEntryUs: 3,
    mergeCheckTickUs: 200_000,
    regionHeartbeatUs: 1_000_000,
    storeHeartbeatUs: 1_000_000,
    regionSplitBytes: 0,
    ...STORE_QUIET,
  },
  pd: {
    operatorTimeoutUs: 10_000_000,
    ...PD_QUIET,
  },
  causalTs: {},
  cdc: {
    minTsIntervalUs: 200_000,
    checkLeaderTimeoutUs: 1_000_000,
    endpointTaskUs: 5,
  },
  ticdc: {
    sessionTtlUs: 3_000_000,
    ownerTickUs: 50_000,
    processorTickUs: 50_000,
    safeIntervalUs: 0,
    sorterFlushUs: 100_000,
    sinkTickUs: 100_000,
    balanceIntervalUs: 5_000_000,
    resolveLockLagUs: 2_000_000,
    resolveLockTickUs: 200_000,
    resolveLockIntervalUs: 1_000_000,
  },
  client: { rpcTimeoutUs: 2_000_000 },
  net: {
    intraAzUs: 150,
    jitterUs: 100,
    crossClusterUs: 1_000,
    keepaliveTimeoutUs: 3_000_000,
    connectTimeoutUs: 1_000_000,
    captureConnectTimeoutUs: 700_000,
    connectRetryUs: 200_000,
    // These tests cut links in order to lose messages.
    backlogMessages: 0,
  },
  disk: { fsyncUs: 300, fsyncJitterUs: 300 },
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

export interface MiniOptions {
  readonly seed?: number;
  readonly stores?: number;
  /** The initial number of replicas of each Region, placed on the first stores. By default, every store has one. */
  readonly replicas?: number;
  readonly splitKeys?: readonly string[];
  readonly workloads?: readonly WorkloadSpec[];
  readonly off?: readonly string[];
  readonly config?: SystemConfig;
}

/** Returns a counter workload that reads back what it writes, without pauses. */
export function counter(threads: number, keys: number): CounterSpec {
  return {
    kind: 'counter',
    id: 'w1',
    threads,
    keys,
    startAtUs: 1_500_000,
    thinkUs: 0,
    pauseBetweenUs: 0,
    readBack: true,
    valueBytes: 16,
  };
}

export function bank(threads: number, accounts: number, endAtUs: number): BankSpec {
  return {
    kind: 'bank',
    id: 'bank',
    threads,
    accounts,
    balance: 100,
    startAtUs: 0,
    endAtUs,
    thinkUs: 5_000,
    sumPercent: 20,
    lockTtlMs: 3_000,
    asyncCommit: false,
    onePc: false,
    mode: 'optimistic',
    keepAlive: false,
    noteBytes: 0,
  };
}

export class MiniCluster {
  readonly world: World;
  readonly trace: TraceRecord[] = [];

  constructor(options: MiniOptions = {}) {
    const seed = options.seed ?? 1;
    const config = options.config ?? TEST_CONFIG;
    const count = options.stores ?? 3;
    const rules = { off: options.off ?? [] };
    const regions = bootstrapRegions(options.replicas ?? count, options.splitKeys ?? []);
    this.world = new World({ seed, net: config.net, disk: config.disk });
    this.world.observe({ onRecord: (record) => this.trace.push(record) });
    const pd = new PdActor({
      process: 'pd-1',
      cluster: 'upstream',
      config,
      rules,
      firstRegionId: 100,
      firstPeerId: 1000,
    });
    const leader = (region: Region): StoreId =>
      asStoreId(((region.id - 1) % (options.replicas ?? count)) + 1);
    pd.bootstrap(regions, regions.map(leader));
    this.world.addProcess({
      id: 'pd-1',
      kind: 'pd',
      cluster: 'upstream',
      zone: 'az-1',
      actor: pd,
      clockOffsetUs: 0,
    });
    const storeProcesses = new Map<StoreId, string>();
    const strings = new StringPool();
    for (let id = 1; id <= count; id++) storeProcesses.set(asStoreId(id), `store-${id}`);
    for (let id = 1; id <= count; id++) {
      const actor = new StoreActor({
        process: `store-${id}`,
        storeId: asStoreId(id),
        cluster: 'upstream',
        zone: `az-${id}`,
        config,
        rules,
        pd: 'pd-1',
        bootstrap: regions,
        campaign: regions.filter((r) => leader(r) === id).map((r) => r.id),
        storeProcesses,
        strings,
        rng: Rng.fromSeed(seed).fork(`store-${id}`),
      });
      this.world.addProcess({
        id: `store-${id}`,
        kind: 'store',
        cluster: 'upstream',
        zone: `az-${id}`,
        actor,
        clockOffsetUs: 0,
      });
    }
    const client = new ClientActor({
      process: 'client-1',
      pd: 'pd-1',
      config,
      rules,
      workloads: options.workloads ?? [],
    });
    this.world.addProcess({
      id: 'client-1',
      kind: 'client',
      cluster: 'upstream',
      zone: 'az-1',
      actor: client,
      clockOffsetUs: 0,
    });
  }

  /** Runs for this many simulated seconds. */
  run(seconds: number): void {
    this.world.runUntil(this.world.now + Math.round(seconds * 1_000_000), Infinity);
  }

  admin(region: RegionId, step: Step | Order): void {
    this.world.external(() => this.adminNow(region, step));
  }

  /** Sends an admin request to PD. Unlike the method `admin`, it must be called from within `world.external`. */
  adminNow(region: RegionId, step: Step | Order): void {
    const request: AdminRequest = { kind: 'pd.admin', bytes: 64, region, step };
    this.world.inject('pd-1', request);
  }

  store(id: number): StoreActor {
    return this.world.process(`store-${id}`).actor as StoreActor;
  }

  /** Returns the store that has a Region's leader, or 0 if there is none. */
  leaderOf(region: RegionId): StoreId {
    let leaderStore: StoreId = 0;
    let term = 0;
    for (const process of this.world.allProcesses()) {
      if (process.kind !== 'store' || process.health !== 'up') continue;
      for (const replica of (process.actor as StoreActor).status(this.world.now).regions) {
        if (replica.region.id === region && replica.leader && replica.term > term) {
          leaderStore = parseStoreId(process.id.slice('store-'.length));
          term = replica.term;
        }
      }
    }
    return leaderStore;
  }

  regionOn(store: StoreId, region: RegionId): Region | null {
    return (
      this.store(store)
        .status(this.world.now)
        .regions.find((r) => r.region.id === region)?.region ?? null
    );
  }

  count(kind: string): number {
    return this.trace.filter((record) => record.event.kind === kind).length;
  }
}

function bootstrapRegions(stores: number, splitKeys: readonly string[]): Region[] {
  const bounds = ['', ...splitKeys.map(encodeRawKey), ''];
  return bounds.slice(0, -1).map((startKey, i) => ({
    id: asRegionId(i + 1),
    startKey,
    endKey: bounds[i + 1] ?? '',
    epoch: { confVer: 1, version: 1 },
    peers: Array.from({ length: stores }, (_, j) => ({
      id: i * stores + j + 1,
      storeId: asStoreId(j + 1),
      role: 'voter' as const,
    })),
  }));
}
