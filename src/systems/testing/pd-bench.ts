import type { PdConfig } from '../../model/config.ts';
import type { Message } from '../../sim/actor.ts';
import { PdActor } from '../pd/actor.ts';
import { configWith } from './config.ts';
import { FakeContext } from './fake-context.ts';
import { PD_QUIET } from './quiet.ts';

export const PD_TIMES = {
  leaderLeaseUs: 5_000_000,
  tsoUpdateUs: 50_000,
  tsoWindowMs: 5_000,
  operatorTimeoutUs: 60_000_000,
};

/** One PD member, for which the test plays all other processes. Its writes become durable when the test flushes them. */
export class PdBench {
  ctx = new FakeContext('pd-1');
  pd: PdActor;

  /** `settings` override `PD_QUIET` and `PD_TIMES`. The clock starts at `nowUs`. */
  constructor(nowUs: number, settings: Partial<PdConfig> = {}, off: readonly string[] = []) {
    this.ctx.nowUs = nowUs;
    this.pd = new PdActor({
      process: 'pd-1',
      cluster: 'upstream',
      config: configWith({ pd: { ...PD_QUIET, ...PD_TIMES, ...settings } }),
      rules: { off },
      firstRegionId: 10,
      firstPeerId: 100,
    });
  }

  /** Makes everything written so far durable. */
  flush(): void {
    for (const work of this.ctx.takeWrites()) this.pd.written(work, this.ctx);
  }

  deliver(from: string, message: Omit<Message, 'bytes'> & Record<string, unknown>): void {
    this.pd.receive(from, { bytes: 64, ...message }, this.ctx);
  }

  /** Crashes PD. Writes that were not durable are lost. */
  crash(): void {
    const { nowUs } = this.ctx;
    this.pd = this.pd.afterCrash();
    this.ctx = new FakeContext('pd-1');
    this.ctx.nowUs = nowUs;
  }

  /** Runs PD's timers for `us`, and makes each write durable at once. */
  run(us: number): void {
    const until = this.ctx.nowUs + us;
    for (let timer = this.ctx.nextTimer(until); timer !== null; timer = this.ctx.nextTimer(until)) {
      this.pd.timer(timer, this.ctx);
      this.flush();
    }
    this.ctx.nowUs = until;
  }
}
