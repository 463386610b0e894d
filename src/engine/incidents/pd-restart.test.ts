// @module-tag long

import { describe, expect, test } from 'vitest';
import { refusalText } from '../testing.ts';
import type { Incident } from './testing.ts';
import { replayIncident, THREE_PDS, WRITE_ONLY_WORKLOAD } from './testing.ts';

/** The workload of these tests. They run on production timers, so the next Region heartbeat is a minute away. */

const BANK = { kind: 'bank', id: 'bank', threads: 1, thinkUs: '500ms', endAtUs: 0 };
const RESTART = ['5s kill process=pd-1', '6s restart process=pd-1'];
const CLUSTER = {
  splitKeys: ['f', 'k', 'p', 's'],
  regions: [1, 1, 1, 1, 3].map((leader) => ({ voters: [1, 2, 3], leader })),
};

function afterRestart(script: readonly string[], incident: Partial<Incident> = {}) {
  return replayIncident({
    seconds: 12,
    realClocks: true,
    cluster: CLUSTER,
    script: [...RESTART, ...script],
    ...incident,
  });
}

describe('a single PD that has restarted', () => {
  test.each<[string, Partial<Incident>]>([
    ['no workload', {}],
    ['cached timestamps', { workload: [WRITE_ONLY_WORKLOAD] }],
    ['no cache', { workload: [WRITE_ONLY_WORKLOAD], set: ['causalTs.cache=false'] }],
    ['a hybrid clock', { workload: [WRITE_ONLY_WORKLOAD], set: ['causalTs.generation=hlc'] }],
    ['transactions', { workload: [BANK] }],
  ])('splits, merges, transfers and evicts within 3 s: %s', (_, incident) => {
    const { engine, report, leaders } = afterRestart(
      [
        '7.5s splitRegion region=1 key=c',
        '7.5s mergeRegion region=2 target=3',
        '7.5s transferLeader region=4 store=2',
        '7.5s evictLeader store=3',
      ],
      incident,
    );
    expect(report.operations).toMatchObject({ splits: 1, merges: 1 });
    expect(leaders(7.5, 9).map(({ region }) => region)).toEqual(expect.arrayContaining([4, 5]));
    expect(engine.violations).toEqual([]);
  });

  test('learns the leaders again after a second restart', () => {
    const again = ['7s kill process=pd-1', '7.001s restart process=pd-1', '10s splitRegion region=1 key=c'];
    expect(afterRestart(again).report.operations).toMatchObject({ splits: 1 });
  });

  test('says that it has not heard from a leader, not that there is none', () => {
    const { engine } = afterRestart(['6s fault id=f fault=cut-link from=store-1 to=pd-1']);
    expect(refusalText(engine.impossible({ do: 'splitRegion', region: 1, key: 'c' }))).toBe(
      'PD has not heard from a leader of Region 1',
    );
  });
});

describe('a rolling restart', () => {
  test('pd#3406: kills no leader after PD has restarted', () => {
    const { all, report } = afterRestart(['6.01s rollingRestart'], {
      seconds: 35,
      workload: [WRITE_ONLY_WORKLOAD],
    });
    expect(all('process.crashed', 6)).toHaveLength(3);
    expect(report.latency.write?.maxMs).toBeLessThan(1_500);
    expect(report.outcome.service.withoutServiceMs).toBeLessThan(1_500);
  });

  test.each([
    [1, {}],
    [3, THREE_PDS],
  ])('waits until its timeout for leaders that a PD of %i has not heard from', (members, pd) => {
    const cuts = [1, 2, 3]
      .slice(0, members)
      .map((n) => `6s fault id=f${n} fault=cut-link from=store-1 to=pd-${n}`);
    const { first } = afterRestart([...cuts, '15s rollingRestart'], {
      seconds: 46,
      cluster: { ...CLUSTER, ...pd },
      set: ['pd.operatorTimeoutUs=1s'],
    });
    // The store gets SIGTERM at 25 s, and then waits the full 20 s for its leaders to leave.
    expect(first('process.crashed', 15)).toMatchObject({ process: 'store-1', s: 45.2 });
  });
});
