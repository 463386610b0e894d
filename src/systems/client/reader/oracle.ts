import type { ReadPolicy } from '../../../model/reads.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { composeTs, maxTs, physicalMs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { GetReadStateResponse } from '../../pd/msg.ts';

/**
 * A read-only client may trust its cached GC safe point for as long as PD withholds a new one from the stores (`gcNoticeUs`). To allow for
 * clock drift, it stops 1/100 of that period early: after 99 s of 100.
 */
const NOTICE_MARGIN = 100;

/** A read-only client's cache of PD's state, from which it computes and validates stale-read timestamps without asking PD. */
export class Oracle {
  /** The newest timestamp that this client has received from PD. */
  lastTso = TS_ZERO;
  /** The monotonic time at which `lastTso` arrived. */
  private lastTsoUs = 0;
  private lowestSafeTs = TS_ZERO;
  gcSafePoint = TS_ZERO;
  /** The send time of the newest request for the GC safe point and lowest safe ts that PD has answered, or null before the first answer. */
  private askedUs: number | null = null;

  get hasReadState(): boolean {
    return this.askedUs !== null;
  }

  onTso(ts: Ts, nowUs: number): void {
    if (ts <= this.lastTso) return;
    this.lastTso = ts;
    this.lastTsoUs = nowUs;
  }

  onState({ askedUs, lowestSafeTs, gcSafePoint }: GetReadStateResponse): void {
    this.askedUs = Math.max(this.askedUs ?? 0, askedUs);
    this.lowestSafeTs = maxTs(this.lowestSafeTs, lowestSafeTs);
    this.gcSafePoint = maxTs(this.gcSafePoint, gcSafePoint);
  }

  /** Returns the ts of a stale read, never from before the run began (client-go: oracle/oracles/pd.go, getStaleTimestampWithLastTS). */
  staleTs({ stalenessUs, bounded }: ReadPolicy, nowUs: number): Ts {
    const stalenessMs = Math.ceil(Math.min(stalenessUs, nowUs) / US_PER_MS);
    const oldestTs = composeTs(Math.max(1, this.pdMs(nowUs) - stalenessMs), 0);
    return bounded ? maxTs(oldestTs, this.lowestSafeTs) : oldestTs;
  }

  ageUs(ts: Ts, nowUs: number): number {
    return Math.max(0, this.pdMs(nowUs) - physicalMs(ts)) * US_PER_MS;
  }

  /** Returns the time until which the cached GC safe point counts as current, unless PD answers another poll. */
  trustedUntil(noticeUs: number): number {
    return this.askedUs === null ? -Infinity : this.askedUs + noticeUs - noticeUs / NOTICE_MARGIN;
  }

  /** Returns the reason why a read at `ts` cannot be trusted, or null if it can (client-go: tikv/kv.go, CheckVisibility). */
  checkVisibility(ts: Ts, noticeUs: number, nowUs: number): ClientFailure | null {
    if (nowUs > this.trustedUntil(noticeUs)) return ['failure.safe-point-unknown'];
    return ts < this.gcSafePoint ? ['failure.gc-too-early', this.gcSafePoint] : null;
  }

  clone(): Oracle {
    return Object.assign(new Oracle(), this);
  }

  private pdMs(nowUs: number): number {
    return physicalMs(this.lastTso) + Math.floor((nowUs - this.lastTsoUs) / US_PER_MS);
  }
}
