// @module-tag long

import { describe, expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { physicalMs } from '../../model/ts.ts';
import { withoutTimestampCache } from '../../scenario/document/baselines.ts';
import { CATALOGUE } from '../../scenario/library/catalogue.ts';
import { playToEnd } from '../outcome/testing.ts';
import { storyOf } from '../testing.ts';
import type { Incident } from './testing.ts';
import { replayIncident, THREE_PDS, WRITE_ONLY_WORKLOAD } from './testing.ts';

const BANK = { kind: 'bank', id: 'bank', threads: 1, thinkUs: '500ms', endAtUs: 0 };
const TABLES = { id: 'cf-1', startKey: 't1_r0', sink: 'mysql://root@mysql-1:3306/' };
const ALL_KEYS = { recovery: { az: 'az-3' }, changefeeds: [{ id: 'cf-1' }] };

function run({ cluster, ...incident }: Partial<Incident>) {
  return replayIncident({
    seconds: 20,
    realClocks: true,
    workload: [BANK],
    script: [],
    cluster: { captures: [{ az: 'az-2' }], changefeeds: [TABLES], ...cluster },
    ...incident,
  });
}

/** The median age, in seconds, that the checkpoints after 10 s had when they were stored. */
function lagS({ all }: ReturnType<typeof replayIncident>): number {
  const ages = all('changefeed.checkpoint', 10).map(
    ({ s, checkpoint }) => s - physicalMs(checkpoint) / 1_000,
  );
  expect(ages.length).toBeGreaterThan(5);
  return ages.toSorted((a, b) => a - b)[ages.length >> 1] ?? NaN;
}

describe('on production timers', () => {
  test.each<[string, Partial<Incident>, number]>([
    ['tables pay neither delay', {}, 0],
    ['nor does a changefeed of all keys where there are only tables', { cluster: ALL_KEYS }, 0],
    ['raw keys pay both', { cluster: ALL_KEYS, workload: [WRITE_ONLY_WORKLOAD] }, 6],
    ['tables beside raw keys pay for the cache alone', { workload: [BANK, WRITE_ONLY_WORKLOAD] }, 3],
    ['a safe interval that the document sets is obeyed', { set: ['ticdc.safeIntervalUs=5s'] }, 5],
    ['and so is a cache', { set: ['causalTs.allocAheadUs=2s'] }, 2],
  ])('%s', (_, incident, delayS) => {
    const ran = run(incident);
    expect(ran.engine.violations).toEqual([]);
    expect(lagS(ran)).toBeGreaterThan(delayS - 0.2);
    expect(lagS(ran)).toBeLessThan(delayS + 1.5);
  });
});

describe('stores without a cache', () => {
  test('report no failed flush while PD is away, and publish nothing until it is back', () => {
    const script = ['5s killAz az=az-1', '30s restartAz az=az-1'];
    const cluster = { etcd: { az: 'az-2' }, clientAz: 'az-2', splitKeys: ['t1_r3', 't1_r6'] };
    const { all, leaders, engine } = run({ seconds: 45, cluster, script });
    expect(leaders(5, 30)).not.toEqual([]);
    expect(all('ts.flush-failed')).toEqual([]);
    expect(all('cdc.resolved', 5.1, 30)).toEqual([]);
    expect(all('cdc.resolved', 30)).not.toEqual([]);
    expect(engine.violations).toEqual([]);
  });

  test.each(['kill', 'pause'])('find the next leader of PD after a %s', (how) => {
    const { all, first } = run({ seconds: 40, cluster: THREE_PDS, script: [`5s ${how} process=pd-leader`] });
    const elected = first('pd.elected', 5).s;
    const served = all('tso.granted', elected, elected + 7).map(({ to }) => to);
    expect(served).toEqual(expect.arrayContaining(['store-1', 'store-2', 'store-3']));
  });

  test('are not excused for a round that hangs, although they do not ask PD meanwhile', () => {
    const story = storyOf('silent-store', { rules: { off: ['R-EARLY-QUORUM'] } });
    const bank = `workload=${JSON.stringify([{ ...BANK, thinkUs: '50ms' }])}`;
    expect(playToEnd(story, [], [bank]).violations[0]?.check).toBe('resolved-ts-progress');
  });

  test('take raw keys that are typed by hand, and the changefeed carries them', () => {
    const script = [
      '5s cas key=a value=1',
      '7s transferLeader region=1 store=2',
      '8s put key=a value=2',
      '9s transferLeader region=1 store=3',
      '10s batchPut pairs="a=3,b=4"',
    ];
    const { engine, all } = run({
      cluster: ALL_KEYS,
      workload: [{ ...BANK, endAtUs: 10 * US_PER_S }],
      script,
    });
    expect(all('raw.stamped').filter(({ store }) => store <= 3)).toHaveLength(3);
    expect(engine.violations).toEqual([]);
    expect(engine.report().downstream).toMatchObject({ equal: true });
  });
});

test.each(CATALOGUE.map(({ id }) => id).filter((id) => id.startsWith('rawkv-case-')))(
  '%s needs no safe interval where each write asks PD @full',
  (id) => {
    const engine = playToEnd(withoutTimestampCache(storyOf(id)));
    expect(engine.violations).toEqual([]);
    expect(engine.report().outcome.result).toBe('ok');
  },
);
