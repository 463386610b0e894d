import { expect, test } from 'vitest';
import type { Ts } from '../../model/ts.ts';
import { CheckpointAgeLog } from './age-log.ts';

test("a checkpoint's period is the shorter of its last two gaps, so one stall does not change it", () => {
  const log = new CheckpointAgeLog();
  const periods = [1_000, 1_200, 1_400, 3_000].map((ms) => {
    log.note(ms * 1_000, { ts: ms as Ts, ageUs: 500_000 });
    return log.curve(0, ms * 1_000)?.checkpoint?.periodUs;
  });
  expect(periods).toEqual([0, 200_000, 200_000, 200_000]);
});
