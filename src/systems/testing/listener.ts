import { createChecks } from '../../checks/index.ts';
import type { Violation } from '../../checks/index.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { Actor, ActorContext, Message } from '../../sim/actor.ts';
import type { CdcEventBatch, CdcRegister, CdcResolved, CdcRow } from '../tikv/msg.ts';
import { MiniCluster } from './mini-cluster.ts';
import type { MiniOptions } from './mini-cluster.ts';

/** A stub of a capture. It subscribes to the Regions that the test names, and records the events that it receives, in order. */
export class Listener implements Actor {
  readonly received: (CdcEventBatch | CdcResolved)[] = [];

  start(): void {}
  receive(_from: ProcessId, message: Message, ctx: ActorContext): void {
    if (message.kind === 'test.subscribe') {
      const { store, register } = message as Message & { store: ProcessId; register: CdcRegister };
      ctx.send(store, register);
    } else if (message.kind === 'cdc.events') this.received.push(message as CdcEventBatch);
    else if (message.kind === 'cdc.resolved') this.received.push(message as CdcResolved);
  }
  timer(): void {}
  written(): void {}
  worked(): void {}
  disconnected(): void {}
  clone(): Listener {
    return this;
  }
  afterCrash(): Listener {
    return this;
  }

  rows(requestId: number): CdcRow[] {
    return this.received.flatMap((m) => (m.kind === 'cdc.events' && m.requestId === requestId ? m.rows : []));
  }
  errors(requestId: number): string[] {
    return this.received.flatMap((m) =>
      m.kind === 'cdc.events' && m.requestId === requestId && m.error !== null ? [m.error.type] : [],
    );
  }
  resolved(requestId: number): Ts[] {
    return this.received.flatMap((m) =>
      m.kind === 'cdc.resolved' && m.requestIds.includes(requestId) ? [m.ts] : [],
    );
  }
}

/** Creates a cluster with a listener, and runs the checks of resolved ts safety and causality on it. */
export function clusterWithListener(options: MiniOptions): {
  c: MiniCluster;
  ear: Listener;
  violations: Violation[];
} {
  const cluster = new MiniCluster(options);
  const listener = new Listener();
  cluster.world.addProcess({
    id: 'ear',
    kind: 'capture',
    cluster: 'upstream',
    zone: 'az-1',
    actor: listener,
    clockOffsetUs: 0,
  });
  const checks = createChecks(['resolved-ts-safety', 'causality']);
  const violations: Violation[] = [];
  cluster.world.observe({
    onRecord: (record) => {
      for (const check of checks) check.observe(record, (v) => violations.push(v));
    },
  });
  return { c: cluster, ear: listener, violations };
}

/** Subscribes the listener to a whole Region, with the Region epoch that `store` knows. */
export function subscribe(
  c: MiniCluster,
  store: StoreId,
  region: RegionId,
  requestId: number,
  checkpointTs = 0 as Ts,
): void {
  const regionMeta = c.regionOn(store, region);
  if (regionMeta === null) throw new Error(`no region ${region} on store ${store}`);
  const register: CdcRegister = {
    kind: 'cdc.register',
    bytes: 64,
    requestId,
    region,
    epoch: regionMeta.epoch,
    checkpointTs,
    startKey: '',
    endKey: '',
    capture: 'ear',
    changefeed: 'cf',
  };
  const message = { kind: 'test.subscribe', bytes: 0, store: `store-${store}`, register };
  c.world.external(() => c.world.inject('ear', message));
}
