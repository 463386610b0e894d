import type { RunCondition } from '../../model/condition.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Run } from '../run/run.ts';
import { concernsRegion, involvesProcess, eventHasText } from './trace-store.ts';
import type { DescribeEvent } from './trace-store.ts';
import type { ChangefeedLagSample } from '../run/monitors.ts';

/** Detects the record or sample at which the condition of `runUntil` becomes true. */
export class ConditionWatcher {
  /** A description of what made the condition true; null until then. */
  met: string | null = null;
  private readonly condition: RunCondition;
  private readonly words: string;
  private readonly describe: DescribeEvent;

  private readonly run: Run;
  /** How many of the story's captions had appeared when the run began waiting for this stop condition. */
  private readonly captionsShown: number;

  /** `run` must process each record before `onRecord` gets it. */
  constructor(condition: RunCondition, run: Run, describe: DescribeEvent) {
    this.describe = describe;
    this.condition = condition;
    this.run = run;
    this.captionsShown = this.captions().length;
    this.words = condition.on === 'log' ? condition.words.trim().toLowerCase() : '';
  }

  /** Returns true if this record makes the condition true. */
  onRecord(record: TraceRecord): boolean {
    if (this.met !== null || !this.matches(record)) return false;
    this.met =
      this.condition.on === 'caption'
        ? (this.captions().at(-1)?.beat.caption ?? '')
        : this.describe(record.event);
    return true;
  }

  /** Returns true if this sample makes the condition true. */
  onSample(lags: ChangefeedLagSample, at: number): boolean {
    const { condition } = this;
    if (this.met !== null || condition.on !== 'lag' || condition.of === 'write') return false;
    const lagUs = condition.of === 'checkpoint' ? lags.checkpointUs : lags.resolvedUs;
    if (lagUs <= condition.aboveMs * US_PER_MS) return false;
    this.met = `${condition.of} lag ${Math.round(lagUs / US_PER_MS)} ms at ${formatTimeToMs(at)}`;
    return true;
  }

  private captions() {
    return this.run.watch.beats.happened(this.run.scenario.beats);
  }

  private matches(record: TraceRecord): boolean {
    const { condition } = this;
    const { event } = record;
    switch (condition.on) {
      case 'leader':
        return (
          event.kind === 'raft.role-changed' &&
          event.role === 'leader' &&
          (condition.region === null || event.region === condition.region)
        );
      case 'violation':
        return event.kind === 'check.violated';
      case 'caption':
        return this.captions().length > this.captionsShown;
      case 'lag':
        return (
          condition.of === 'write' &&
          event.kind === 'client.acked' &&
          event.op !== 'get' &&
          event.latencyUs > condition.aboveMs * US_PER_MS
        );
      case 'log':
        return eventHasText(event, this.words, this.describe);
      case 'thing':
        return (
          (condition.region !== null && concernsRegion(event, condition.region)) ||
          (condition.process !== null && involvesProcess(record, condition.process))
        );
    }
  }
}
