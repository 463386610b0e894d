import { expect, test } from 'vitest';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from './defaults.ts';
import { libraryList } from '../library/index.ts';
import { configDeviationsOf } from './deviations.ts';

test('the real settings depart from nothing', () => {
  expect(configDeviationsOf(DEFAULT_CONFIG)).toEqual({ factor: 1, departures: [] });
});

test('a story’s clocks are compared with the real ones, one by one', () => {
  const { factor, departures } = configDeviationsOf(FAST_TIMERS_CONFIG);
  expect(factor).toBe(10);
  expect(departures).toContainEqual({ path: 'config.raft.tickUs', real: 1_000_000, here: 100_000 });
  expect(departures).toContainEqual({ path: 'config.raft.hibernate', real: true, here: false });
  const firstOther = departures.findIndex(({ path }) => !path.endsWith('Us'));
  expect(departures.slice(firstOther).every(({ path }) => !path.endsWith('Us'))).toBe(true);
});

test('no story says in words what the badge says', () => {
  for (const { id, shows } of libraryList()) expect(shows, id).not.toContain('ten times faster');
});
