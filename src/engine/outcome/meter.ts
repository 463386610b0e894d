import type { Figures } from '../../model/experiment.ts';
import type { ViewName } from '../../model/streaming/spec.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { hasReaders } from '../../scenario/workloads/traits.ts';
import { bytesPerWrite } from '../analysis/bucket.ts';
import { ReadsMeter } from '../reads/index.ts';
import { crossZoneBytesOf } from '../run/rates.ts';
import type { Run } from '../run/run.ts';
import { lagsOf } from './delivery.ts';
import type { WriteEvent } from './service.ts';

/** A mean of fewer writes says more about jitter than about the run. */
const QUICK_WRITES_MIN = 6;

/** Measures a run from one moment on, with the code of its outcome. */
export class Meter {
  private readonly withoutServiceBefore: number;
  private readonly waitingBefore: number;
  private readonly ended = { count: 0, waited: 0, failed: 0, allUs: 0, quickUs: 0, slowestUs: -1 };
  private waitEndedAt: SimTime | null = null;
  private readonly worstLags = new Map<string, number>();
  private readonly reads: ReadsMeter | null;
  private readonly crossZoneBytesBefore: number;
  private impairment = 0;
  private readonly restarted: ReadonlyMap<string, Set<ViewName>>;

  constructor(private readonly run: Run) {
    this.withoutServiceBefore = run.watch.service.withoutServiceUs(run.world.now);
    this.waitingBefore = run.watch.service.waitingUs(run.world.now);
    this.reads = hasReaders(run.scenario) ? new ReadsMeter(run) : null;
    this.crossZoneBytesBefore = crossZoneBytesOf(run.world);
    this.restarted = new Map(run.scenario.cluster.streaming?.map(({ id }) => [id, new Set()]));
  }

  /** Call with each of the run's records. */
  observe({ event }: TraceRecord): void {
    if (event.kind !== 'stream.restarting') return;
    for (const view of event.views) this.restarted.get(event.stream)?.add(view);
  }

  /** Call with each of the run's write events. */
  note(event: WriteEvent): void {
    if (event.is !== 'ended') return;
    const { ended } = this;
    const { at, how, tookUs } = event;
    ended.count++;
    ended.allUs += tookUs;
    ended.slowestUs = Math.max(ended.slowestUs, tookUs);
    if (how === 'failed' || how === 'unknown') ended.failed++;
    if (tookUs <= this.run.watch.patience.waitsUs) ended.quickUs += tookUs;
    else {
      ended.waited++;
      this.waitEndedAt = at;
    }
  }

  /** The figures before anything is measured. Their lag may be the peak of earlier trouble, so it does not count as the worst. */
  baseline(): Figures {
    const figures = this.sample();
    this.worstLags.clear();
    return figures;
  }

  /** The figures up to now. The worst lag is the worst at any of these calls. */
  sample(): Figures {
    const { run, ended, worstLags } = this;
    const { now } = run.world;
    const { service, patience } = run.watch;
    const present = lagsOf(run);
    for (const [id, us] of present) worstLags.set(id, Math.max(us, worstLags.get(id) ?? 0));
    const lags = [...worstLags].map(([id, worstUs]) => ({ id, us: present.get(id) ?? 0, worstUs }));
    const ages = service.ages(now);
    const waiting = ages.filter((us) => us > patience.waitsUs).length;
    const quick = ended.count - ended.waited;
    const slowestUs = Math.max(ended.slowestUs, ages[0] ?? -1);
    const stopped = [...run.world.allProcesses()].filter(({ health }) => health !== 'up');
    this.impairment += stopped.length + run.conductor.faults.length;
    return {
      at: now,
      withoutServiceUs: service.withoutServiceUs(now) - this.withoutServiceBefore,
      latencyUs: quick < QUICK_WRITES_MIN ? null : ended.quickUs / quick,
      waitingUs: service.waitingUs(now) - this.waitingBefore,
      meanUs: ages.reduce((sum, us) => sum + us, ended.allUs) / Math.max(1, ended.count + ages.length),
      lags,
      writes: ended.count + ages.length,
      waited: ended.waited + waiting,
      waiting,
      failed: ended.failed,
      waitEndedAt: this.waitEndedAt,
      slowestUs: slowestUs < 0 ? null : slowestUs,
      crossZoneBytes: bytesPerWrite(
        { crossZoneBytes: this.crossZoneBytesBefore, writes: 0 },
        { crossZoneBytes: crossZoneBytesOf(run.world), writes: ended.count - ended.failed },
      ),
      impairment: this.impairment,
      restarts: [...this.restarted].map(([id, views]) => ({ id, views: views.size })),
      ...(this.reads && { readers: this.reads.sample() }),
    };
  }
}
