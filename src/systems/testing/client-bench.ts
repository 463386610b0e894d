import { asRegionId, parseStoreId } from '../../model/ids.ts';
import type { StoreId } from '../../model/ids.ts';
import type { Peer, Region } from '../../model/region.ts';
import { settingValues } from '../../model/settings/index.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';
import type { ScanRegions } from '../pd/msg.ts';
import { FakeContext } from './fake-context.ts';
import type { RawGet, RawWrite, RegionError } from '../tikv/msg.ts';
import { ClientActor } from '../client/actor.ts';
import type { ClientDo } from '../client/msg.ts';
import type { SingleSpec } from '../client/operations/single.ts';
import type { WorkloadSpec } from '../client/workloads/index.ts';

const CONFIG = {
  client: { rpcTimeoutUs: 4_000_000, backoffBaseUs: 2_000, backoffCapUs: 500_000, backoffRate: 1 },
  txn: settingValues('real').txn,
};
const PEERS: Peer[] = ([1, 2, 3] as const).map((store) => ({ id: store, storeId: store, role: 'voter' }));
export const MS = 1_000;

export function region(id: number, startKey = '', endKey = '', version = 1): Region {
  return { id: asRegionId(id), startKey, endKey, epoch: { confVer: 1, version }, peers: PEERS };
}

/** A client for which the test plays the cluster. */
export class Bench {
  ctx = new FakeContext('client-1');
  client: ClientActor;
  private readonly newest = new Map<number, number>();
  routes: { region: Region; leaderStore: StoreId }[] = [{ region: region(1), leaderStore: 1 }];

  constructor(workloads: readonly WorkloadSpec[] = []) {
    this.client = new ClientActor({
      process: 'client-1',
      pd: 'pd-1',
      config: CONFIG,
      rules: { off: [] },
      workloads,
    });
    this.client.start(this.ctx);
  }

  put(key = 'k', value = 'v'): void {
    this.type({ op: 'put', key, value });
  }

  /** Submits an operation as if a user had typed it into the simulator's command console. */
  type(spec: SingleSpec): void {
    const message: ClientDo = { kind: 'client.do', bytes: 1, spec, typed: `${spec.op} ${spec.key}` };
    this.client.receive('console', message, this.ctx);
  }

  /** Answers every pending ScanRegions request with `routes`. Returns the number of requests. */
  pd(): number {
    const scans = this.ctx.takeSent('pd-1').filter((m): m is ScanRegions => m.kind === 'pd.scan-regions');
    for (const { id } of scans) {
      const stores = [1, 2, 3].map((store) => ({ store, process: `store-${store}` }));
      this.client.receive(
        'pd-1',
        this.message({ kind: 'pd.scan-regions-response', id, routes: this.routes, stores }),
        this.ctx,
      );
    }
    return scans.length;
  }

  /** Removes and returns the requests that were sent to a store. */
  requestsTo(store: StoreId): (RawWrite | RawGet)[] {
    this.recordCalls();
    return this.ctx.takeSent(`store-${store}`) as (RawWrite | RawGet)[];
  }

  /** Removes and returns the oldest request to any store, with that store's id. Returns null if there is none. */
  sent(): { store: StoreId; request: RawWrite | RawGet } | null {
    this.recordCalls();
    const index = this.ctx.sent.findIndex((entry) => entry.to !== 'pd-1');
    const [entry] = index < 0 ? [] : this.ctx.sent.splice(index, 1);
    if (entry === undefined) return null;
    return {
      store: parseStoreId(entry.to.slice('store-'.length)),
      request: entry.message as RawWrite | RawGet,
    };
  }

  /** Returns the `call` id that the client sent in the newest TiKV request for the operation `request`, or -1 if it sent none. */
  private callOf(request: number): number {
    this.recordCalls();
    return this.newest.get(request) ?? -1;
  }

  /** Answers the health probes to all stores at once. */
  private answerProbes(): void {
    for (const probe of this.ctx.sent.filter(({ message }) => message.kind === 'kv.health')) {
      this.ctx.sent.splice(this.ctx.sent.indexOf(probe), 1);
      this.client.receive(probe.to, this.message({ kind: 'kv.health-response' }), this.ctx);
    }
  }

  /**
   * Answers health probes, and records for each operation the `call` id of its newest TiKV request. These ids increase with each attempt.
   */
  private recordCalls(): void {
    this.answerProbes();
    for (const { message } of this.ctx.sent) {
      const { request, call } = message as Partial<RawWrite>;
      if (request !== undefined && call !== undefined) this.newest.set(request, call);
    }
  }

  refuse(store: StoreId, request: number, error: RegionError): void {
    this.client.receive(
      `store-${store}`,
      this.message({ kind: 'raw.write-response', request, call: this.callOf(request), ts: 0 as Ts, error }),
      this.ctx,
    );
  }

  ack(store: StoreId, request: RawWrite | RawGet, ts: number, value: string | null = null): void {
    const kind = request.kind === 'raw.get' ? 'raw.get-response' : 'raw.write-response';
    this.client.receive(
      `store-${store}`,
      this.message({ kind, request: request.request, call: request.call, ts, value, error: null }),
      this.ctx,
    );
  }

  /** Runs timers for `us`. */
  run(us: number): void {
    const until = this.ctx.nowUs + us;
    for (let timer = this.ctx.nextTimer(until); timer !== null; timer = this.ctx.nextTimer(until)) {
      this.client.timer(timer, this.ctx);
    }
  }

  /** Runs timers until the client sends a request to a store, and returns the elapsed ms. Returns Infinity after a minute. */
  waitMs(): number {
    const start = this.ctx.nowUs;
    this.answerProbes();
    for (
      let timer = this.ctx.nextTimer(start + 60_000 * MS);
      timer !== null;
      timer = this.ctx.nextTimer(start + 60_000 * MS)
    ) {
      this.client.timer(timer, this.ctx);
      this.pd();
      if (this.ctx.sent.some((entry) => entry.to !== 'pd-1')) return (this.ctx.nowUs - start) / MS;
    }
    return Infinity;
  }

  private message(fields: { kind: string } & Record<string, unknown>): Message {
    return { bytes: 1, ...fields };
  }
}
