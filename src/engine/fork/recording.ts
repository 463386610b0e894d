import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Trial } from './trial.ts';

/** A queue item that was handled. */
export interface Handled {
  readonly cause: number;
  readonly at: SimTime;
  readonly by: ProcessId;
  readonly isTimer: boolean;
  /** The lane or disk whose work it was; otherwise empty. */
  readonly lane: string;
  readonly message: { readonly kind: string; readonly from: ProcessId; readonly sentAt: SimTime } | null;
}

/** A step in which a process consulted the rule. */
export interface Consultation {
  readonly step: number;
  readonly at: SimTime;
  readonly by: ProcessId;
  /** Its queue item or command, as records name it. */
  readonly item: number;
  /** The number of records before it. */
  readonly n: number;
}

/** Of a run that is longer than this, the older half of the records and items is dropped. */
const KEPT_MAX = 400_000;

/** What a trial does from now until a moment. */
export class Recording {
  readonly records: TraceRecord[] = [];
  items = new Map<number, Handled>();
  readonly consultations: Consultation[] = [];

  constructor(trial: Trial, until: SimTime) {
    const { run } = trial;
    const { world } = run;
    let [next, handled, n] = [world.nextItem(), world.handled, world.traceLength];
    run.listener = (record) => {
      if (record.at <= until) this.records.push(record);
    };
    trial.onStep = (step, wasConsulted) => {
      const at = world.now;
      if (at > until) return;
      if (next !== null && world.handled > handled) {
        const message =
          next.type === 'deliver' ? { kind: next.message.kind, from: next.from, sentAt: next.sentAt } : null;
        const lane = next.type === 'lane' || next.type === 'disk' ? `${next.type}/${next.name}` : '';
        this.items.set(next.seq, {
          cause: next.cause,
          at,
          by: next.to,
          isTimer: next.type === 'timer',
          lane,
          message,
        });
        if (wasConsulted) this.consultations.push({ step, at, by: next.to, item: next.seq, n });
      } else if (wasConsulted && world.traceLength > n) {
        const { item = 0 } = this.records.at(-1) ?? {};
        // A command, such as a restart, leaves work for the process that it acts on.
        this.consultations.push({ step, at, by: world.nextItem()?.to ?? '', item, n });
      }
      [next, handled, n] = [world.nextItem(), world.handled, world.traceLength];
      if (this.records.length > KEPT_MAX) this.records.splice(0, KEPT_MAX / 2);
      if (this.items.size > KEPT_MAX) this.items = new Map([...this.items].slice(KEPT_MAX / 2));
    };
  }
}
