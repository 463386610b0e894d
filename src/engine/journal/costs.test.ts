import { expect, test } from 'vitest';
import type { Cause } from '../../model/cause.ts';
import type { Cost } from '../../model/cost.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { AgeLog } from '../figures/age-log.ts';
import { Track } from './cause-log.ts';
import { outagesOf, spikesOf } from './costs.ts';

/** Times are in ms. */
type Held = readonly [from: number, to: number, says: CauseStatement, more?: Partial<Cause>];
type Step = readonly [at: number, age: number];

const MS = US_PER_MS;
const [BOUND_US, STEP_US] = [4_000 * MS, 1_000 * MS];
const DOWN = ['cause.down', 'a'] as const;
const BIRTH: Step = [100, 100];
/** It has the usual lag of 1.5 s from 4 s on. */
const CALM = [1_000, 2_000, 3_000, 4_000].map((at): Step => [at, 500]);

function sampled(until: number, steps: readonly Step[], ...holds: Held[]) {
  const [track, log] = [new Track('view', 'v'), new AgeLog()];
  for (let at = 100; at <= until; at += 100) {
    const [previous, now] = [(at - 100) * MS, at * MS];
    const step = [BIRTH, ...steps].find(([when]) => when === at);
    if (step !== undefined) log.note(now, { ts: at as Ts, ageUs: step[1] * MS });
    for (const [from, to, says, more] of holds) {
      const cause: Cause = {
        says,
        who: [],
        fault: null,
        sinceMs: from,
        end: 'step',
        endsAtMs: null,
        chain: [],
      };
      if (from < at && at <= to) track.note({ ...cause, ...more }, previous, now, previous);
    }
    track.notePeaks(log, previous, now, BOUND_US, STEP_US);
  }
  return { track, spikes: (from = 0) => spikesOf(track, log, from * MS, until * MS) };
}

const named = (costs: readonly Cost[]) => costs.map(({ causes }) => causes.map(({ says }) => says.join(' ')));

test('ordinary work is no cause of a spike', () => {
  const behind = (says: CauseStatement) => named(sampled(7_000, CALM, [4_500, 7_000, says]).spikes());
  expect(behind(DOWN)).toEqual([['cause.down a']]);
  expect(behind(['cause.catching-up'])).toEqual([]);
  expect(behind(['cause.syncpoint'])).toEqual([]);
});

test('a backlog is a cause only beyond the lag of a healthy cluster', () => {
  const until = (ms: number) => named(sampled(ms, CALM, [4_500, ms, ['cause.backlog', 'a']]).spikes());
  expect([until(7_000), until(8_000)]).toEqual([[], [['cause.backlog a']]]);
});

test('a step that explains little of a rise is not its cause', () => {
  const until = (ms: number) => named(sampled(7_000, CALM, [6_000, ms, ['cause.takeover', 'a']]).spikes());
  expect([until(6_200), until(7_000)]).toEqual([[], [['cause.takeover a']]]);
});

test('a failure that came and went during an older stop has no share', () => {
  const since = (ms: number) => {
    const paused: Held = [8_000, 11_000, ['cause.paused', 'b'], { end: 'resume', sinceMs: ms }];
    return named(sampled(11_000, CALM, [4_500, 8_000, DOWN], paused).spikes()).at(-1);
  };
  expect(since(4_200)).toEqual(['cause.paused b']);
  expect(since(8_000)).toEqual(['cause.down a', 'cause.paused b']);
});

test('a failure has no share until the timer of an older one has run out', () => {
  const older: Held = [4_000, 8_000, DOWN, { end: 'election', endsAtMs: 9_500 }];
  const until = (ms: number) => named(sampled(ms, CALM, older, [8_000, ms, ['cause.paused', 'b']]).spikes());
  expect(until(9_400)).toEqual([['cause.down a']]);
  expect(until(9_600)).toEqual([['cause.down a', 'cause.paused b']]);
});

test('a failure is named before the usual lag is known, unless the start alone takes as long', () => {
  const early = (age: number) => named(sampled(3_000, [[1_000, age]], [1_200, 3_000, DOWN]).spikes());
  expect(early(500)).toEqual([['cause.down a']]);
  expect(early(1_000)).toEqual([]);
});

test('a spike is the same, however much of it is shown', () => {
  const steps: Step[] = [...CALM, [8_000, 2_000], [8_500, 1_500], [9_000, 500]];
  const { spikes } = sampled(
    9_400,
    steps,
    [4_000, 6_000, DOWN],
    [6_000, 9_000, ['cause.view-backfill', 'v']],
  );
  expect(named(spikes())).toEqual([['cause.down a', 'cause.view-backfill v']]);
  expect(spikes(8_200)).toEqual(spikes());
  expect(spikes(9_100)).toEqual([]);
});

test('an outage is the same, however much of it is shown', () => {
  const { track } = sampled(4_000, [], [1_000, 2_500, DOWN], [2_500, 3_000, ['cause.no-leader', 1]]);
  const from = (ms: number) => outagesOf(track, ms * MS, 4_000 * MS);
  expect(named(from(0))).toEqual([['cause.down a']]);
  expect([from(2_700), from(3_100)]).toEqual([from(0), []]);
});
