import { assert } from '../../base/assert.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { Keyframes } from './keyframes.ts';
import type { ReplayCheck } from './replay-check.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Run, RunChecker } from '../run/run.ts';

/** The number of keyframes between two self-tests. A self-test replays one of their intervals. */
const SELF_TEST_INTERVAL = 64;

/**
 * Tests seeking while the run advances: now and then it restores the second newest keyframe and replays from there, as a seek would. A
 * state that cannot be restored is thus found when it arises, not when a user seeks. It also warms up the seek code: without it, the first
 * seeks take up to five times as long.
 *
 *     keyframes   ▪────▪────▪────▪────▪ the run
 *     self-test                 ▪───▶▪ the same?
 */
export class ReplaySelfTest {
  private run: Run | null = null;
  private keyframeCount = 0;

  /** `every` is the number of keyframes between two self-tests. */
  constructor(private readonly every = SELF_TEST_INTERVAL) {}

  /**
   * Call after a state snapshot (keyframe) of the run `now` was saved. Every `every`th call tests that a replay from the previous keyframe
   * gives the same trace.
   */
  onKept(now: Run, keyframes: Keyframes, replayCheck: ReplayCheck, memory: RunChecker): void {
    if (++this.keyframeCount % this.every !== 0 || keyframes.count < 2) return;
    const run = keyframes.beforeNewest(this.run, now.scenario);
    this.run = run;
    run.scenario = now.scenario;
    run.checker = memory;
    const onRecord = (record: TraceRecord) => {
      const isNewRecord = replayCheck.note(record, run.world.fingerprint.short);
      assert(
        !isNewRecord,
        `a replay went on to record ${record.n} at ${formatTimeToMs(record.at)}, which nothing has recorded`,
      );
    };
    const stopObserving = run.observe({ onRecord });
    run.advance(now.world.now, now.world.handled - run.world.handled);
    stopObserving();
    keyframes.forgetRead();
    // Compare fingerprints only if both traces are equally long: a sample or command at the final moment is not a queue item, and may have
    // happened in only one of the runs.
    if (run.world.traceLength === now.world.traceLength)
      assert(
        run.world.fingerprint.hex() === now.world.fingerprint.hex(),
        `a replay to ${formatTimeToMs(now.world.now)} differs from the recorded run`,
      );
  }
}
