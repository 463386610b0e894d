import type { TraceEvent } from '../../../src/model/trace.ts';
import type { Ts } from '../../../src/model/ts.ts';
import type { RaftBatch } from '../../../src/systems/tikv/msg.ts';
import type { Rig } from '../rig.ts';
import type { RawRun, Write } from './run.ts';

/** The stores of the downstream cluster have ids above this. */
const LAST_UPSTREAM_STORE = 100;

const processOf = (capture: string) => capture.replace(/#.*/, '');

/** Returns a failed request's server error by name if it has one, and otherwise the kind of failure. */
const nameOf = ([kind, name]: readonly [string, ...unknown[]]) => (typeof name === 'string' ? name : kind);

/** Records the trace and the messages into `run` while the experiment plays. */
export function observe(rig: Rig, run: RawRun): void {
  const openWrites = new Map<string, Write>();
  rig.engine.observe({
    onRecord: ({ event }) => {
      observeClient(event, rig.now, run, openWrites);
      observeStores(event, rig, run);
      observeControlPlane(event, rig, run);
    },
  });
  rig.watchMessages((_from, _to, message) => {
    if (message.kind !== 'raft.batch' || rig.now > run.counted[1]) return;
    for (const item of (message as RaftBatch).items)
      run.add('raftMessage', { at: rig.now, type: item.message.type });
  });
}

function observeClient(event: TraceEvent, at: number, run: RawRun, openWrites: Map<string, Write>): void {
  switch (event.kind) {
    case 'client.invoked': {
      const write = { at, key: event.key, endsAt: Infinity, error: null };
      openWrites.set(`${event.client} ${event.request}`, write);
      run.writes.push(write);
      break;
    }
    case 'client.acked':
    case 'client.failed':
    case 'client.unknown': {
      const write = openWrites.get(`${event.client} ${event.request}`);
      if (write) Object.assign(write, { endsAt: at, error: 'error' in event ? nameOf(event.error) : null });
      break;
    }
    case 'client.retried':
      if (/^[A-Z]/.test(nameOf(event.error))) run.add('retry', { at, name: nameOf(event.error) });
  }
}

function observeStores(event: TraceEvent, rig: Rig, run: RawRun): void {
  if (!('store' in event) || typeof event.store !== 'number' || event.store > LAST_UPSTREAM_STORE) return;
  const at = rig.now;
  const process = `store-${event.store}`;
  const stamp = (region: number, ts: Ts) => ({ at, region, ts, physical: rig.physicalOf(ts) });
  switch (event.kind) {
    case 'raft.role-changed':
      return run.add('step', { at, process, region: event.region, name: event.role, term: event.term });
    case 'region.updated': {
      const { region, reason, stores, confVer } = event;
      if (event.store === 1 && reason === 'conf-change')
        run.add('confChange', { at, region, replicas: stores.length, confVer });
      return run.add('step', { at, process, region, name: reason });
    }
    case 'region.destroyed':
      return run.add('step', { at, process, region: event.region, name: 'destroyed' });
    case 'ts.synced':
      return run.add('step', { at, process, region: event.region, name: 'ts-synced' });
    case 'cdc.resolved':
      return event.regions.forEach((region) => run.add('resolved', stamp(region, event.ts)));
    case 'cdc.sent':
    case 'cdc.sent-txn':
      return run.add('row', {
        ...stamp(event.region, event.kind === 'cdc.sent' ? event.ts : event.startTs),
        key: event.key,
        isPrewrite: event.kind === 'cdc.sent-txn' && event.what === 'prewrite',
        isScanned: event.from === 'scan',
      });
    case 'cdc.error':
      return run.add('feedError', { at, region: event.region, name: event.error });
    case 'pd.store-state':
      return run.add('storeState', { at, process, state: event.state });
  }
}

function observeControlPlane(event: TraceEvent, rig: Rig, run: RawRun): void {
  const at = rig.now;
  switch (event.kind) {
    case 'sink.wrote':
      return run.add('visible', { at, key: event.key });
    case 'changefeed.persisted':
      if (event.changefeed !== 'cf-1') return;
      return run.add('status', {
        at,
        state: event.state,
        checkpoint: rig.physicalOf(event.checkpoint),
        resolved: rig.physicalOf(event.resolved),
      });
    case 'pd.operator-created':
    case 'pd.operator-finished':
      return run.add('operator', { at, isFinished: event.kind === 'pd.operator-finished' });
    case 'pd.elected':
      if (event.cluster === 'upstream') run.add('pdLeader', { at, process: event.pd });
      return;
    case 'owner.elected':
      return run.add('owner', { at, process: event.process });
    case 'capture.registered':
      return run.add('registered', { at, process: event.process });
    case 'capture.gone':
      return run.add('gone', { at, process: processOf(event.capture) });
    case 'capture.session-lost':
      return run.add('gaveUp', { at, process: event.process });
    case 'etcd.lease-expired':
      if (event.owner.startsWith('capture')) run.add('gone', { at, process: event.owner });
      return;
    case 'span.table-state':
      if (event.state === 'Preparing') run.add('spanStarted', { at, process: processOf(event.capture) });
      return;
    case 'net.connection-lost':
      return run.add('connectionLost', { at, from: event.from, to: event.to });
    case 'process.crashed':
      if (event.panic !== undefined) run.add('exit', { at, process: event.process });
  }
}
