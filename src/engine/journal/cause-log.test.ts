import { describe, expect, test } from 'vitest';
import type { Cause } from '../../model/cause.ts';
import { US_PER_MS as MS } from '../../model/time.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { WaitCauseTrack } from './cause-log.ts';
import { HEALTHY_CHECKPOINT_STEPS, fakeWaitCause, fakeLagHistory } from './testing.ts';
import type { FakeWaitCausePeriod, CheckpointStep } from './testing.ts';

const DOWN = ['cause.down', 'a'] as const;
const SCAN = ['cause.scan', 'b', 2] as const;

const stretches = (track: WaitCauseTrack, fromMs = 0, toMs = Infinity) =>
  track.between(fromMs * MS, toMs * MS).map(({ says, from, to }) => [says[0], from / MS, to / MS]);

/** Returns the period of a cause that a single sample at 1 s records, if a new cause can have begun at 0.9 s or later. */
function holdOf(cause: Cause) {
  const track = new WaitCauseTrack('writes', '');
  track.note(cause, 900 * MS, 1_000 * MS, 900 * MS);
  return track.between(0, Infinity)[0];
}

describe('holds', () => {
  const track = () => fakeLagHistory(900, [], [100, 300, DOWN], [300, 500, SCAN], [600, 800, SCAN]).track;

  test('samples that find the same cause in a row are one hold', () => {
    expect(stretches(track())).toEqual([
      ['cause.down', 100, 300],
      ['cause.scan', 300, 500],
      ['cause.scan', 600, 800],
    ]);
    expect(track().endedAt).toBe(800 * MS);
  });

  test('causes that are found together have a hold each', () => {
    expect(stretches(fakeLagHistory(500, [], [100, 400, DOWN], [200, 500, SCAN]).track)).toEqual([
      ['cause.down', 100, 400],
      ['cause.scan', 200, 500],
    ]);
  });

  test('they are cut to the stretch that is asked for', () => {
    expect(stretches(track(), 200, 400)).toEqual([
      ['cause.down', 200, 300],
      ['cause.scan', 300, 400],
    ]);
  });

  test('going back forgets those that began later', () => {
    const shortened = track();
    shortened.truncate(300 * MS);
    expect(stretches(shortened)).toEqual([['cause.down', 100, 300]]);
  });

  test('a hold begins with its root, but neither before the earliest moment nor after its sample', () => {
    const begins = [500, 950, 1_200].map((ms) => holdOf(fakeWaitCause(ms, DOWN))?.from);
    expect(begins).toEqual([900 * MS, 950 * MS, 1_000 * MS]);
  });

  test.each<[CauseStatement, Partial<Cause>, boolean]>([
    [SCAN, {}, false],
    [SCAN, { fault: 'f' }, true],
    [['cause.changefeed-paused', 'cf'], { end: 'resume' }, true],
    [DOWN, { end: 'election' }, true],
    [['cause.several', [SCAN, ['cause.paused', 'a']]], {}, true],
  ])('a failure is a fault, a stopped process, or what needs a person: %j, %j', (says, more, isFailure) => {
    expect(holdOf(fakeWaitCause(0, says, more))?.isFailure).toBe(isFailure);
  });

  test('a stop that needs a person blocks since it began, and a timer until it runs out', () => {
    expect(holdOf(fakeWaitCause(500, DOWN, { end: 'restart' }))).toMatchObject({
      blocksSince: 500 * MS,
      blocksUntil: 0,
    });
    expect(holdOf(fakeWaitCause(500, DOWN, { end: 'lease', endsAtMs: 3_000 }))).toMatchObject({
      blocksSince: Infinity,
      blocksUntil: 3_000 * MS,
    });
  });
});

describe('the usual lag', () => {
  /** Builds a checkpoint step for every second, such that the lag peaks at these heights from 2 s on. */
  const peaking = (...peaksMs: number[]) =>
    [...peaksMs, 1_500].map((ms, i): CheckpointStep => [(i + 1) * 1_000, ms - 1_000]);
  const usualMs = (atMs: number, steps: readonly CheckpointStep[], ...holds: FakeWaitCausePeriod[]) =>
    fakeLagHistory(20_000, steps, ...holds).track.usualUs(atMs * MS) / MS;

  test('is the median of the peaks, so one high or low peak does not move it', () => {
    expect(usualMs(4_000, peaking(1_500, 2_400, 1_100))).toBe(1_500);
  });

  test('is the bound of a healthy cluster until two peaks after the start are known', () => {
    expect([2_900, 3_000].map((ms) => usualMs(ms, HEALTHY_CHECKPOINT_STEPS))).toEqual([4_000, 1_500]);
  });

  test('follows the nine newest peaks, and knows no later one', () => {
    const steps = peaking(...Array.from({ length: 14 }, (_, i) => (i < 9 ? 1_200 : 1_800)));
    expect([14_000, 15_000].map((ms) => usualMs(ms, steps))).toEqual([1_200, 1_800]);
  });

  test('leaves out peaks above the bound', () => {
    expect(
      usualMs(20_000, [...HEALTHY_CHECKPOINT_STEPS.slice(0, 3), [8_000, 500], [13_000, 500], [18_000, 500]]),
    ).toBe(1_500);
  });

  test('leaves out peaks that a failure or a backfill has raised, but not those of other work', () => {
    const steps: CheckpointStep[] = [
      ...HEALTHY_CHECKPOINT_STEPS.slice(0, 3),
      [5_000, 500],
      [7_000, 500],
      [9_000, 500],
    ];
    const during = (says: CauseStatement) =>
      usualMs(9_000, steps, [4_000, 4_500, SCAN], [4_500, 9_000, says]);
    expect([DOWN, ['cause.view-backfill', 'v'] as const, SCAN].map(during)).toEqual([1_500, 1_500, 2_500]);
  });

  test('is the peak that was due, for a lag that is held up before it has calm peaks', () => {
    const at = (ms: number) => usualMs(ms, [[1_000, 300]], [1_200, 5_000, DOWN]);
    expect([at(1_200), at(1_300), at(5_000)]).toEqual([4_000, 1_300, 1_300]);
  });

  test('is not learnt from a hold during the start', () => {
    expect(usualMs(900, [], [200, 900, DOWN])).toBe(4_000);
  });

  test('forgets what was learnt after the moment that the run goes back to', () => {
    const { track } = fakeLagHistory(5_000, HEALTHY_CHECKPOINT_STEPS, [1_200, 1_400, SCAN]);
    const backTo = (ms: number) => {
      track.truncate(ms * MS);
      return [track.knowsUsual(5_000 * MS), track.isStarting({ at: 900 * MS, us: 0 })];
    };
    expect([backTo(3_500), backTo(2_500)]).toEqual([
      [true, false],
      [false, false],
    ]);
    expect(track.usualUs(5_000 * MS)).toBe(1_500 * MS);
    expect(backTo(50)).toEqual([false, true]);
    expect(track.usualUs(5_000 * MS)).toBe(4_000 * MS);
  });
});
