import { expect, test } from 'vitest';
import type { Action } from '../../model/command.ts';
import { groupCommandsByUserClick, workerCountChange } from './clicks.ts';

const [pause, update, resume] = workerCountChange('cf-1', 4);
const kill = (process: string): Action => ({ do: 'kill', process });

test.each<[string, readonly Action[], number[]]>([
  ['two kills', [kill('store-1'), kill('store-2')], [1, 1]],
  ['one node of two streaming clusters', [kill('a-compute-1'), kill('b-compute-1')], [2]],
  ['two changes of the workers', [pause, update, resume, pause, update, resume], [3, 3]],
  ['a pause and a resume', [pause, resume], [1, 1]],
  ['a pause, and an update of another changefeed', [pause, { ...update, changefeed: 'cf-2' }], [1, 1]],
])('the clicks of %s at one moment', (_, actions, sizes) => {
  const clicks = groupCommandsByUserClick(actions, (action) => ({ ...action, at: 5 }));
  expect(clicks.map((click) => click.length)).toEqual(sizes);
});
