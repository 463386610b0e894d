import type { WriteAttempt } from '../../model/experiment.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { Run } from '../run/run.ts';

type Steps = { -readonly [K in keyof WriteAttempt]: WriteAttempt[K] };

export type ProposedEntry = Pick<EventOf<'raw.proposed'>, 'region' | 'index' | 'term'>;

/** True if a commit event covers `entry`. The terms must match, because an entry of another term may have replaced it in the log. */
export function commitsEntry(
  { region, term, index }: EventOf<'raft.committed'>,
  entry: ProposedEntry,
): boolean {
  return region === entry.region && term === entry.term && index >= entry.index;
}

/** Finds in the trace when a timestamped write was committed, answered, resolved, copied downstream and checkpointed. */
export class WriteStepTracker {
  readonly found: Steps;
  private readonly request: number;
  private entry: ProposedEntry | null = null;

  constructor(
    { request, region, store, ts }: EventOf<'raw.stamped'>,
    stampedAt: SimTime,
    private readonly key: string,
    private readonly changefeed: ChangefeedId | undefined,
  ) {
    this.request = request;
    this.found = {
      region,
      store,
      ts,
      stampedAt,
      committedAt: null,
      answeredAt: null,
      resolvedAt: null,
      copiedAt: null,
      checkpointedAt: null,
    };
  }

  note({ at, event }: TraceRecord): void {
    if (this.found.committedAt !== null) this.noteDelivery(at, event);
    const { found, entry, request } = this;
    if (event.kind === 'raw.proposed' && event.request === request && event.store === found.store)
      this.entry = event;
    if (event.kind === 'raft.committed' && entry !== null && commitsEntry(event, entry))
      found.committedAt ??= at;
    if (event.kind === 'client.acked' && event.request === request) {
      found.committedAt ??= at;
      found.answeredAt = at;
    }
  }

  private noteDelivery(at: SimTime, event: TraceEvent): void {
    const { found } = this;
    if (event.kind === 'cdc.resolved' && event.regions.includes(found.region) && event.ts >= found.ts)
      found.resolvedAt ??= at;
    if (!('changefeed' in event) || event.changefeed !== this.changefeed) return;
    if (event.kind === 'sink.wrote' && event.ts === found.ts && event.key === this.key) {
      // Fall back to this time for the write's resolved ts: after a merge, another Region has resolved it, so no earlier event matched.
      found.resolvedAt ??= at;
      found.copiedAt ??= at;
    }
    if (event.kind === 'changefeed.checkpoint' && event.checkpoint >= found.ts) found.checkpointedAt ??= at;
  }
}

/** The run's first changefeed, which the cluster diagram shows by default. */
export function firstChangefeedOf({ schedule }: Run): ChangefeedId | undefined {
  return [...schedule.askedAt.keys()][0];
}
