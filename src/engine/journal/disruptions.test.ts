import { expect, test } from 'vitest';
import type { Disruption } from '../../model/disruption.ts';
import { US_PER_MS as MS } from '../../model/time.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { outagesOf, lagSpikesOf, withEndsOfCauses } from './disruptions.ts';
import { HEALTHY_CHECKPOINT_STEPS, fakeLagHistory } from './testing.ts';
import type { FakeWaitCausePeriod, CheckpointStep } from './testing.ts';

const DOWN = ['cause.down', 'a'] as const;
const PAUSED = ['cause.paused', 'b'] as const;
const TAKEOVER = ['cause.takeover', 'a'] as const;

/** Builds a sampled lag and a way to get its spikes. Times are in ms. */
function sampled(until: number, steps: readonly CheckpointStep[], ...holds: FakeWaitCausePeriod[]) {
  const { track, log } = fakeLagHistory(until, steps, ...holds);
  return { track, spikes: (from = 0) => lagSpikesOf(track, log, from * MS, until * MS) };
}

const outages = (...holds: FakeWaitCausePeriod[]) =>
  outagesOf(fakeLagHistory(9_000, [], ...holds).track, 0, 9_000 * MS);

const named = (costs: readonly Disruption[]) =>
  costs.map(({ causes }) => causes.map(({ says }) => says.join(' ')));

test('ordinary work is no cause of a spike', () => {
  const behind = (says: CauseStatement) =>
    named(sampled(7_000, HEALTHY_CHECKPOINT_STEPS, [4_500, 7_000, says]).spikes());
  expect(behind(DOWN)).toEqual([['cause.down a']]);
  expect(behind(['cause.catching-up'])).toEqual([]);
  expect(behind(['cause.syncpoint'])).toEqual([]);
});

test('a backlog is a cause only beyond the lag of a healthy cluster', () => {
  const until = (ms: number) =>
    named(sampled(ms, HEALTHY_CHECKPOINT_STEPS, [4_500, ms, ['cause.backlog', 'a']]).spikes());
  expect([until(7_000), until(8_000)]).toEqual([[], [['cause.backlog a']]]);
});

test('a step that explains little of a rise is not its cause', () => {
  const until = (ms: number) =>
    named(sampled(7_000, HEALTHY_CHECKPOINT_STEPS, [6_000, ms, ['cause.takeover', 'a']]).spikes());
  expect([until(6_200), until(7_000)]).toEqual([[], [['cause.takeover a']]]);
});

test('a failure that came and went during an older stop has no share', () => {
  const since = (ms: number) => {
    const paused: FakeWaitCausePeriod = [
      8_000,
      11_000,
      ['cause.paused', 'b'],
      { end: 'resume', sinceMs: ms },
    ];
    return named(sampled(11_000, HEALTHY_CHECKPOINT_STEPS, [4_500, 8_000, DOWN], paused).spikes()).at(-1);
  };
  expect(since(4_200)).toEqual(['cause.paused b']);
  expect(since(8_000)).toEqual(['cause.down a', 'cause.paused b']);
});

test('a failure has no share until the timer of an older one has run out', () => {
  const older: FakeWaitCausePeriod = [4_000, 8_000, DOWN, { end: 'election', endsAtMs: 9_500 }];
  const until = (ms: number) =>
    named(sampled(ms, HEALTHY_CHECKPOINT_STEPS, older, [8_000, ms, ['cause.paused', 'b']]).spikes());
  expect(until(9_400)).toEqual([['cause.down a']]);
  expect(until(9_600)).toEqual([['cause.down a', 'cause.paused b']]);
});

test('a failure is named before the usual lag is known, unless the start alone takes as long', () => {
  const early = (age: number) => named(sampled(3_000, [[1_000, age]], [1_200, 3_000, DOWN]).spikes());
  expect(early(500)).toEqual([['cause.down a']]);
  expect(early(1_000)).toEqual([]);
});

test('a spike is the same, however much of it is shown', () => {
  const steps: CheckpointStep[] = [...HEALTHY_CHECKPOINT_STEPS, [8_000, 2_000], [8_500, 1_500], [9_000, 500]];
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
  expect(from(2_700).map((cost) => withEndsOfCauses(cost, track).causes[0]?.until)).toEqual([2_500 * MS]);
});

test('an outage lasts from its first cause to its last, and a pause of more than one sample ends it', () => {
  const found = outages(
    [1_000, 3_000, DOWN],
    [1_500, 2_000, PAUSED],
    [3_100, 3_500, DOWN],
    [3_700, 4_000, DOWN],
  );
  expect(found.map(({ from, to }) => [from / MS, to / MS])).toEqual([
    [1_000, 3_500],
    [3_700, 4_000],
  ]);
  expect(found[0]?.causes).toMatchObject([{ says: DOWN, from: 1_000 * MS, us: 2_400 * MS }]);
});

test('a step of the recovery is named after the failure, and only if it took longer', () => {
  const until = (ms: number) => named(outages([1_000, 2_000, DOWN], [2_000, ms, TAKEOVER]));
  expect([until(2_900), until(3_100)]).toEqual([[['cause.down a']], [['cause.down a', 'cause.takeover a']]]);
});

test('a second failure is named if it held for a quarter of the first one’s time', () => {
  const until = (ms: number) => named(outages([1_000, 5_000, DOWN], [5_000, ms, PAUSED]));
  expect([until(5_900), until(6_100)]).toEqual([[['cause.down a']], [['cause.down a', 'cause.paused b']]]);
});

test('the failure that began an outage is named, however soon a later one hid it', () => {
  expect(named(outages([1_000, 1_200, DOWN], [1_200, 5_000, PAUSED]))).toEqual([
    ['cause.paused b', 'cause.down a'],
  ]);
});

test.each<[CauseStatement, CauseStatement, number]>([
  [['cause.down', 'a'], ['cause.down', 'a, b'], 1],
  [['cause.paused', 'b'], ['cause.paused', 'a, b'], 1],
  [['cause.down', 'a, c'], ['cause.down', 'a, b'], 2],
  [['cause.zone-cut-off', 'az-1', 'a'], ['cause.zone-cut-off', 'az-1', 'b'], 1],
  [['cause.link-cut', 'a', 'b'], ['cause.link-cut', 'a', 'c'], 2],
])('a failure is left out if the main one includes it: %j beside %j', (first, main, count) => {
  const [outage] = outages([1_000, 2_000, first, { fault: 'f' }], [2_000, 5_000, main, { fault: 'f' }]);
  expect(outage?.causes.map(({ says }) => says)).toEqual([main, first].slice(0, count));
});

test('a spike begins with its cause, and has its highest peak beside the usual lag', () => {
  const steps: CheckpointStep[] = [...HEALTHY_CHECKPOINT_STEPS, [7_000, 2_000], [7_500, 500], [8_500, 500]];
  expect(sampled(9_000, steps, [4_500, 7_500, DOWN]).spikes()).toMatchObject([
    {
      from: 4_500 * MS,
      to: 7_500 * MS - 1,
      peak: { at: 7_000 * MS - 1, us: 3_500 * MS - 1, usualUs: 1_500 * MS },
    },
  ]);
});

test('a lag that is as usual in between has two spikes of the same failure', () => {
  const steps: CheckpointStep[] = [...HEALTHY_CHECKPOINT_STEPS, [6_000, 500], [7_000, 500]];
  const spikes = sampled(9_000, steps, [4_500, 6_000, DOWN], [7_500, 9_000, DOWN]).spikes();
  expect(spikes.map(({ from }) => from / MS)).toEqual([4_500, 7_500]);
});

test('another failure begins another spike, but a step of the recovery goes on with the first', () => {
  const then = (says: CauseStatement) =>
    sampled(
      12_000,
      [...HEALTHY_CHECKPOINT_STEPS, [7_000, 1_000]],
      [4_500, 6_000, DOWN],
      [7_000, 12_000, says],
    ).spikes();
  expect(named(then(PAUSED))).toEqual([['cause.down a'], ['cause.paused b']]);
  expect(named(then(TAKEOVER))).toEqual([['cause.down a', 'cause.takeover a']]);
  expect(then(TAKEOVER)[0]?.causes.map(({ from }) => from / MS)).toEqual([4_500, 7_000]);
});

test('a failure or a slow view makes a spike an eighth above the usual lag, and a step only twice as far above', () => {
  // The lag is 1.5 s at 5 s, so an eighth more is reached at 5.19 s, and a quarter at 5.38 s.
  const counts = (says: CauseStatement) =>
    [5_100, 5_300, 5_400].map(
      (ms) => sampled(ms, HEALTHY_CHECKPOINT_STEPS, [4_500, ms, says]).spikes().length,
    );
  expect(counts(DOWN)).toEqual([0, 1, 1]);
  expect(counts(['cause.view-slow', 'v', 'a'])).toEqual([0, 1, 1]);
  expect(counts(TAKEOVER)).toEqual([0, 0, 1]);
});
