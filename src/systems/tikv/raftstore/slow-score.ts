/**
 * The number of Raft ticks between updates of the score. Disk latency is sampled at each tick; TiKV samples ten times a second, for 3 s.
 */
const ROUND_TICKS = 3;
/** The share of slow disk samples since the last update at which the score doubles. A smaller share raises the score proportionally. */
const SLOW_SHARE_LIMIT = 0.1;
/** The number of ticks without a slow write in which the score falls from 100 to 1 (5 min). */
const RECOVERY_TICKS = 300;

/**
 * A store's rating of its own disk's slowness, from 1 to 100 (tikv: components/health_controller/src/slow_score.rs). The score doubles
 * while writes are slow, and falls slowly afterwards. Store heartbeats report it to PD.
 */
export class SlowScore {
  private value = 1;
  private ticks = 0;
  private slow = 0;
  private total = 0;
  /** The start time of the write in progress (monotonic µs), or null if there is none. */
  private sinceUs: number | null = null;
  private slowestUs = 0;

  get now(): number {
    return Math.floor(this.value);
  }

  onWrite(nowUs: number): void {
    this.sinceUs = nowUs;
  }

  onWritten(nowUs: number): void {
    if (this.sinceUs !== null) this.slowestUs = Math.max(this.slowestUs, nowUs - this.sinceUs);
    this.sinceUs = null;
  }

  /**
   * Samples the disk's latency: a write of `limitUs` or longer counts as slow. Every `ROUND_TICKS` ticks it also updates the score, and
   * then returns true if the score is at its maximum.
   */
  tick(nowUs: number, limitUs: number): boolean {
    const waitedUs = this.sinceUs === null ? 0 : nowUs - this.sinceUs;
    this.total++;
    if (Math.max(waitedUs, this.slowestUs) >= limitUs) this.slow++;
    this.slowestUs = 0;
    if (++this.ticks < ROUND_TICKS) return false;
    const share = Math.min(SLOW_SHARE_LIMIT, this.slow / this.total) / SLOW_SHARE_LIMIT;
    this.value =
      this.slow === 0
        ? Math.max(1, this.value - (100 * this.ticks) / RECOVERY_TICKS)
        : Math.min(100, this.value * (1 + share));
    this.ticks = 0;
    this.slow = 0;
    this.total = 0;
    return this.value === 100;
  }

  clone(): SlowScore {
    const copy = new SlowScore();
    copy.value = this.value;
    copy.ticks = this.ticks;
    copy.slow = this.slow;
    copy.total = this.total;
    copy.sinceUs = this.sinceUs;
    copy.slowestUs = this.slowestUs;
    return copy;
  }
}
