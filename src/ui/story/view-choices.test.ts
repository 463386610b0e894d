import { fromPartial } from '../chart/testing.ts';
import { expect, test } from 'vitest';
import { viewChoicesOf } from './view-choices.ts';

test.each([
  [null, true, { sorter: 'Sorter', plain: 'Resolved ts' }],
  ['picture', true, { own: 'Picture', sorter: 'Sorter', plain: 'Resolved ts' }],
  ['picture', false, { own: 'Picture', plain: 'Cluster' }],
  ['reads', true, { own: 'Reads', sorter: 'Sorter', plain: 'Writes' }],
  ['board', true, { own: 'Overview', sorter: 'Sorter', plain: 'Cluster' }],
] as const)('the choices of a story whose own view is %s (changefeed: %s)', (own, hasChangefeed, labels) => {
  const choices = viewChoicesOf(fromPartial({ own, hasChangefeed }));
  expect(choices.map(({ id, words }) => [id, words])).toEqual(Object.entries(labels));
});
