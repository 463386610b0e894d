import type { UserWriteProgress } from '../../model/experiment.ts';
import { US_PER_S, type SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Run } from '../run/run.ts';
import { FIRST_CLIENT_ID } from '../servers/clients.ts';
import { firstChangefeedOf, WriteStepTracker } from './write-steps.ts';

/** The longest that a write is followed, since it may wait for a restart that never comes. */
const FOLLOW_LIMIT_US = 120 * US_PER_S;

/** Follows the write of a `put` or `delete` command through all its attempts, in the trace records passed to `note`. */
export class UserWriteTracker {
  private request: number | null = null;
  private readonly attempts: WriteStepTracker[] = [];
  private failedAt: SimTime | null = null;
  protected endedAt: SimTime | null = null;

  /** `run` must be at a time before the command. */
  constructor(
    protected readonly run: Run,
    protected readonly write: UserWriteProgress['write'],
  ) {}

  get followed(): UserWriteProgress {
    const { write, failedAt, endedAt } = this;
    return {
      write,
      attempts: this.attempts.map(({ found }) => ({ ...found })),
      failedAt,
      endedAt,
      reached: this.run.world.now,
    };
  }

  note(record: TraceRecord): void {
    if (record.at < this.write.at || this.endedAt !== null) return;
    this.noteRequest(record);
    const attempt = this.attempts.at(-1);
    attempt?.note(record);
    const { answeredAt = null, checkpointedAt = null } = attempt?.found ?? {};
    const isDone = answeredAt !== null && (checkpointedAt !== null || this.run.schedule.askedAt.size === 0);
    if (isDone || this.failedAt !== null) this.endedAt = record.at;
  }

  private noteRequest({ at, event }: TraceRecord): void {
    const { op, key } = this.write;
    if (
      event.kind === 'client.invoked' &&
      event.client === FIRST_CLIENT_ID &&
      event.op === op &&
      event.key === key
    )
      this.request ??= event.request;
    if (!('request' in event) || event.request !== this.request) return;
    if (event.kind === 'raw.stamped')
      this.attempts.push(new WriteStepTracker(event, at, key, firstChangefeedOf(this.run)));
    if (event.kind === 'client.failed' || event.kind === 'client.unknown') this.failedAt = at;
  }
}

/** Runs a copy ahead to follow the write of a `put` or `delete` command. */
export class UserWriteLookahead extends UserWriteTracker {
  constructor(run: Run, write: UserWriteProgress['write']) {
    super(run, write);
    run.observe({ onRecord: (record) => this.note(record) });
  }

  /**
   * Handles at most `itemsMax` queue items towards `until`. Returns true once the copy of the run has reached that time, or the write has
   * ended.
   */
  advance(until: SimTime, itemsMax: number): boolean {
    const { run } = this;
    if (this.endedAt !== null || run.world.now >= until) return true;
    const end = this.write.at + FOLLOW_LIMIT_US;
    const hasReachedTarget = run.advance(Math.min(until, end), itemsMax) < itemsMax;
    if (run.state !== 'running' || run.world.now >= end) this.endedAt ??= run.world.now;
    return hasReachedTarget;
  }
}
