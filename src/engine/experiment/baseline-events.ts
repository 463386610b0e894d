import type { TraceEvent, TraceRecord } from '../../model/trace.ts';

/**
 * The elections and other recovery events in the baseline run, which omits the commands under test. An event that also happens there was
 * not caused by those commands.
 */
export class BaselineRunEvents {
  private readonly moments = new Map<string, number[]>();

  /** Events of two runs count as the same within `electionUs`: the runs diverge after any action, and an election's timeout is that random. */
  constructor(private readonly electionUs: number) {}

  note({ at, event }: TraceRecord): void {
    const key = keyOf(event);
    if (key !== null) this.moments.set(key, [...(this.moments.get(key) ?? []), at]);
  }

  has({ at, event }: TraceRecord): boolean {
    return (
      this.moments.get(keyOf(event) ?? '')?.some((other) => Math.abs(other - at) <= this.electionUs) === true
    );
  }
}

/**
 * Returns the key by which a recovery event is matched between runs; null for other events. The winner of a Raft or PD election is random,
 * so the winner is not part of the key.
 */
function keyOf(event: TraceEvent): string | null {
  const key = (...parts: readonly (string | number | null)[]) => [event.kind, ...parts].join();
  switch (event.kind) {
    case 'raft.role-changed':
      return event.role === 'leader' ? key(event.region) : null;
    case 'raft.agent-changed':
      return key(event.region, event.to, event.agent);
    case 'pd.elected':
      return key(event.cluster);
    case 'etcd.lease-expired':
      return key(event.owner);
    case 'capture.gone':
    case 'owner.elected':
      return key(event.capture);
    case 'span.state-changed':
      return key(event.changefeed, event.span, event.to, event.primary, event.secondary);
    case 'stream.restarting':
      return key(event.stream, event.cause, ...event.views);
    default:
      return null;
  }
}
