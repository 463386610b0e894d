// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import { orThrow } from '../../model/arguments.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';

import { engineAt, storyOf } from '../testing.ts';

test.each([
  ['evictLeader store=9', 'there is no store 9 in the upstream cluster; expected one of 1, 2, 3'],
  ['splitRegion region=99', 'there is no Region 99; expected one of 1, 2, 3, 4, 5, 6'],
  ['pauseChangefeed changefeed=x', 'there is no changefeed "x"; expected cf-1'],
  ['mergeRegion region=2 target=5', 'Regions 2 and 5 are not adjacent; expected one of 1, 3'],
  ['transferLeader region=2 store=9', 'Region 2 has no peer on store 9; expected one of 1, 2, 3'],
  ['removePeer region=2 store=9', 'Region 2 has no peer on store 9; expected one of 1, 2, 3'],
  ['heal id=x', 'no fault "x" is active; expected cut'],
  ['pdConfig name=max-replicas value=0', 'max-replicas cannot be "0": expected a whole number from 1 to 100'],
])('the refusal of %s says what to type instead', (typed, words) => {
  const engine = engineAt(storyOf('wrong-remedy'), 2.1 * US_PER_S);
  expect(formatStatement(must(engine.impossible(orThrow(parseAction(typed))), typed), english)).toBe(words);
});

test('the refusal to heal says how to start a fault, if none is active', () => {
  const refusal = engineAt(storyOf('wrong-remedy'), 0).impossible({ do: 'heal', id: 'x' });
  expect(formatStatement(must(refusal, 'a refusal'), english)).toMatch(/nor any other; .* as in: fault id=/);
});
