import type { SharedCheckState } from '../../checks/index.ts';
import type { SinkBacklogRow } from '../../model/frame.ts';
import type { ChangefeedId, ClusterName } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isRowKey } from '../../model/record-key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import { DEFAULT_SINK, parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import { US_PER_S } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { checkpointLagLimitUs } from '../causes/lateness.ts';
import { changefeedLags } from '../outcome/delivery.ts';
import { changefeedRange } from '../run/changefeed-range.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { Run } from '../run/run.ts';
import { captureProcesses } from '../servers/captures.ts';
import { infoOfChangefeed } from '../servers/changefeeds.ts';
import { minTsIntervalInForceUs } from '../servers/stores.ts';

/** A backlog's trend is over the last second. */
const TREND_SAMPLES = US_PER_S / SAMPLE_INTERVAL_US;
/** Sinks write in batches. So a backlog is level unless it has moved by this many changes, and by this share of the new ones. */
const TREND_MIN = { changes: 10, share: 0.2 };
/** The lag is a sawtooth, so it may cross its limit several times on the way down. The period that a repair ended must outlast these. */
const PERIODS_KEPT = 16;

const ALL_KEYS: KeyRange = { startKey: '', endKey: '' };

interface Backlog {
  /** What the changefeed replicates, besides its filter. */
  readonly scope: { readonly cluster: ClusterName; readonly range: KeyRange; readonly takesRawKeys: boolean };
  /** The timestamps of the waiting changes, by `nameOf`. */
  readonly waiting: Map<string, Ts>;
  added: number;
  samples: readonly { readonly added: number; readonly changes: number }[];
  latePeriods: SinkBacklogRow['latePeriods'];
}

/** Counts the changes that wait for each changefeed's sinks, wherever they are: in a store, on their way, or in a capture. */
export class SinkBacklogs {
  rows: readonly SinkBacklogRow[];
  private backlogs = new Map<ChangefeedId, Backlog>();

  constructor(
    private readonly shared: SharedCheckState,
    from?: SinkBacklogs,
  ) {
    this.rows = from?.rows ?? [];
    for (const [id, each] of from?.backlogs ?? [])
      this.backlogs.set(id, { ...each, waiting: new Map(each.waiting) });
  }

  observe(record: TraceRecord): void {
    if (this.backlogs.size === 0) return;
    this.shared.writes.observe(record, this.onEffective);
    const { event } = record;
    if (event.kind === 'sink.wrote' || event.kind === 'sink.discarded')
      this.backlogs.get(event.changefeed)?.waiting.delete(nameOf(event));
    if (event.kind !== 'changefeed.checkpoint') return;
    const waitingChanges = this.backlogs.get(event.changefeed)?.waiting;
    for (const [name, ts] of waitingChanges ?? []) if (ts <= event.checkpoint) waitingChanges?.delete(name);
  }

  sample(run: Run): void {
    const { world, scenario } = run;
    const previousBacklogs = this.backlogs;
    this.backlogs = new Map();
    this.rows = [...changefeedLags(run)].map(([changefeed, { ts, ageUs }]) => {
      const backlog: Backlog = {
        ...(previousBacklogs.get(changefeed) ?? {
          waiting: new Map(),
          added: 0,
          samples: [],
          latePeriods: [],
        }),
        scope: scopeOf(changefeed, run),
      };
      this.backlogs.set(changefeed, backlog);
      const now = { added: backlog.added, changes: backlog.waiting.size };
      const [first = now] = backlog.samples;
      backlog.samples = [...backlog.samples.slice(1 - TREND_SAMPLES), now];
      const limitUs = checkpointLagLimitUs(
        scenario,
        minTsIntervalInForceUs(run),
        infoOfChangefeed(changefeed, world),
      );
      const exceedsAgeLimit = ts !== TS_ZERO && ageUs > limitUs;
      const last = backlog.latePeriods.at(-1);
      if (exceedsAgeLimit && last?.until !== null)
        backlog.latePeriods = [
          ...backlog.latePeriods.slice(1 - PERIODS_KEPT),
          { from: world.now, until: null },
        ];
      else if (!exceedsAgeLimit && last?.until === null)
        backlog.latePeriods = [...backlog.latePeriods.slice(0, -1), { from: last.from, until: world.now }];
      const trend = trendOf(now.changes - first.changes, now.added - first.added);
      return { changefeed, changes: now.changes, trend, latePeriods: backlog.latePeriods };
    });
  }

  private readonly onEffective = (write: EventOf<'raw.proposed' | 'txn.commit-proposed'>): void => {
    const { cluster, key, ts, sourceTs } = write;
    if (sourceTs !== TS_ZERO) return;
    for (const [id, backlog] of this.backlogs) {
      const { scope } = backlog;
      if (cluster !== scope.cluster || !(scope.takesRawKeys || isRowKey(key))) continue;
      if (!(this.shared.replicated.row(id, key, ts) ?? rangeContains(scope.range, encodeRawKey(key))))
        continue;
      backlog.waiting.set(nameOf(write), ts);
      backlog.added++;
    }
  };
}

function nameOf({ key, ts }: { readonly key: string; readonly ts: Ts }): string {
  return `${ts} ${key}`;
}

function scopeOf(id: ChangefeedId, run: Run): Backlog['scope'] {
  const sink = parseSinkUri(run.watch.sinks.get(id) || DEFAULT_SINK);
  return {
    cluster: captureProcesses(run.world, id)[0]?.cluster ?? 'upstream',
    range: changefeedRange(id, run) ?? ALL_KEYS,
    takesRawKeys: sink.ok && (sink.value.kind === 'blackhole' || takesRawKeys(sink.value)),
  };
}

function trendOf(growth: number, added: number): SinkBacklogRow['trend'] {
  if (Math.abs(growth) < Math.max(TREND_MIN.changes, TREND_MIN.share * added)) return 'level';
  return growth > 0 ? 'losing' : 'gaining';
}
