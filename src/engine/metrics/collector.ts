import { toUnixMs } from '../../model/wire-time.ts';
import type { CaptureId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import { DEFAULT_SINK, parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import type { SinkKind } from '../../model/sink-uri.ts';
import { US_PER_S } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { minTs, physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import { captureActor, capturesByCluster } from '../servers/captures.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import type { FamilyName, Sample, Scrape } from './families.ts';

/** The numeric code of each changefeed state (tiflow: cdc/model/changefeed.go, `ToInt`). */
const STATUS_CODES: Readonly<Record<string, number>> = {
  normal: 0,
  pending: 1,
  failed: 2,
  stopped: 3,
  finished: 4,
  removed: 5,
  warning: 6,
};

/** The label `type` of a sink's metrics, in TiCDC (tiflow: pkg/sink/sink_type.go) and in TiKV-CDC (migration: cdc/cdc/sink/). */
const SINK_TYPES: Readonly<Record<SinkKind, { readonly type: string; readonly rawType: string }>> = {
  tikv: { type: 'TxnSink', rawType: 'TiKV' },
  mysql: { type: 'TxnSink', rawType: '' },
  s3: { type: 'TxnSink', rawType: '' },
  kafka: { type: 'RowSink', rawType: 'MQ' },
  blackhole: { type: 'RowSink', rawType: 'blackhole' },
};

/** Reads the metrics of all servers as Prometheus would. A server that is down or paused returns none. */
export class MetricsCollector {
  /** The rows sent, by capture and changefeed. A capture's counts are reset when it crashes. */
  private rowsSent = new Map<string, number>();
  /** How long each capture has been the owner since it last started, in µs. */
  private owned = new Map<ProcessId, number>();
  private sampledAt = 0;

  /** `hasRawKeys` is true if the run writes keys other than the rows of tables. */
  constructor(private readonly hasRawKeys: boolean) {}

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

  /** Adds the time since the last call to the current owner's total. Call at each sample. */
  sample(world: World): void {
    const elapsedUs = world.now - this.sampledAt;
    this.sampledAt = world.now;
    for (const process of capturesByCluster(world).flat()) {
      if (process.health !== 'up' || !captureActor(process).isOwner) continue;
      this.owned.set(process.id, (this.owned.get(process.id) ?? 0) + elapsedUs);
    }
  }

  scrape(world: World): Scrape {
    const samples: Sample[] = [];
    const tso = pdOf(world).status().tso;
    if (world.process(pdLeader(world)).health === 'up')
      samples.push({ name: 'pd_cluster_tso', labels: { type: 'tso' }, value: wallMs(tso) });
    for (const process of capturesByCluster(world).flat())
      if (process.health === 'up') samples.push(...this.ofCapture(process.id, world, tso));
    for (const process of world.allProcesses())
      if (isStore(process) && process.cluster === 'upstream' && process.health === 'up')
        samples.push(...ofStore(process.id, world));
    return { at: world.now, samples };
  }

  clone(): MetricsCollector {
    const copy = new MetricsCollector(this.hasRawKeys);
    copy.rowsSent = new Map(this.rowsSent);
    copy.owned = new Map(this.owned);
    copy.sampledAt = this.sampledAt;
    return copy;
  }

  private ofCapture(instance: ProcessId, world: World, now: Ts): Sample[] {
    const actor = captureActor(world.process(instance));
    const { capture, changefeeds } = actor.status();
    const ownerSeconds = (this.owned.get(instance) ?? 0) / US_PER_S;
    const samples: Sample[] = [
      { name: 'ticdc_owner_ownership_counter', labels: { instance }, value: ownerSeconds },
    ];
    if (this.hasRawKeys)
      samples.push({ name: 'tikv_cdc_owner_ownership_counter', labels: { instance }, value: ownerSeconds });
    const seriesOf = (changefeed: ChangefeedId) => {
      const sink = parseSinkUri(actor.changefeed(changefeed)?.sink ?? DEFAULT_SINK);
      const kind = sink.ok ? sink.value.kind : 'blackhole';
      const isRaw = this.hasRawKeys && sink.ok && (kind === 'blackhole' || takesRawKeys(sink.value));
      return {
        ...SINK_TYPES[kind],
        add(name: FamilyName, value: number, more: Sample['labels'] = {}): void {
          samples.push({ name, labels: { instance, namespace: 'default', changefeed, ...more }, value });
        },
        addRaw(name: FamilyName, value: number, more: Sample['labels'] = {}): void {
          if (isRaw) samples.push({ name, labels: { instance, changefeed, ...more }, value });
        },
      };
    };
    for (const row of changefeeds ?? []) {
      const { id, checkpointTs, resolvedTs, state, spans } = row;
      const status = STATUS_CODES[state];
      // Skip a changefeed that is still being created, which the owner does not know yet.
      if (status === undefined) continue;
      const { add, addRaw } = seriesOf(id);
      add('ticdc_owner_status', status);
      // TiKV-CDC has one state, `error`, for every error that is retried.
      addRaw('tikv_cdc_owner_status', state === 'warning' ? 1 : status);
      if (checkpointTs <= 1) continue;
      for (const [mark, ts] of [
        ['checkpoint', checkpointTs],
        ['resolved', resolvedTs],
      ] as const) {
        add(`ticdc_owner_${mark}_ts`, wallMs(ts));
        add(`ticdc_owner_${mark}_ts_lag`, lagS(now, ts));
        addRaw(`tikv_cdc_owner_${mark}_ts`, wallMs(ts));
        addRaw(`tikv_cdc_owner_${mark}_ts_lag`, lagS(now, ts));
      }
      const oldestCheckpointTs = spans.map((span) => span.checkpointTs).reduce(minTs, now);
      if (spans.length > 0) add('ticdc_scheduler_slow_table_checkpoint_ts', wallMs(oldestCheckpointTs));
    }
    for (const changefeed of new Set(capture.spans.map((span) => span.changefeed))) {
      const spans = capture.spans.filter((span) => span.changefeed === changefeed);
      const { add, addRaw, type, rawType } = seriesOf(changefeed);
      const captureLabels = { capture: instance };
      add('ticdc_processor_num_of_tables', spans.length);
      addRaw('tikv_cdc_processor_num_of_keyspans', spans.length, captureLabels);
      // The error counters stay 0: an error that ends a processor or sink deletes its series before a scrape can read it (tiflow:
      // cdc/processor/processor.go, `Close`).
      add('ticdc_processor_exit_with_error_count', 0);
      addRaw('tikv_cdc_processor_exit_with_error_count', 0, captureLabels);
      add('ticdc_sink_execution_error', 0, { type });
      addRaw('tikv_cdc_sink_execution_error', 0, { ...captureLabels, type: rawType });
      const rows = this.rowsSent.get(`${instance} ${changefeed}`) ?? 0;
      add('ticdc_sink_batch_row_count_sum', rows, { type });
      addRaw('tikv_cdc_sink_txn_batch_size_sum', rows, { ...captureLabels, type: rawType });
      for (const watermark of ['checkpoint', 'resolved'] as const) {
        const ts = spans.map((span) => span[`${watermark}Ts`]).reduce(minTs);
        if (ts <= 1) continue;
        addRaw(`tikv_cdc_processor_${watermark}_ts`, wallMs(ts), captureLabels);
        addRaw(`tikv_cdc_processor_${watermark}_ts_lag`, lagS(now, ts), captureLabels);
      }
    }
    return samples;
  }
}

function ofStore(instance: ProcessId, world: World): Sample[] {
  const { regions, proposed } = storeActor(world.process(instance)).status(world.now);
  const capturedRegions = regions.filter(({ leader, subscribed }) => leader && subscribed);
  const resolvedRegions = capturedRegions.filter(({ resolvedTs }) => resolvedTs > TS_ZERO);
  const samples: Sample[] = [
    { name: 'tikv_cdc_captured_region_total', labels: { instance }, value: capturedRegions.length },
    { name: 'raftide_before_propose_seconds_sum', labels: { instance }, value: proposed.waitedUs / US_PER_S },
    { name: 'raftide_before_propose_seconds_count', labels: { instance }, value: proposed.writes },
    ...Object.entries({
      resolved: resolvedRegions.length,
      unresolved: capturedRegions.length - resolvedRegions.length,
    }).map(([status, value]): Sample => ({
      name: 'tikv_cdc_region_resolve_status',
      labels: { instance, status },
      value,
    })),
  ];
  let min: Ts | null = null;
  for (const { resolvedTs } of resolvedRegions) if (min === null || resolvedTs < min) min = resolvedTs;
  if (min !== null)
    samples.push({ name: 'tikv_cdc_min_resolved_ts', labels: { instance }, value: wallMs(min) });
  return samples;
}

/** The physical part of a timestamp as wall-clock time, in ms. */
function wallMs(ts: Ts): number {
  return toUnixMs(physicalMs(ts));
}

function lagS(now: Ts, ts: Ts): number {
  return Math.max(0, physicalMs(now) - physicalMs(ts)) / 1_000;
}

function processOf(capture: CaptureId): ProcessId {
  return capture.slice(0, capture.indexOf('#'));
}
