import { expect, test } from 'vitest';
import { US_PER_S as S } from '../../model/time.ts';
import { fakeTraceRecord } from '../journal/testing.ts';
import type { PartialEvent } from '../journal/testing.ts';
import { BaselineRunEvents } from './baseline-events.ts';

const ELECTED = { kind: 'raft.role-changed', role: 'leader', region: 2, store: 1 } as const;

/** Whether `event` at `at` counts as happening anyway, if `other` happens at 5 s and at 20 s without the commands. */
function happensAnyway(other: PartialEvent, event: PartialEvent, at = 5 * S): boolean {
  const anyway = new BaselineRunEvents(1_000_000);
  for (const when of [5 * S, 20 * S]) anyway.note(fakeTraceRecord(when, other));
  return anyway.has(fakeTraceRecord(at, event));
}

test('a recovery happens anyway if the other run has it within a second', () => {
  const moments = [4 * S - 1, 4 * S, 6 * S, 6 * S + 1, 20 * S];
  expect(moments.map((at) => happensAnyway(ELECTED, ELECTED, at))).toEqual([false, true, true, false, true]);
});

test('an election is the same whoever wins it, but not in another Region', () => {
  expect(happensAnyway(ELECTED, { ...ELECTED, store: 3 })).toBe(true);
  expect(happensAnyway(ELECTED, { ...ELECTED, region: 4 })).toBe(false);
});

test('what is no recovery never happens anyway', () => {
  const events: PartialEvent[] = [{ ...ELECTED, role: 'follower' }, { kind: 'client.acked' }];
  expect(events.map((event) => happensAnyway(event, event))).toEqual([false, false]);
});
