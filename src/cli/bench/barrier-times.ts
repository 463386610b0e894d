import type { TraceRecord } from '../../model/trace.ts';

/** The mean duration of each stage of a view's checkpoints, in µs. */
export interface BarrierStageTimes {
  /**
   * The time from injecting the barrier that ends an epoch until the last streaming actor has passed it. The fields below are the further
   * times until the epoch is collected, durable and visible.
   */
  readonly pathUs: number;
  readonly uploadUs: number;
  readonly commitUs: number;
  readonly notifyUs: number;
}

/** Times each checkpoint of one materialized view, from its barrier until the front end sees it. */
export class BarrierTimes {
  private readonly injected = new Map<number, number>();
  private readonly passed = new Map<string, number>();
  private readonly collected = new Map<number, readonly [passedAt: number, at: number]>();
  private committed: { readonly epoch: number; readonly at: number } | null = null;
  private readonly done: (BarrierStageTimes & { readonly barrierAt: number; readonly visibleAt: number })[] =
    [];

  constructor(
    private readonly stream: string,
    private readonly view: string,
  ) {}

  observe({ at, event }: TraceRecord): void {
    if (!('stream' in event) || event.stream !== this.stream) return;
    if (event.kind === 'stream.injected' && !this.injected.has(event.epoch))
      this.injected.set(event.epoch, at);
    if (event.kind === 'stream.passed') this.passed.set(`${event.view}@${event.epoch}`, at);
    if (event.kind === 'stream.collected' && event.views.includes(this.view))
      this.collected.set(event.epoch, [
        Math.max(...event.views.map((view) => this.passed.get(`${view}@${event.epoch}`) ?? 0)),
        at,
      ]);
    if (event.kind === 'stream.committed' && event.view === this.view)
      this.committed = { epoch: event.epoch, at };
    if (event.kind !== 'stream.visible' || this.committed === null) return;
    const { epoch, at: durableAt } = this.committed;
    const barrierAt = this.injected.get(epoch) ?? 0;
    const [passedAt, collectedAt] = this.collected.get(epoch) ?? [0, 0];
    this.done.push({
      barrierAt,
      visibleAt: at,
      pathUs: passedAt - barrierAt,
      uploadUs: collectedAt - passedAt,
      commitUs: durableAt - collectedAt,
      notifyUs: at - durableAt,
    });
    this.committed = null;
  }

  get terms(): BarrierStageTimes {
    const mean = (term: keyof BarrierStageTimes) =>
      this.done.reduce((sum, each) => sum + each[term], 0) / this.done.length;
    return {
      pathUs: mean('pathUs'),
      uploadUs: mean('uploadUs'),
      commitUs: mean('commitUs'),
      notifyUs: mean('notifyUs'),
    };
  }

  /** The mean age of the data that a query sees: the time since its epoch's barrier, averaged over time from the first commit to the last. */
  get meanAgeUs(): number {
    let area = 0;
    let span = 0;
    for (const [i, { barrierAt, visibleAt }] of this.done.entries()) {
      const intervalUs = (this.done[i + 1]?.visibleAt ?? visibleAt) - visibleAt;
      area += intervalUs * (visibleAt - barrierAt + intervalUs / 2);
      span += intervalUs;
    }
    return area / span;
  }
}
