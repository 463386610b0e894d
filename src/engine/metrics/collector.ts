import { wireMs } from '../../model/wire-time.ts';
import type { CaptureId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import { US_PER_S } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import { captureActor, captureClusters } from '../servers/captures.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import type { FamilyName, Sample, Scrape } from './families.ts';

/** As numbers (tiflow: cdc/model/changefeed.go, `ToInt`). What waits before it starts over is pending there, and called a warning. */
const STATUS: Readonly<Record<string, number>> = {
  ...{ normal: 0, warning: 1, failed: 2, stopped: 3, finished: 4, removed: 5 },
};

/** Reads the metrics of all servers as Prometheus would: those that are down or stand still answer nothing. */
export class Collector {
  /** Rows sent, by capture and changefeed; gone with the capture's process. */
  private rowsSent = new Map<string, number>();
  /** Time as the owner, µs. */
  private owned = new Map<ProcessId, number>();
  private sampledAt = 0;

  observe(event: TraceEvent): void {
    const { kind } = event;
    if (kind === 'sink.sent') {
      const name = `${processOf(event.capture)} ${event.changefeed}`;
      this.rowsSent.set(name, (this.rowsSent.get(name) ?? 0) + event.rows);
    }
    if (kind !== 'process.crashed') return;
    this.owned.delete(event.process);
    for (const name of this.rowsSent.keys())
      if (name.startsWith(`${event.process} `)) this.rowsSent.delete(name);
  }

  /** Called on a rhythm of simulated time. */
  sample(world: World): void {
    const passedUs = world.now - this.sampledAt;
    this.sampledAt = world.now;
    for (const process of captureClusters(world).flat()) {
      if (process.health !== 'up' || !captureActor(process).isOwner) continue;
      this.owned.set(process.id, (this.owned.get(process.id) ?? 0) + passedUs);
    }
  }

  scrape(world: World): Scrape {
    const samples: Sample[] = [];
    const tso = pdOf(world).view().tso;
    if (world.process(pdLeader(world)).health === 'up')
      samples.push({ name: 'pd_cluster_tso', labels: { type: 'tso' }, value: wallMs(tso) });
    for (const process of captureClusters(world).flat())
      if (process.health === 'up') samples.push(...this.ofCapture(process.id, world, tso));
    for (const process of world.allProcesses())
      if (isStore(process) && process.cluster === 'upstream' && process.health === 'up')
        samples.push(...ofStore(process.id, world));
    return { at: world.now, samples };
  }

  clone(): Collector {
    const copy = new Collector();
    copy.rowsSent = new Map(this.rowsSent);
    copy.owned = new Map(this.owned);
    copy.sampledAt = this.sampledAt;
    return copy;
  }

  private ofCapture(instance: ProcessId, world: World, now: Ts): Sample[] {
    const { capture, changefeeds } = captureActor(world.process(instance)).view();
    const owned = (this.owned.get(instance) ?? 0) / US_PER_S;
    const samples: Sample[] = [{ name: 'ticdc_owner_ownership_counter', labels: { instance }, value: owned }];
    const add = (name: FamilyName, changefeed: ChangefeedId, value: number): void => {
      samples.push({ name, labels: { instance, namespace: 'default', changefeed }, value });
    };
    for (const row of changefeeds ?? []) {
      const { id, checkpointTs, resolvedTs, state, spans } = row;
      const status = STATUS[state];
      // One that is still being created is not known to the owner.
      if (status === undefined) continue;
      add('ticdc_owner_status', id, status);
      if (checkpointTs <= 1) continue;
      add('ticdc_owner_checkpoint_ts', id, wallMs(checkpointTs));
      add('ticdc_owner_checkpoint_ts_lag', id, lagS(now, checkpointTs));
      add('ticdc_owner_resolved_ts', id, wallMs(resolvedTs));
      add('ticdc_owner_resolved_ts_lag', id, lagS(now, resolvedTs));
      const slowest = spans.reduce((ts, span) => (span.checkpointTs < ts ? span.checkpointTs : ts), now);
      if (spans.length > 0) add('ticdc_scheduler_slow_table_checkpoint_ts', id, wallMs(slowest));
    }
    const running = new Map<ChangefeedId, number>();
    for (const { changefeed } of capture.spans) running.set(changefeed, (running.get(changefeed) ?? 0) + 1);
    for (const [changefeed, spans] of running) {
      add('ticdc_processor_num_of_tables', changefeed, spans);
      // What ends them takes the series along, before anybody can read it (tiflow: cdc/processor/processor.go, `Close`).
      add('ticdc_processor_exit_with_error_count', changefeed, 0);
      add('ticdc_sink_execution_error', changefeed, 0);
      const rows = this.rowsSent.get(`${instance} ${changefeed}`) ?? 0;
      add('ticdc_sink_batch_row_count_sum', changefeed, rows);
    }
    return samples;
  }
}

function ofStore(instance: ProcessId, world: World): Sample[] {
  const { regions } = storeActor(world.process(instance)).view(world.now);
  const captured = regions.filter(({ leader, resolvedTs }) => leader && resolvedTs > TS_ZERO);
  const samples: Sample[] = [
    { name: 'tikv_cdc_captured_region_total', labels: { instance }, value: captured.length },
    {
      name: 'tikv_cdc_region_resolve_status',
      labels: { instance, status: 'resolved' },
      value: captured.length,
    },
  ];
  let min: Ts | null = null;
  for (const { resolvedTs } of captured) if (min === null || resolvedTs < min) min = resolvedTs;
  if (min !== null)
    samples.push({ name: 'tikv_cdc_min_resolved_ts', labels: { instance }, value: wallMs(min) });
  return samples;
}

/** As a clock on the wall has it. */
function wallMs(ts: Ts): number {
  return wireMs(physicalMs(ts));
}

function lagS(now: Ts, ts: Ts): number {
  return Math.max(0, physicalMs(now) - physicalMs(ts)) / 1_000;
}

function processOf(capture: CaptureId): ProcessId {
  return capture.slice(0, capture.indexOf('#'));
}
