import { expect, test } from 'vitest';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { dockContentOf, dockHeights } from './dock-height.ts';
import { toolOfLink } from './tools.ts';

test('a link opens the dock only if it says so', () => {
  const toolOf = (more: object) => toolOfLink({ ...NO_VIEWPOINT, ...more }, 'log');
  expect([{}, { look: 'story' }, { look: 'instruments' }].map(toolOf)).toEqual([null, null, 'log']);
  expect([{ tool: 'heat' }, { versus: '--off R-SORT', look: 'story' }].map(toolOf)).toEqual([
    'heat',
    'variant',
  ]);
});

test('the dock is 268 px high in a window of 900, and never covers the sentence or the transport', () => {
  const window = { w: 1440, h: 900 };
  expect([null, 10, 5_000].map((wished) => dockHeights(wished, window).px)).toEqual([268, 170, 684]);
});

test('in a low window, a waterfall chart leaves more room for the cluster diagram than the other tools', () => {
  const heightOf = (state: Omit<Parameters<typeof dockContentOf>[0], 'scenario' | 'chosenPicture'>) =>
    dockHeights(null, { w: 1366, h: 650 }, dockContentOf({ ...state, scenario: null, chosenPicture: null }))
      .px;
  expect(heightOf({ tool: 'inspector', selection: 'write:120@3891000' })).toBe(226);
  expect(heightOf({ tool: 'messages', selection: 'write:120@3891000' })).toBe(369);
});
