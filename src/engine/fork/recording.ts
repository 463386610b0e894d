import { isSlowMessage } from '../../model/fork.ts';
import type { SentMessage } from '../../model/fork.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Delivery } from '../../sim/item.ts';
import type { RaftBatch } from '../../systems/tikv/msg.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import type { RunWithRuleSwitch } from './trial.ts';

/** A queue item that the simulator has handled, with its cause. */
export interface HandledQueueItem {
  readonly cause: number;
  readonly at: SimTime;
  readonly by: ProcessId;
  readonly isTimer: boolean;
  /** The thread (lane) or disk that did this work; '' for other items. */
  readonly lane: string;
  readonly message: Omit<SentMessage, 'to' | 'at'> | null;
}

/** A simulation step in which a process checked whether the rule is on. */
export interface RuleFlagRead {
  readonly step: number;
  readonly at: SimTime;
  readonly by: ProcessId;
  /** The queue item or command that was being handled when the rule was checked, as in `TraceRecord.item`. */
  readonly item: number;
  /** The number of trace records before the simulation step in which the rule was checked. */
  readonly n: number;
}

/** A change of a leader lease: from `at` on, the store would serve local reads of the Region up to `until`. */
export interface LeaseChange {
  readonly at: SimTime;
  readonly by: ProcessId;
  readonly item: number;
  readonly region: RegionId;
  readonly until: SimTime;
}

/** When a recording has more records or items than this, it drops the older half. */
const KEPT_MAX = 400_000;

/** Records a rerun's trace, its queue items, and each time that a server checks the switched protocol rule, from now until a given time. */
export class RuleTrialRecording {
  readonly records: TraceRecord[] = [];
  items = new Map<number, HandledQueueItem>();
  readonly consultations: RuleFlagRead[] = [];

  readonly leases: LeaseChange[] = [];
  private readonly leased = new Map<ProcessId, ReadonlyMap<RegionId, SimTime>>();

  /** The trace has no record of a leader lease, so with `probesLeases` each store is asked for its leases after each of its queue items. */
  constructor(trial: RunWithRuleSwitch, until: SimTime, probesLeases = false) {
    const { run } = trial;
    const { world } = run;
    let [next, handled, n] = [world.nextItem(), world.handled, world.traceLength];
    const onRecord = (record: TraceRecord) => {
      if (record.at <= until) this.records.push(record);
    };
    const onStep = () => {
      const [step, wasConsulted] = [trial.steps - 1, trial.wasConsulted];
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
        // Attribute the rule check to the process of the next queue item: a command, such as a restart, has no process of its own, and that
        // is the one it acts on.
        this.consultations.push({ step, at, by: world.nextItem()?.to ?? '', item, n });
      }
      [next, handled, n] = [world.nextItem(), world.handled, world.traceLength];
      if (this.records.length > KEPT_MAX) this.records.splice(0, KEPT_MAX / 2);
      if (this.items.size > KEPT_MAX) this.items = new Map([...this.items].slice(KEPT_MAX / 2));
    };
    run.observe({ onRecord, onStep });
  }

  private noteLeases(
    place: Pick<LeaseChange, 'at' | 'by' | 'item'>,
    now: ReadonlyMap<RegionId, SimTime>,
  ): void {
    const previousLeases = this.leased.get(place.by);
    for (const region of new Set([...(previousLeases?.keys() ?? []), ...now.keys()])) {
      const leaseEndsAt = now.get(region) ?? 0;
      if (leaseEndsAt !== previousLeases?.get(region))
        this.leases.push({ ...place, region, until: leaseEndsAt });
    }
    this.leased.set(place.by, now);
  }
}

function sentOf({ message, from, sentAt }: Delivery, at: SimTime): HandledQueueItem['message'] {
  const sent = { kind: message.kind, from, sentAt };
  if (message.kind !== 'raft.batch' || !isSlowMessage({ sentAt, at })) return sent;
  return {
    ...sent,
    batch: (message as RaftBatch).items.map((item) => [item.region, item.message.type] as const),
  };
}
