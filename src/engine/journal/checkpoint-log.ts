import type { ChangefeedId } from '../../model/ids.ts';
import type { Checkpoint, LagCurve, LagPoint } from '../../model/journal.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';

/** A checkpoint that was published, or null for the end of the changefeed. */
interface Entry {
  readonly n: TraceRecord['n'];
  readonly at: SimTime;
  readonly checkpoint: Checkpoint | null;
}

/** Every step of every changefeed's checkpoint, folded from the trace. An hour has 18,000 of them. */
export class CheckpointLog {
  private readonly changefeeds = new Map<ChangefeedId, Entry[]>();

  note({ n, at, event }: TraceRecord): void {
    if (event.kind === 'changefeed.checkpoint') {
      this.onCheckpoint(event, n, at);
    } else if (event.kind === 'changefeed.state-changed') {
      if (event.state === 'removed' || event.state === 'finished')
        this.changefeeds.get(event.changefeed)?.push({ n, at, checkpoint: null });
    } else if (event.kind === 'command.applied' && event.action === 'disaster') {
      // Nothing is left to lag behind. What the disaster cost is the recovery's figure.
      for (const entries of this.changefeeds.values()) entries.push({ n, at, checkpoint: null });
    } else if (event.kind === 'recovery.reversed') {
      for (const [id, entries] of this.changefeeds)
        if (id !== event.changefeed) entries.push({ n, at, checkpoint: null });
    }
  }

  /** Forgets everything from record `length` on. */
  truncate(length: number): void {
    for (const entries of this.changefeeds.values())
      while ((entries.at(-1)?.n ?? -1) >= length) entries.pop();
  }

  /** A log of its own that starts with the last few checkpoints before record `length`. */
  branch(length: number): CheckpointLog {
    const log = new CheckpointLog();
    for (const [id, entries] of this.changefeeds)
      log.changefeeds.set(id, entries.filter(({ n }) => n < length).slice(-3));
    return log;
  }

  /** Each curve also has the last point before `from`, so that it enters a chart from the side. */
  between(from: SimTime, to: SimTime): LagCurve[] {
    const curves: LagCurve[] = [];
    for (const [changefeed, entries] of this.changefeeds) {
      const end = entries.findLastIndex(({ at }) => at <= to);
      if (end < 0) continue;
      const points: LagPoint[] = [];
      for (let i = end; i >= 0 && (points.at(-1)?.at ?? Infinity) >= from; i--) {
        const { at, checkpoint } = entries[i] as Entry;
        const before = entries[i - 1]?.checkpoint ?? null;
        if (before !== null) points.push({ at, us: before.ageUs + at - before.at });
        else if (checkpoint !== null) points.push({ at, us: checkpoint.ageUs });
      }
      curves.push({ changefeed, points: points.reverse(), checkpoint: entries[end]?.checkpoint ?? null });
    }
    return curves;
  }

  private onCheckpoint(event: EventOf<'changefeed.checkpoint'>, n: Entry['n'], at: SimTime): void {
    const entries = this.changefeeds.get(event.changefeed) ?? [];
    const last = entries.at(-1)?.checkpoint ?? null;
    if (event.checkpoint === TS_ZERO || event.checkpoint === last?.ts) return;
    const ageUs = Math.max(0, physicalMs(event.pdNow) - physicalMs(event.checkpoint)) * US_PER_MS;
    // The shorter of the last two gaps, because a stall says nothing about the usual rhythm.
    const earlier = entries.at(-2)?.at ?? -Infinity;
    const periodUs = last === null ? 0 : Math.min(at - last.at, last.at - earlier);
    entries.push({ n, at, checkpoint: { at, ts: event.checkpoint, ageUs, periodUs } });
    this.changefeeds.set(event.changefeed, entries);
  }
}
