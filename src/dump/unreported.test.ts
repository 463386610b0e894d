import { expect, test } from 'vitest';
import { pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from './synthetic-cluster.ts';
import { planClusterChange } from './plan/index.ts';
import { diagnoseCluster } from './questions/index.ts';
import { findingsText, clusterFromTexts } from './testing.ts';

/** Returns the texts of a cluster with ten Regions, of which only the first `reported` have a leader. */
function restarted(reported: number, thirdStore = 'Up'): [stores: string, regions: string] {
  const stores = [1, 2, 3].map((id) => ({
    id,
    labels: { zone: `z${id}` },
    state: id === 3 ? thirdStore : 'Up',
  }));
  const regions = Array.from({ length: 10 }, (_, i) => ({
    id: 10 + i,
    voters: [1, 2, 3],
    start: i === 0 ? '' : encodedTidbRowKey(100 + i),
    ...(i < reported ? { written: 5_000 } : { leader: 0, mib: 0, keys: 0 }),
  }));
  return [pdCtlStoreOutput({ stores, regions }), pdCtlRegionOutput({ regions })];
}

const factsOf = (texts: string[]) =>
  diagnoseCluster(clusterFromTexts(...texts)).sections.flatMap(({ facts }) => facts);

test.each([0, 2])('a PD that knows %i of 10 leaders may have restarted', (reported) => {
  const both = restarted(reported);
  for (const texts of [both, [both[0]]]) {
    expect(factsOf(texts).filter(({ state }) => state === 'broken')).toEqual([]);
    expect(findingsText(...texts)).toMatch(/PD may have restarted.*too few of the leaders/);
  }
  expect(findingsText(...both)).toContain(
    'If z2 goes down, no Region becomes unavailable. The number of leaders that would move is unknown.',
  );
  expect(planClusterChange(clusterFromTexts(...both), 'restart')).toEqual({
    ok: false,
    error: ['plan.unreported'],
  });
});

test('traffic is a lower bound until the leaders have reported', () => {
  expect(findingsText(...restarted(2))).toContain('may be higher');
  expect(findingsText(...restarted(10))).not.toMatch(
    /may be higher|may have restarted|too few of the leaders/,
  );
});

test('beside a dead store, a missing leader is still broken', () => {
  expect(factsOf(restarted(2, 'Down')).find(({ says }) => says[0] === 'region.no-leader')?.state).toBe(
    'broken',
  );
});

test('unsafe recovery is not suggested for Regions that have their majority', () => {
  const answer = findingsText(...restarted(0, 'Offline'));
  expect(answer).toContain('Store 3 is stuck Offline because');
  expect(answer).not.toContain('unsafe');
});
