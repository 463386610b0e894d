import type { EventOf, TraceEvent, TraceKind, TraceRecord } from '../../../src/model/trace.ts';
import type { ExerciseFeedback } from '../../../src/scenario/library/lessons/answer.ts';

/** A run's plain trace up to `now`. */
export class Trace {
  now = 0;
  private readonly byKind = new Map<TraceKind, (TraceEvent & { at: number; seq: number })[]>();
  private length = 0;

  add({ at, event }: TraceRecord): void {
    const events = this.byKind.get(event.kind) ?? [];
    events.push({ ...event, at, seq: this.length++ });
    this.byKind.set(event.kind, events);
  }

  all<Kind extends TraceKind>(...kinds: Kind[]) {
    const events = kinds.flatMap((kind) => this.byKind.get(kind) ?? []).sort((a, b) => a.seq - b.seq);
    return events as (EventOf<Kind> & { at: number; seq: number })[];
  }

  /** Whether a process runs now, or ran just after the record `seq`. */
  isUp(process: string, seq = Infinity): boolean {
    const last = this.all('process.started', 'process.crashed').findLast(
      (each) => each.process === process && each.seq <= seq,
    );
    return last?.kind !== 'process.crashed';
  }

  /** The running store that leads a Region in the newest term. */
  leaderOf(region: number): number | undefined {
    const roles = this.all('raft.role-changed').filter((each) => each.region === region);
    const crashes = this.all('process.crashed');
    return [...new Map(roles.map((each) => [each.store, each])).values()]
      .filter(
        ({ role, store, seq }) =>
          role === 'leader' && !crashes.some((each) => each.process === `store-${store}` && each.seq > seq),
      )
      .sort((a, b) => b.term - a.term)[0]?.store;
  }
}

export interface Oracle {
  /** Presses that reach the rarer answers, each with the seconds until the next: `'Merge 1, Write 0.5'`. Random ones are played besides. */
  readonly plays: readonly string[];
  /** For each kind of answer, everything that its sentence claims. It uses no frame, and no code of the lesson. */
  claims(
    trace: Trace,
    figures: NonNullable<ExerciseFeedback['figures']>,
  ): Readonly<Record<string, readonly boolean[]>>;
}
