import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { chooseStoryViewContents } from './story-view-contents.ts';
import { INITIAL_UI_STATE, type UiState } from './store.ts';

function composed(id: string, state: Partial<UiState>) {
  const scenario = must(libraryDoc(id), id);
  return chooseStoryViewContents(scenario, null, {
    ...INITIAL_UI_STATE,
    scenario,
    tracedFrom: Infinity,
    ...state,
  });
}

test('the stage has a switch if it has a second view, unless an embed hides the switch', () => {
  expect(composed('a-store-dies', {}).hasSwitch).toBe(false);
  expect(composed('capture-joins', {}).hasSwitch).toBe(true);
  expect(composed('three-streams', { stageView: 'sorter' }).hasSwitch).toBe(true);
  expect(composed('three-streams', { stageView: 'sorter', embed: 'picture' }).hasSwitch).toBe(false);
});

test.each([
  [{ cursor: 0 }, 'pay'],
  [{ cursor: 2_209_999 }, 'pay'],
  [{ cursor: 2_210_000 }, 'rent'],
  [{ cursor: 4_500_000 }, 'tip'],
  [{ cursor: 4_500_000, followedTxn: 'rent' }, 'rent'],
  [{ cursor: 4_500_000, tracedFrom: 3_000_000 }, null],
])('with %o, the strip of txn-follow shows the steps of %s', (state, txn) => {
  expect(composed('txn-follow', state).txnStrip).toEqual(txn === null ? null : { is: 'steps', txn });
});
