// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../src/base/assert.ts';
import { Rng } from '../src/base/rng.ts';
import { engineOf, storyOf } from '../src/engine/testing.ts';
import type { Report } from '../src/model/report.ts';
import { applyVariantChanges, NO_VARIANT_CHANGES } from '../src/scenario/document/variant.ts';
import type { VariantChanges } from '../src/scenario/document/variant.ts';
import { drawsOf } from './matrix.ts';

const KAFKA = 'kafka://kafka-1:9092/t?protocol=open-protocol';
const RAW_SINKS = ['tikv://', KAFKA, 'blackhole://'];
const TABLE_SINKS = ['s3://b/p?protocol=csv', 'mysql://root@mysql-1:3306/'];

function reportOf(story: string, changes: Partial<VariantChanges>): Report {
  const scenario = applyVariantChanges(storyOf(story), { ...NO_VARIANT_CHANGES, ...changes });
  if (!scenario.ok) throw new Error(scenario.error);
  const engine = engineOf(scenario.value, false);
  engine.advance(scenario.value.untilUs);
  expect(engine.refusals).toEqual([]);
  return engine.report();
}

/** A disk lies from `from`, and its process crashes at `crash` and comes back with an honest disk. */
const lieAndCrash = (process: string, from: number, crash: number) => [
  `at=${from}s fault id=l fault=lying-disk process=${process}`,
  `at=${crash}s kill process=${process}`,
  `at=${crash}s heal id=l`,
  `at=${(crash + 0.1).toFixed(1)}s restart process=${process}`,
];

describe('a loss of key c by a broken rule', () => {
  const UNRELATED: readonly ((at: number) => string[])[] = [
    (at) => [`at=${at}s createChangefeed changefeed=cf-2 startKey=a endKey=b`],
    (at) => [`at=${at}s createChangefeed changefeed=cf-2`],
    (at) => [`at=${at}s createChangefeed changefeed=cf-2 startKey=x sink=blackhole://`],
    (at) => lieAndCrash('pd-1', at, at),
    (at) => lieAndCrash('store-2', at, at),
    (at) => lieAndCrash('client-1', 0.1, at),
  ];

  test.each(Array.from({ length: drawsOf(60) }, (_, i) => i + 1))(
    'fails the run beside an unrelated command, into any sink: seed %i',
    (seed) => {
      const rng = Rng.fromSeed(seed);
      const pick = <T>(list: readonly T[]) => must(list[rng.below(list.length)], 'a choice');
      const sink = pick([...RAW_SINKS, ...TABLE_SINKS]);
      const changes = {
        off: ['R-RTS-HONOUR-DISCARD'],
        set: [`cluster.changefeeds.0.sink=${sink}`],
        do: pick(UNRELATED)(rng.between(6, 9) / 10),
      };
      expect(reportOf('merge-resolved-ts', changes).outcome.result, JSON.stringify(changes)).toBe('broken');
    },
  );

  test.each(RAW_SINKS)('does not happen with the rule, into %s', (sink) => {
    const { outcome } = reportOf('merge-resolved-ts', { set: [`cluster.changefeeds.0.sink=${sink}`] });
    expect(outcome).toMatchObject({ result: 'ok', delivery: [{ lacking: 0 }] });
  });
});

describe('a lying disk', () => {
  const off = ['R-ACK-AFTER-PERSIST'];

  test.each([
    ['of PD that lost nothing', lieAndCrash('pd-1', 1, 1)],
    ['of PD that lost its timestamps', lieAndCrash('pd-1', 0.2, 1.5)],
    ['of a store that lost nothing', lieAndCrash('store-2', 1, 1)],
  ])('%s does not excuse a lost log entry', (_, commands) => {
    const { violated } = reportOf('ack-before-disk', { off, do: commands }).outcome.safety;
    expect(violated).toContain('leader-completeness');
  });

  test('has the entries that it forgot as damage, and excuses nothing else', () => {
    const commands = lieAndCrash('store-3', 0.7, 0.9);
    const { damage, outcome } = reportOf('busy-feed', {
      off: ['R-CKPT-AFTER-FLUSH', 'R-SORT'],
      do: commands,
    });
    expect(damage.map(({ check }) => check)).toEqual(['log-kept']);
    expect(outcome.safety.violated).toContain('checkpoint-soundness');
  });

  test('on a majority is only a possible cause of the lost entries', () => {
    const lies = [2, 3].map((store) => `at=0.5s fault id=l${store} fault=lying-disk process=store-${store}`);
    const { ok, checks, outcome } = reportOf('ack-before-disk', { do: lies });
    expect(ok).toBe(false);
    expect(checks.find(({ id }) => id === 'leader-completeness')?.first?.possibleCauses).toEqual(lies);
    expect(outcome.safety.possibleCauses).toMatchObject([{ at: 500_000 }, { at: 500_000 }]);
  });

  test('is no possible cause of an earlier violation', () => {
    const changes = { off: ['R-FLUSH-LEADER'], do: lieAndCrash('pd-1', 4, 4.5) };
    const { safety } = reportOf('h1-transfer-without-flush', changes).outcome;
    expect([safety.violated.includes('causality'), safety.possibleCauses]).toEqual([true, undefined]);
  });
});

test('an unsafe recovery has its lost write as damage, and excuses no stale read', () => {
  const regions = '[{"voters":[1,2,3],"leader":2},{"voters":[4,5,6],"leader":4}]';
  const stores = JSON.stringify([1, 2, 3, 1, 2, 3].map((zone) => ({ az: `az-${zone}` })));
  const set = [`cluster.stores=${stores}`, `cluster.regions=${regions}`, 'commands=[]', 'workload=[]'];
  const commands = [
    ...['at=0.5s kill process=store-1', 'at=1s put key=a value=1'],
    ...['at=1.2s loseDisk store=2', 'at=1.2s loseDisk store=3', 'at=1.2s restart process=store-1'],
    ...['at=3.5s removeFailedStores stores="2,3"', 'at=6s get key=a'],
    ...[5, 6].map((store) => `at=6s fault id=d${store} fault=stall-disk process=store-${store}`),
    'at=6.1s put key=x value=1',
    ...[4, 5, 6].map((store) => `at=6.3s kill process=store-${store}`),
    ...[5, 6].flatMap((store) => [`at=6.4s heal id=d${store}`, `at=6.4s restart process=store-${store}`]),
    'at=9.5s get key=x',
  ];
  const staleReadsOf = (off: string[]) => {
    const { checks, damage } = reportOf('ack-before-disk', { set, do: commands, off });
    expect(damage).toMatchObject([{ keys: ['a'], unit: 'writes' }]);
    return checks.find(({ id }) => id === 'read-your-writes');
  };
  expect(staleReadsOf([])).toMatchObject({
    violations: 1,
    first: { possibleCauses: [expect.stringContaining('removeFailedStores')] },
  });
  expect(staleReadsOf(['R-ACK-AFTER-PERSIST'])).toMatchObject({ violations: 2 });
});

describe('while the load goes on', () => {
  const BANK = '[{"kind":"bank","id":"b","accounts":12,"threads":1,"thinkUs":"200ms","sumPercent":0}]';
  const bankInto = (sink: string, untilUs: string) => [
    ...[`cluster.changefeeds=[{"id":"cf-1","sink":"${sink}"}]`, `workload=${BANK}`],
    ...['commands=[]', `untilUs=${untilUs}`, 'stopWhenDrained=false'],
  ];

  test.each([KAFKA, 'blackhole://', 's3://b/p?protocol=csv&flush-interval=2s', 'mysql://root@mysql-1:3306/'])(
    'a former capture’s late write into %s is a violation',
    (sink) => {
      const freeze = ['at=2.4s pause process=capture-a', 'at=10s resume process=capture-a'];
      const changes = { set: bankInto(sink, '11s'), do: freeze, off: ['R-SUICIDE'] };
      expect(reportOf('lost-lease', changes).outcome.safety.violated).toContain('single-writer');
    },
  );

  test.each([
    ['tikv://', 'downstream-equality'],
    ['mysql://root@mysql-1:3306/', 'target-contents'],
  ])(
    'rows that a second changefeed sets back in %s violate %s, although the first is paused',
    (sink, check) => {
      const second = `at=4.2s createChangefeed changefeed=cf-2 startTs=500ms targetTs=2500ms sink=${sink}`;
      const set = [...bankInto(sink, '6s'), 'workload.0.accounts=20'];
      const { checks } = reportOf('lost-lease', {
        set,
        do: ['at=4s pauseChangefeed changefeed=cf-1', second],
      });
      expect(checks.find(({ id }) => id === check)?.first?.possibleCauses).toHaveLength(1);
    },
  );
});

describe.each(RAW_SINKS)('a changefeed into %s that is removed', (sink) => {
  const set = [`cluster.changefeeds.0.sink=${sink}`, 'commands=[]', 'untilUs=7s'];
  const resultAfter = (...commands: string[]) => reportOf('merge-resolved-ts', { set, do: commands }).outcome;
  const [put, pause] = ['at=2s put key=c value=1', 'at=1s pauseChangefeed changefeed=cf-1'];
  const remove = 'at=4s removeChangefeed changefeed=cf-1';
  const create = `at=4.5s createChangefeed changefeed=cf-2 startTs=beginning sink=${sink}`;
  const LEFT = { result: 'unjudged', notJudged: [{ says: ['unjudged.unfinished', 'cf-1', 1] }] };

  test('with a backlog is not ok, until another one takes over its keys', () => {
    expect(resultAfter(put, pause, remove)).toMatchObject(LEFT);
    expect(resultAfter(put, pause, remove, `${create} startKey=x`)).toMatchObject(LEFT);
    expect(resultAfter(put, pause, remove, create).result).toBe('ok');
  });

  test('after it has caught up is ok', () => {
    expect(resultAfter(put, remove).result).toBe('ok');
  });
});
