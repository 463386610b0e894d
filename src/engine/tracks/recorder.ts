import { clusterOf } from '../../model/ids.ts';
import type { Epoch } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Run, RunObserver } from '../run/run.ts';
import { RegionLog } from './region-log.ts';
import { RegionSamples } from './region-samples.ts';
import { ServerLog } from './server-log.ts';
import { limitLogs, StepLog } from './step-log.ts';

/** How often the logs are cut back to their limits. */
const LIMIT_EVERY_US = 5 * US_PER_S;
/** The limit on the committed epochs that are kept for all views together. */
const EPOCHS_MAX = 40_000;

/** Records the history of the Regions and servers, for the Timeline and the incident report. It sees each record and each sample once, and is not part of any keyframe. */
export class TrackRecorder implements RunObserver {
  readonly regions = new RegionLog();
  readonly servers = new ServerLog();
  /** The committed epochs of each view, keyed by `cluster/view`. */
  readonly epochs = new Map<string, StepLog<{ readonly epoch: Epoch }>>();
  private areServersStale = true;
  private sampledAt: SimTime = 0;

  constructor(readonly samples = new RegionSamples()) {}

  onRecord({ at, by, event }: TraceRecord): void {
    switch (event.kind) {
      case 'raft.role-changed':
        if (clusterOf(by) !== 'upstream') return;
        this.regions.noteRole(at, event);
        if (event.role !== 'follower') this.regions.noteEvent(at, event);
        return;
      case 'raft.transfer-started':
      case 'region.merge-prepared':
      case 'region.merge-rolled-back':
      case 'cdc.subscribed':
      case 'cdc.initialized':
      case 'cdc.unsubscribed':
      case 'cdc.error':
        if (clusterOf(by) === 'upstream') this.regions.noteEvent(at, event);
        return;
      case 'region.updated':
        if (event.cluster === 'upstream') this.regions.noteRange(event);
        return;
      case 'region.destroyed':
        if (clusterOf(by) === 'upstream') this.regions.noteDestroyed(at, event);
        return;
      case 'stream.committed':
        this.noteEpoch(`${event.stream}/${event.view}`, at, event.epoch);
        return;
      case 'process.crashed':
        this.regions.noteCrash(at, event.process);
        this.areServersStale = true;
        return;
      default:
        this.areServersStale ||= SERVER_CHANGES.has(event.kind);
    }
  }

  /** Reads whatever the records of this step have changed. */
  onStep(run: Run): void {
    if (this.regions.isStale) this.regions.update(run.world);
    if (this.areServersStale) this.servers.update(run);
    this.areServersStale = false;
  }

  /** Samples that a replay repeats are ignored. */
  onSample(run: Run): void {
    const { now } = run.world;
    if (now <= this.sampledAt) return;
    this.sampledAt = now;
    // A few changes have no trace record, such as an owner's resignation or the grant of a lease.
    this.areServersStale = true;
    this.onStep(run);
    this.samples.sample(run, this.regions.current);
    if (now % LIMIT_EVERY_US !== 0) return;
    this.regions.limit();
    this.servers.limit();
    limitLogs([...this.epochs.values()], EPOCHS_MAX);
  }

  /** Discards everything after the run's current time. The run must have finished that microsecond, or not have begun. */
  truncate(run: Run): void {
    const hasBegun = run.world.handled > 0;
    const at = hasBegun ? run.world.now : -1;
    for (const log of [this.regions, this.servers, this.samples, ...this.epochs.values()]) log.truncate(at);
    this.sampledAt = run.sampledAt;
    this.areServersStale = !hasBegun;
    this.regions.update(run.world);
    this.servers.liveness.update(run.world);
  }

  private noteEpoch(view: string, at: SimTime, epoch: Epoch): void {
    const log = this.epochs.get(view) ?? new StepLog();
    this.epochs.set(view, log);
    log.set(at, { epoch });
  }
}

const SERVER_CHANGES: ReadonlySet<TraceRecord['event']['kind']> = new Set([
  'process.started',
  'process.paused',
  'process.resumed',
  'fault.began',
  'fault.healed',
  'pd.store-state',
  'pd.elected',
  'pd.stepped-down',
  'ts.led',
  'etcd.lease-expired',
  'capture.registered',
  'capture.session-lost',
  'owner.elected',
  'span.table-state',
] as const);
