/** Disk writes judged at each tick of raft; after so many ticks the score is new. TiKV looks ten times a second, for 3 s. */
const ROUND_TICKS = 3;
/** Of the writes of a round, this part may be slow before the score doubles. */
const TOLERATED = 0.1;
/** Without a slow write a score of 100 takes so many ticks to fall to 1: 5 min. */
const RECOVERY_TICKS = 300;

/**
 * How slow a store finds its own disk, 1 to 100 (tikv: components/health_controller/src/slow_score.rs): it doubles while writes are
 * slow and falls slowly afterwards. PD hears of it in heartbeats.
 */
export class SlowScore {
  private value = 1;
  private ticks = 0;
  private slow = 0;
  private total = 0;
  /** A write is under way since then (monotonic µs); null: none is. */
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

  /** Writes that take `limitUs` are slow. True when a round has ended with the worst score. */
  tick(nowUs: number, limitUs: number): boolean {
    const waitedUs = this.sinceUs === null ? 0 : nowUs - this.sinceUs;
    this.total++;
    if (Math.max(waitedUs, this.slowestUs) >= limitUs) this.slow++;
    this.slowestUs = 0;
    if (++this.ticks < ROUND_TICKS) return false;
    const share = Math.min(TOLERATED, this.slow / this.total) / TOLERATED;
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
