// @module-tag long

import { describe, expect, it } from 'vitest';
import { playScript, refusalText } from '../testing.ts';
import { replayIncident, THREE_PDS, WRITE_ONLY_WORKLOAD } from './testing.ts';

type Run = ReturnType<typeof replayIncident>;

const lose = (at: string, ...stores: number[]) => stores.map((store) => `${at} loseDisk store=${store}`);
const cutOff = (at: string, store: number, ...others: number[]) =>
  others.map((to) => `${at} fault id=f${to} fault=cut-link from=store-${store} to=store-${to}`);
const stores = (count: number) => Array.from({ length: count }, (_, i) => ({ az: `az-${(i % 3) + 1}` }));
const stages = (run: Run) =>
  run.all('pd.unsafe-recovery').map(({ says }) => says[0].replace('recovery.', ''));
/** The checks that fail when a client reads a key whose acknowledged write was lost. */
const STALE_READ = ['read-your-writes', 'linearizability'];
const TWO_REGIONS = {
  splitKeys: ['m'],
  regions: [1, 2].map((leader) => ({ voters: [1, 2, 3], leader })),
};

/**
 * Plays an incident and asserts that the unsafe recovery finished, only the checks `violated` fail, and both ends of the key space take writes
 * again.
 */
function recovered(incident: Parameters<typeof replayIncident>[0], violated: readonly string[] = []): Run {
  const at = `${incident.seconds - 1}s`;
  const puts = ['a', 'z'].map((key) => `${at} put key=${key} value=again`);
  const run = replayIncident({ ...incident, script: [...incident.script, ...puts] });
  expect(run.engine.violations.map(({ check }) => check)).toEqual(violated);
  expect(stages(run).at(-1)).toBe('finished');
  expect(run.all('client.answered', incident.seconds - 1)).toHaveLength(2);
  expect(run.all('client.acked', incident.seconds - 1)).toHaveLength(2);
  expect(run.engine.unequalRegions).toEqual([]);
  return run;
}

describe('unsafe recovery', () => {
  it('promotes the only learner that is left, which has every write (tikv#8706)', () => {
    const run = recovered({
      seconds: 8,
      cluster: { stores: stores(5), regions: [{ voters: [1, 2, 3], learners: [4], leader: 1 }] },
      script: [
        ...['1s put key=k value=kept', ...lose('2s', 1, 2, 3)],
        ...['4.5s removeFailedStores stores=1,2,3', '6.5s get key=k'],
      ],
    });
    expect(run.leaders(4.5)[0]?.store).toBe(4);
    expect(run.first('client.acked', 6.5).value).toBe('kept');
    expect(run.report.damage).toEqual([]);
    expect(run.all('pd.store-state').map(({ state, s }) => [state, s])).toEqual(
      Array.from({ length: 3 }, () => ['Tombstone', 4.5]),
    );
    expect(run.report.incidents.filter(({ words }) => words.includes('unsafe recovery'))).toHaveLength(3);
  });

  it('creates an empty Region where no replica is left, and the next leader of PD knows it (pd#6859)', () => {
    const regions = [
      { voters: [1, 2, 3], leader: 1 },
      { voters: [4, 5, 6], leader: 4 },
    ];
    const run = recovered(
      {
        seconds: 12,
        cluster: { ...THREE_PDS, stores: stores(6), splitKeys: ['m'], regions },
        script: [
          ...[
            '2s put key=k value=1',
            '2.2s put key=k value=2',
            '2.2s put key=x value=3',
            ...lose('2.5s', 1, 2, 3),
          ],
          ...['5s removeFailedStores stores=1,2,3', '7.5s kill process=pd-leader', '10.5s get key=k'],
        ],
      },
      STALE_READ,
    );
    expect(stages(run)).toEqual(['begun', 'created', 'finished']);
    expect(run.first('client.acked', 10.5)).toMatchObject({ key: 'k', value: null });
    expect(run.report.damage[0]).toMatchObject({ size: 2, unit: 'writes', keys: ['k'] });
    expect(run.report.warnings[0]).toMatch(/Region 1 had no working leader/);
  });

  it.each([
    ['mergeRegion region=1', 'region.merge-rolled-back', 2],
    ['splitRegion region=1 key=g', 'region.split-proposed', 3],
    ['removePeer region=1 store=3', 'raft.forced', 2],
  ] as const)('commits "%s", which the survivor alone has in its log', (order, kind, regions) => {
    const script = [...lose('2s', 2, 3), `2s ${order}`, '4.5s removeFailedStores stores=2,3'];
    const run = recovered({ seconds: 9, cluster: TWO_REGIONS, script });
    expect(run.all('raft.forced').find(({ region }) => region === 1)?.terms).toHaveLength(1);
    expect(run.all(kind)).not.toEqual([]);
    expect(run.engine.frame().regions).toHaveLength(regions);
    expect(run.report.damage).toEqual([]);
  });

  it('completes a merge whose CommitMerge the survivor has, before the source gets a leader (tikv#12627)', () => {
    const cluster = { splitKeys: ['m'], regions: [1, 1].map((leader) => ({ voters: [1, 2, 3], leader })) };
    const merge = '2s mergeRegion region=1';
    const prepared = replayIncident({ seconds: 3, cluster, script: [merge] }).first(
      'region.merge-prepared',
    ).s;
    const script = [
      merge,
      ...lose(`${Math.round(prepared * 1e6)}us`, 2, 3),
      '4.5s removeFailedStores stores=2,3',
    ];
    const run = recovered({ seconds: 8, cluster, script });
    expect(run.all('raft.forced').map(({ region }) => region)).toEqual([2]);
    expect(run.first('region.merge-committed').s).toBeGreaterThan(4.5);
  });

  it('counts the acknowledged writes that a lagging survivor lacks, across a split that it missed', () => {
    const cause = '6.5s removeFailedStores stores=2,3';
    const run = recovered({
      seconds: 10,
      cluster: { regions: [{ voters: [1, 2, 3], leader: 2 }] },
      workload: [{ ...WRITE_ONLY_WORKLOAD, endAtUs: '3.5s' }],
      script: [...cutOff('1.55s', 1, 2, 3), '2.5s splitRegion region=1 key=m', ...lose('4s', 2, 3), cause],
    });
    const missed = run.all('client.acked', 1.55, 4);
    const keys = [...new Set(missed.map(({ key }) => key))].sort();
    expect(missed.length).toBeGreaterThan(20);
    expect(run.report.damage).toMatchObject([{ cause: `at=${cause}`, size: missed.length, keys }]);
    expect(run.engine.frame().regions).toHaveLength(1);
  });

  it('names the operator beside a bank that a lagging survivor tears, and the changefeed goes on', () => {
    const cause = '4.5s removeFailedStores stores=2,3';
    const engine = playScript('sql-sink', 7, [...cutOff('900ms', 1, 2, 3), ...lose('2s', 2, 3), cause]);
    const { ok, damage, changefeeds } = engine.report();
    expect(ok).toBe(false);
    expect(engine.violations.map(({ possibleCauses }) => possibleCauses?.length)).not.toContain(undefined);
    expect(damage[0]?.unit).toBe('writes');
    expect(new Set(damage.map((each) => each.cause))).toEqual(new Set([`at=${cause}`]));
    expect(changefeeds[0]?.checkpointLagMs).toBeLessThan(2_000);
  });

  it('does not count on a living voter that has destroyed its replica', () => {
    const run = recovered({
      seconds: 8,
      cluster: { regions: [{ voters: [1, 2, 3], leader: 3 }] },
      script: [
        ...cutOff('1s', 1, 3),
        '1.1s removePeer region=1 store=2',
        ...lose('1.5s', 3),
        '4s removeFailedStores stores=3',
      ],
    });
    expect(run.all('region.destroyed', 0, 1.5)).toMatchObject([{ store: 2 }]);
    expect(run.all('raft.forced')).toMatchObject([{ store: 1 }]);
  });

  it('can be done twice, and a store that was given up does not start again', () => {
    const run = recovered({
      seconds: 12,
      cluster: { stores: stores(5), replicas: 5 },
      script: [
        ...[...lose('1s', 1, 2), '1s kill process=store-3', '3.5s removeFailedStores stores=1,2,3'],
        ...[...lose('6s', 4), '8.5s removeFailedStores stores=4'],
      ],
    });
    expect(stages(run)).toEqual(['begun', 'forced', 'finished', 'begun', 'forced', 'finished']);
    expect(refusalText(run.engine.impossible({ do: 'restart', process: 'store-3' }))).toMatch(/is Tombstone/);
  });

  it.each([
    ['no-store', 5, [...lose('1s', 1, 2, 3), '3.5s removeFailedStores stores=1,2,3']],
    ['no-report', 35, [...lose('1s', 2, 3), '3.5s removeFailedStores stores=2']],
    [
      'store-alive',
      6,
      [
        ...lose('1s', 3),
        '1s pause process=store-2',
        '3.5s removeFailedStores stores=2,3',
        '3.6s resume process=store-2',
      ],
    ],
  ])('fails with %s, and the report says so', (reason, seconds, script) => {
    const run = replayIncident({ seconds, script });
    expect(stages(run).at(-1)).toBe(reason);
    expect(run.report.ok).toBe(true);
    expect(run.report.incidents.at(-1)?.words).toMatch(/unsafe recovery: failed/);
    expect(run.report.warnings).toContainEqual(
      expect.stringMatching(/^not checked: the unsafe recovery has not finished/),
    );
  });
});

describe.each([
  ['the label engine=tiflash', { labels: { engine: 'tiflash' } }],
  ['learners only', { learners: true }],
])('unsafe recovery beside a store with %s', (_, columnar) => {
  /** Store 4 is TiFlash. */
  const cluster = (others: number, learners = [4]) => ({
    stores: [...stores(3), { az: 'az-1', ...columnar }, ...stores(others)],
    regions: [{ voters: [1, 2, 3], learners, leader: 2 }],
  });
  const ALL_LOST = ['1s put key=k value=1', ...lose('2s', 1, 2, 3), '4.5s removeFailedStores stores=1,2,3'];

  it('starts the Region empty where TiFlash alone has it', () => {
    const run = recovered(
      { seconds: 10, cluster: cluster(1), script: [...ALL_LOST, '8.5s get key=k'] },
      STALE_READ,
    );
    expect(stages(run)).toEqual(['begun', 'tiflash-destroyed', 'created', 'finished']);
    expect(run.leaders(4.5).map(({ store }) => store)).toEqual([5]);
    expect(run.first('client.acked', 8.5).value).toBeNull();
    expect(run.report.damage[0]).toMatchObject({ size: 1, unit: 'writes', keys: ['k'] });
  });

  it('forces a voter that lags, and loses what only TiFlash had (pd#9624)', () => {
    const run = recovered(
      {
        seconds: 10,
        cluster: cluster(0),
        script: [
          ...[
            '1s put key=k value=old',
            '1.5s kill process=store-1',
            '2s put key=k value=new',
            ...lose('2.5s', 2, 3),
          ],
          ...['2.6s restart process=store-1', '5s removeFailedStores stores=2,3', '8.5s get key=k'],
        ],
      },
      STALE_READ,
    );
    expect(stages(run)).toEqual(['begun', 'tiflash-destroyed', 'forced', 'finished']);
    expect(run.leaders(5).map(({ store }) => store)).toEqual([1]);
    expect(run.first('client.acked', 8.5).value).toBe('old');
    expect(run.report.damage[0]).toMatchObject({ size: 1, unit: 'writes', keys: ['k'] });
  });

  it('prefers a learner on TiKV that has as much, and keeps both', () => {
    const run = recovered({ seconds: 9, cluster: cluster(1, [4, 5]), script: ALL_LOST });
    expect(stages(run)).toEqual(['begun', 'forced', 'finished']);
    expect(run.leaders(4.5).map(({ store }) => store)).toEqual([5]);
    expect(run.report.damage).toEqual([]);
  });

  it('fails where no TiKV store is left, and succeeds with a new one', () => {
    const script = [...ALL_LOST, '8s addStore az=az-2', '9s removeFailedStores stores=1,2,3'];
    const run = recovered({ seconds: 14, cluster: cluster(0), script });
    expect(stages(run)).toEqual([
      'begun',
      'tiflash-destroyed',
      'only-tiflash',
      'begun',
      'created',
      'finished',
    ]);
    expect(run.leaders(4.5).map(({ store }) => store)).toEqual([5]);
    expect(run.report.damage[0]).toMatchObject({ size: 1, unit: 'writes', keys: ['k'] });
  });
});

describe('during an unsafe recovery', () => {
  it('no checker creates an operator, and no Region splits', () => {
    const regions = [
      { voters: [1, 2, 3], leader: 1 },
      { voters: [1, 4, 5], leader: 4 },
    ];
    const run = recovered({
      seconds: 10,
      cluster: { stores: stores(5), splitKeys: ['m'], regions },
      script: [...lose('2s', 2, 3), '4.5s removeFailedStores stores=2,3', '4.6s splitRegion region=2 key=t'],
    });
    const finished = run.all('pd.unsafe-recovery').at(-1)?.s;
    expect(run.all('pd.operator-created', 4.5, finished)).toMatchObject([{ region: 2, s: 4.6 }]);
    expect(run.first('pd.operator-cancelled', 4.6).reason).toEqual(['cancel.scheduling-halted']);
    expect(run.all('region.split-proposed')).toEqual([]);
  });
});
