import { afterEach, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { Delivery, Effect, Gap, Outcome } from '../../model/outcome.ts';
import { outcomeWith } from '../../model/testing.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { loadLanguage } from '../strings/index.ts';
import { outcomeTextSectionsOf } from './outcome-sections.ts';
import { describeRunDifference } from './describe-difference.ts';

afterEach(() => loadLanguage('en'));

const scenario = must(libraryDoc('first-light'), 'a story');
const SILENT: Gap = {
  startKey: '',
  endKey: '',
  regions: [2],
  zone: 'az-1',
  fromMs: 1_000,
  untilMs: null,
  cause: 'silence',
};
const FEED: Delivery = {
  id: 'cf-1',
  kind: 'changefeed',
  state: 'following',
  lagMs: 1_200,
  starting: false,
  lacking: 0,
  wrong: 0,
  lost: 0,
  target: null,
  sinceMs: null,
  why: null,
  cause: null,
  restarts: 0,
};

function parts(outcome: Outcome): string[] {
  const checks = [{ id: 'c', title: 'Leaders are single' }];
  return outcomeTextSectionsOf({ scenario, checks, outcome }).map(({ sentences }) => sentences.join(' '));
}

test('the parts of an outcome tell what is missing', () => {
  const service = { offered: 1, waiting: 1, oldestWaitingMs: 4_000, withoutServiceMs: 4_000, gaps: [SILENT] };
  const safety = { judged: 2, violated: ['c'], noticed: [] };
  expect(parts(outcomeWith({ atMs: 5_000, safety, delivery: [FEED] }, service))).toEqual([
    'Violated: Leaders are single. Clients and the downstream were not affected.',
    'No write to Region 2 has been acknowledged for 4.0 s. The only thread is waiting. Writes were unavailable for 4.0 s of 5.0 s.',
    'Changefeed cf-1 is 1.2 s behind.',
    'No checks were skipped.',
  ]);
});

test('readers have a part of their own, with the gap that is open and a longer one that is over', async () => {
  const longestGap = { reader: 'far', fromMs: 1_000, lengthMs: 3_000 };
  const openGaps = [{ reader: 'near', fromMs: 8_000, lengthMs: 2_000 }];
  const reads = { answered: 5, failed: 2, waiting: 1, stopped: 0, waits: [], stuck: 1, longestGap, openGaps };
  const outcome = outcomeWith({ atMs: 10_000, reads });
  expect(parts(outcome)[2]).toBe(
    'Reader “near” has had no response for 2.0 s. Reader “far” got no response for 3.0 s, starting at 1.0 s. Two reads failed.',
  );
  await loadLanguage('zh');
  expect(parts(outcome)[2]).toMatch(/^读客户端“near”未收到响应，已持续 2.0 s。/);
});

test('before anything has run, no part says that something holds', () => {
  const [safety, service] = parts(outcomeWith({ atMs: 0, safety: { judged: 0, violated: [], noticed: [] } }));
  expect([safety, service]).toEqual(['No checks have run yet.', 'Nothing has run yet.']);
});

const OUTAGE: Effect = { figure: 'withoutService', subject: null, a: 0, b: 9_900 };
const FASTER: Effect = { figure: 'latency', subject: null, a: 3.5, b: 2.1 };

test.each<[readonly Effect[], string]>([
  [[], 'No significant difference in availability, latency, lag, view restarts or cross-AZ traffic.'],
  [
    [OUTAGE],
    'The variant is worse in 3 of 3 pairs of runs: writes are unavailable for 9.9 s instead of 0 s.',
  ],
  [
    [FASTER],
    'The variant is better in 3 of 3 pairs of runs: writes take 2.1 ms on average instead of 3.5 ms.',
  ],
  [
    [FASTER, OUTAGE],
    'The variant is a trade-off in 3 of 3 pairs of runs. Benefit: writes take 2.1 ms on average instead of 3.5 ms. Cost: writes are unavailable for 9.9 s instead of 0 s.',
  ],
  [
    [{ figure: 'violation', subject: 'causality', a: 0, b: 2 }],
    'The variant is worse: causality is violated 2 times.',
  ],
])('a difference is told in one sentence: %#', (effects, sentence) => {
  expect(describeRunDifference(effects, 'variant')).toBe(sentence);
});

test('many effects are counted, in Chinese too', async () => {
  const lags = ['a', 'b', 'c', 'd', 'e'].map((subject): Effect => ({
    figure: 'lag',
    subject,
    a: 500,
    b: 4_000,
  }));
  expect(describeRunDifference(lags, 'edit')).toMatch(/c is up to 4.0 s behind instead of 0.5 s; 2 more\.$/);
  await loadLanguage('zh');
  expect(describeRunDifference(lags, 'edit')).toMatch(/^从修改处起，结果更差：.*另有 2 项。$/);
});
