// @module-tag long

import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../scenario/document/parse.ts';
import { engineOf, playScript } from '../testing.ts';

const SKIP = 'resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=now';

describe('damage that the user chose', () => {
  it('of a skip is the keys that the downstream cluster lacks', () => {
    const engine = playScript('dr-nothing', 12, ['2.5s pauseChangefeed changefeed=cf-1', `7.9s ${SKIP}`]);
    const { ok, damage, downstream, warnings } = engine.report();
    expect(ok).toBe(true);
    expect(downstream).toMatchObject({ equal: false, compared: 10, stale: 6 });
    expect(damage).toMatchObject([{ cause: `at=7.9s ${SKIP}`, size: 6, unit: 'keys' }]);
    expect(damage[0]?.keys).toHaveLength(6);
    expect(warnings).toEqual([expect.stringMatching(/^damage from "at=7.9s resume.*6 keys left stale/)]);
  });

  it('is the same when a changefeed is removed and made again later', () => {
    const again = '7.9s createChangefeed changefeed=cf-1';
    const report = playScript('dr-nothing', 12, ['2.5s removeChangefeed changefeed=cf-1', again]).report();
    expect(report).toMatchObject({ ok: true, downstream: { equal: false } });
    expect(report.damage).toMatchObject([{ cause: `at=${again}`, size: report.downstream?.stale }]);
  });

  it('of a skip into a topic is the changes left out, and the views that read it are a violation', () => {
    const script = ['2s pauseChangefeed changefeed=cf-1', `4s ${SKIP}`];
    const { ok, damage, checks } = playScript('ckpt-whole-way', 7, script).report();
    expect(ok).toBe(false);
    expect(damage).toMatchObject([{ check: 'target-completeness', unit: 'changes', cause: `at=4s ${SKIP}` }]);
    expect(checks.filter(({ first }) => first !== null)).toMatchObject([
      { id: 'stream-content', first: { possibleCauses: [`at=4s ${SKIP}`] } },
    ]);
  });

  it('of a topic that has no changefeed for a while is the changes in between', () => {
    const skipped = (startTs: string) => {
      const sink = 'kafka://kafka-1:9092/bank?protocol=canal-json';
      const again = `2s createChangefeed changefeed=cf-2 startTs=${startTs} sink=${sink}`;
      const report = playScript('mq-consumer', 3.5, [
        '1.5s removeChangefeed changefeed=cf-1',
        again,
      ]).report();
      expect(report.ok).toBe(true);
      return report.damage.filter(({ check }) => check === 'target-completeness');
    };
    expect(skipped('now')).toMatchObject([
      { unit: 'changes', cause: expect.stringContaining('cf-2') as string },
    ]);
    expect(skipped('beginning')).toEqual([]);
  });

  it.each([
    ['dr-syncpoint', 'point-in-time'],
    ['dr-redo', 'redo-coverage'],
  ])('is none of a second changefeed over the same keys in %s, which violates %s', (story, check) => {
    const second = '3.2s createChangefeed changefeed=cf-2';
    const { ok, damage, checks } = playScript(story, 6, [second]).report();
    expect([ok, damage.filter((each) => each.check === check)]).toEqual([false, []]);
    expect(checks.find(({ id }) => id === check)?.first?.possibleCauses).toEqual([`at=${second}`]);
  });

  it('is not the views that a changefeed of other keys leaves short, after it has taken their topic over', () => {
    const sink = 'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true';
    const script = [
      '0.1s removeChangefeed changefeed=cf-1',
      `1s createChangefeed changefeed=cf-2 startKey=t1_r7 sink=${sink}`,
    ];
    expect(playScript('ckpt-whole-way', 4.5, script).violations[0]).toMatchObject({
      check: 'stream-content',
      possibleCauses: [{ says: ['do.create-changefeed', 'cf-2'] }],
    });
  });

  it('is none after a plain pause', () => {
    const script = ['1s pauseChangefeed changefeed=cf-1', '2s resumeChangefeed changefeed=cf-1'];
    expect(playScript('dr-nothing', 4, script).report()).toMatchObject({ damage: [], warnings: [] });
  });
});

function reportOf(document: object) {
  const scenario = parseScenario({ v: 1, id: 'verdict', ...document });
  if (!scenario.ok) throw new Error(scenario.error);
  const engine = engineOf(scenario.value, false);
  engine.advance(scenario.value.untilUs);
  return engine.report();
}

it('keys that linearizability gave up are named as not judged', () => {
  const workload = [
    { kind: 'ycsb', id: 'one-key', threads: 20, records: 1, startAtUs: '600ms', endAtUs: '620ms' },
  ];
  const { ok, notJudged, checks, workload: done } = reportOf({ untilUs: '700ms', workload });
  expect(ok).toBe(true);
  expect(notJudged).toMatchObject([{ check: 'linearizability', unit: 'answers' }]);
  expect(notJudged[0]?.keys).toHaveLength(1);
  const judged = checks.find(({ id }) => id === 'linearizability')?.evaluations ?? 0;
  expect(judged + (notJudged[0]?.size ?? 0)).toBe(done.acked);
});

describe('no figure is invented', () => {
  it('for a key that has expired in both clusters', () => {
    const storage = 's3://backup/monday';
    const commands = [
      { at: '2s', do: 'put', key: 'j', value: 'x', ttl: '4s' },
      { at: '2s', do: 'put', key: 'k', value: 'y' },
      { at: '4s', do: 'backup', storage },
      { at: '8s', do: 'restore', storage },
    ];
    const { downstream } = reportOf({ untilUs: '12s', cluster: { recovery: { az: 'az-3' } }, commands });
    expect(downstream).toEqual({ compared: 1, missing: 0, extra: 0, stale: 0, equal: true });
  });

  it('for a switchover that still waits', () => {
    const script = ['2.9s pause process=r-store-101', '3s switchover'];
    const { recovery } = playScript('dr-switchover', 5, script).report();
    expect(recovery).toMatchObject({ way: 'switchover', rtoMs: null, rpoMs: 0, lostTxns: 0, tornTxns: 0 });
  });
});
