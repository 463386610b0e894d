import { expect, test } from 'vitest';
import { parseScenario } from '../../scenario/document/parse.ts';
import { diagramSubjectFor } from './for-story.ts';

const PLACED = { voters: [1, 2, 3] };
const firstNewIds = { store: 1, region: 500 };

test.each([
  ['counts from 1', {}, 1],
  ['has a real id', { firstNewIds, splitKeys: [], regions: [{ ...PLACED, realId: 40 }] }, 40],
  ['is new in an imported cluster', { firstNewIds, splitKeys: [], regions: [PLACED] }, 500],
  ['is not placed in an imported cluster', { firstNewIds }, 500],
])('the Raft log is that of the first Region, when that %s', (_, cluster, region) => {
  const parsed = parseScenario({ v: 2, id: 'mine', cluster });
  if (!parsed.ok) throw new Error(parsed.error);
  expect(diagramSubjectFor(parsed.value, { show: 'log' })).toMatchObject({ is: 'log', region });
});
