import { expect, test } from 'vitest';
import type { Action } from '../../model/command.ts';
import { US_PER_S as S } from '../../model/time.ts';
import { shortageText } from './shortage.ts';

const KILL: Action = { do: 'kill', process: 'store-3' };
const LIMIT: Action = { do: 'pdConfig', name: 'store-limit', value: '60' };
const OPEN = { since: S, until: null, regions: 2, stores: [3] as const, isRepaired: false };
const REPAIRED = { ...OPEN, until: 5.2 * S, regions: 0, isRepaired: true };

test.each([
  ['a remedy counts the short Regions', LIMIT, 2, OPEN, /^2 Regions are still under-replicated/],
  ['a kill does not', KILL, 1, OPEN, /^$/],
  [
    'a repair is timed from the loss',
    LIMIT,
    2,
    REPAIRED,
    /fully replicated 4\.2\ss after the failure; the data set is small/,
  ],
  ['a later command does not claim it', LIMIT, 6, REPAIRED, /^$/],
  ['a store’s return is no repair', KILL, 1, { ...REPAIRED, isRepaired: false }, /^$/],
])('%s', (_, action, fromS, shortage, expected) => {
  expect(shortageText(action, fromS * S, { shortage, regions: [{ bytes: 900 }] })).toMatch(expected);
});

test('the data of a large Region is not called little', () => {
  expect(shortageText(LIMIT, 2 * S, { shortage: REPAIRED, regions: [{ bytes: 1e9 }] })).toMatch(
    /after the failure\.$/,
  );
});
