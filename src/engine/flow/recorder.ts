import type { MessageFlowArrow } from '../../model/flow.ts';
import type { MessageFamily, Frame } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Delivery } from '../../sim/item.ts';
import { isLossForecast } from '../../sim/delivery-forecast.ts';
import type { DeliveryForecast } from '../../sim/delivery-forecast.ts';
import { frameOf } from '../frames/frame.ts';
import { handleNextQueueItem } from '../frames/spacetime.ts';
import type { Run } from '../run/run.ts';
import { messageFamilyOf } from '../servers/in-flight-messages.ts';

/** The most queue items recorded for a message diagram. This bounds the memory, and the time needed to choose the messages to draw. */
const ITEMS_MAX = 100_000;

/** A queue item that was handled at the time `at`, or a message that is still in flight. */
export interface RecordedQueueItem {
  readonly seq: number;
  readonly cause: number;
  readonly at: SimTime;
  readonly process: ProcessId;
  /** The timer's kind; null if the item is not a timer. */
  readonly timer: string | null;
  readonly sent: {
    readonly delivery: Pick<Delivery, 'from' | 'to' | 'sentAt' | 'dueAt' | 'message'>;
    readonly family: MessageFamily;
    readonly outcome: MessageFlowArrow['outcome'];
  } | null;
}

export interface MessageFlowRecording {
  /** The cluster just before the command. */
  readonly before: Frame;
  /** All processes, including those started after the command. */
  readonly processes: Frame['processes'];
  readonly items: readonly RecordedQueueItem[];
  readonly records: readonly TraceRecord[];
}

/** Replays a copy of the run from just before a command, and keeps every item with its payload. */
export class MessageFlowRecorder {
  private readonly before: Frame;
  private readonly items: RecordedQueueItem[] = [];
  private readonly records: TraceRecord[] = [];
  private hasEnded = false;

  constructor(private readonly run: Run) {
    this.before = frameOf(run);
    run.observe({ onRecord: (record) => void this.records.push(record) });
  }

  get isFull(): boolean {
    return this.items.length >= ITEMS_MAX;
  }

  /** Handles at most `itemsMax` items. Returns true once the recording has reached `until`, or can go no further. */
  advance(until: SimTime, itemsMax: number): boolean {
    const { run } = this;
    for (let i = 0; i < itemsMax; i++) {
      if (this.hasEnded || this.isFull || run.nextAt > until) return true;
      this.hasEnded = !handleNextQueueItem(run, (item, forecast) => {
        const { seq, cause, to: process } = item;
        if (item.type === 'deliver') this.items.push(this.messageOf(item, forecast, run.world.now));
        else {
          const timer = item.type === 'timer' ? (item.timer?.kind ?? '') : null;
          this.items.push({ seq, cause, at: run.world.now, process, timer, sent: null });
        }
      });
    }
    return false;
  }

  get recording(): MessageFlowRecording {
    const { world } = this.run;
    const onTheirWay = [
      ...world.backlogs().map((waiting) => this.messageOf(waiting, 'waits', Infinity)),
      ...world
        .flights()
        .map((delivery) => this.messageOf(delivery, world.forecast(delivery), delivery.dueAt)),
    ];
    const { processes } = frameOf(this.run);
    return { before: this.before, processes, items: [...this.items, ...onTheirWay], records: this.records };
  }

  private messageOf(delivery: Delivery, forecast: DeliveryForecast, at: SimTime): RecordedQueueItem {
    const { seq, cause, to: process } = delivery;
    const outcomeIfNotLost = forecast === 'waits' ? 'waits' : 'arrives';
    const family = messageFamilyOf(delivery, this.run.world);
    return {
      seq,
      cause,
      at,
      process,
      timer: null,
      sent: { delivery, family, outcome: isLossForecast(forecast) ? 'lost' : outcomeIfNotLost },
    };
  }
}
