import { expect, test } from 'vitest';
import type { WriteRow } from '../../model/journal.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { writeTooltipText } from './chart-tooltip.tsx';

const NOW = 5_000_000;
const WRITE: WriteRow = {
  request: 1,
  op: 'put',
  key: 'apple',
  ts: TS_ZERO,
  at: 4_330_000,
  until: 4_794_000,
  outcome: 'acked',
  retries: 8,
};

test('a write shows its latency, key, start and retries', () => {
  expect(writeTooltipText(WRITE, NOW)).toBe('464 ms · put apple\nsent at 4.330 s · 8 retries');
  expect(writeTooltipText({ ...WRITE, retries: 0 }, NOW)).toContain('no retries');
});

test.each<[Partial<WriteRow>, string]>([
  [{ until: null, outcome: null }, '670 ms · still waiting'],
  [{ until: 6_000_000 }, '670 ms · still waiting'],
  [{ outcome: 'failed' }, '464 ms · failed'],
  [{ outcome: 'failed', isAborted: true }, '464 ms · aborted'],
  [{ outcome: 'unknown' }, '464 ms · outcome unknown'],
])('one without a plain answer says so: %j', (changes, words) => {
  expect(writeTooltipText({ ...WRITE, ...changes }, NOW)).toContain(`${words} · put apple`);
});

test('a long key is cut between two characters', () => {
  expect(writeTooltipText({ ...WRITE, key: '🍎'.repeat(40) }, NOW)).toContain(`put ${'🍎'.repeat(32)}…\n`);
});
