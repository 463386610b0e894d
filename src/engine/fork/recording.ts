import { isSlow } from '../../model/fork.ts';
import type { SentMessage } from '../../model/fork.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Delivery } from '../../sim/item.ts';
import type { RaftBatch } from '../../systems/tikv/msg.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import type { Trial } from './trial.ts';

/** A queue item that was handled. */
export interface Handled {
  readonly cause: number;
  readonly at: SimTime;
  readonly by: ProcessId;
  readonly isTimer: boolean;
  /** The lane or disk whose work it was; otherwise empty. */
  readonly lane: string;
  readonly message: Omit<SentMessage, 'to' | 'at'> | null;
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

/** From `at` on, a store would answer reads of a Region alone up to `until`. */
export interface LeaseChange {
  readonly at: SimTime;
  readonly by: ProcessId;
  readonly item: number;
  readonly region: RegionId;
  readonly until: SimTime;
}

/** Of a run that is longer than this, the older half of the records and items is dropped. */
const KEPT_MAX = 400_000;

/** What a trial does from now until a moment. */
export class Recording {
  readonly records: TraceRecord[] = [];
  items = new Map<number, Handled>();
  readonly consultations: Consultation[] = [];

  readonly leases: LeaseChange[] = [];
  private readonly leased = new Map<ProcessId, ReadonlyMap<RegionId, SimTime>>();

  /** The trace has no record of a lease. With `probesLeases`, each store is asked after each of its items. */
  constructor(trial: Trial, until: SimTime, probesLeases = false) {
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
        const message = next.type === 'deliver' ? sentOf(next, at) : null;
        const lane = next.type === 'lane' || next.type === 'disk' ? `${next.type}/${next.name}` : '';
        this.items.set(next.seq, {
          cause: next.cause,
          at,
          by: next.to,
          isTimer: next.type === 'timer',
          lane,
          message,
        });
        const process = world.process(next.to);
        if (probesLeases && isStore(process) && process.health === 'up')
          this.noteLeases({ at, by: next.to, item: next.seq }, storeActor(process).leases(at));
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

  private noteLeases(
    place: Pick<LeaseChange, 'at' | 'by' | 'item'>,
    now: ReadonlyMap<RegionId, SimTime>,
  ): void {
    const before = this.leased.get(place.by);
    for (const region of new Set([...(before?.keys() ?? []), ...now.keys()])) {
      const until = now.get(region) ?? 0;
      if (until !== before?.get(region)) this.leases.push({ ...place, region, until });
    }
    this.leased.set(place.by, now);
  }
}

function sentOf({ message, from, sentAt }: Delivery, at: SimTime): Handled['message'] {
  const sent = { kind: message.kind, from, sentAt };
  if (message.kind !== 'raft.batch' || !isSlow({ sentAt, at })) return sent;
  return {
    ...sent,
    batch: (message as RaftBatch).items.map((item) => [item.region, item.message.type] as const),
  };
}
