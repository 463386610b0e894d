import { describe, expect, it } from 'vitest';
import { placeRegion, storesToAdd } from './choose.ts';
import type { Replica } from './fit.ts';
import { fitRegion, areAllRulesSatisfied, mayReplaceReplica } from './fit.ts';
import type { LabelConstraint } from './labels.ts';
import { distinctScore, isolationScore, meetsConstraints, parseLabels } from './labels.ts';
import type { PlacementRule } from './rules.ts';
import {
  buildRuleList,
  defaultRule,
  leaderZoneRules,
  ruleBoundsIn,
  ruleName,
  rulesForRange,
} from './rules.ts';

const LEVELS = ['zone', 'host'];

/** Makes a replica whose name gives its labels: `a1` is in zone a, on host 1. */
function replicaIn(name: string, role: Replica['role'] = 'follower') {
  return { name, role, labels: { zone: name.slice(0, 1), host: name.slice(1) } };
}

const names = (some: readonly { name: string }[]) => some.map(({ name }) => name).join(' ');
const rule = (id: string, more: Partial<PlacementRule> = {}): PlacementRule => ({
  id,
  role: 'voter',
  count: 1,
  ...more,
});
const inZone = (zone: string): LabelConstraint[] => [{ key: 'zone', op: 'in', values: [zone] }];

describe('labels', () => {
  it.each([
    ['in', 'zone', true],
    ['in', 'ZONE', true],
    ['in', 'rack', false],
    ['notIn', 'zone', false],
    ['notIn', 'rack', true],
    ['exists', 'host', true],
    ['exists', 'constructor', false],
    ['notExists', 'host', false],
  ] as const)('%s %s: %s', (op, key, meets) => {
    expect(meetsConstraints(replicaIn('a1'), [{ key, op, values: ['a'] }])).toBe(meets);
  });

  it.each(['engine', 'exclusive', '$mode'])('%s must be asked for', (key) => {
    const store = { labels: { zone: 'a', [key]: 'x' } };
    expect(meetsConstraints(store, inZone('a'))).toBe(false);
    expect(meetsConstraints(store, [{ key, op: 'exists' }])).toBe(true);
  });

  it('weigh a zone above all hosts, and know neither case nor what is missing', () => {
    expect(isolationScore([replicaIn('a1'), replicaIn('a2'), replicaIn('b1')], LEVELS)).toBe(201);
    expect(distinctScore(replicaIn('a1'), [replicaIn('A1'), { labels: {} }], LEVELS)).toBe(0);
  });

  it('are read from text', () => {
    expect(parseLabels('host=h1, engine=tiflash')).toEqual({ host: 'h1', engine: 'tiflash' });
    for (const text of ['', 'host', 'a=1,A=2', 'a=b=c', 'a=b c']) expect(parseLabels(text), text).toBeNull();
  });
});

describe('the rules of a range', () => {
  const rules = [
    rule('late', { group: 'g', index: 2, startKey: 'c', endKey: 'k' }),
    rule('wins', { group: 'g', index: 1, override: true, startKey: 'f', endKey: 'k' }),
    rule('early', { group: 'g', startKey: 'c', endKey: 'p' }),
    rule('default'),
  ];
  const of = (list: ReturnType<typeof buildRuleList>, startKey: string, endKey: string) =>
    rulesForRange(list, { startKey, endKey }).map(ruleName).join(' ');

  it('are in the order of groups and indexes, less what is overridden', () => {
    const list = buildRuleList(rules);
    expect([of(list, '', 'c'), of(list, 'c', 'd'), of(list, 'f', 'k'), of(list, 'p', '')]).toEqual([
      ...['pd/default', 'g/early g/late pd/default', 'g/wins g/late pd/default', 'pd/default'],
    ]);
    expect(of(buildRuleList(rules, [{ id: 'g', index: 1, override: true }]), 'c', 'd')).toBe(
      'g/early g/late',
    );
    expect(of(buildRuleList(rules, [{ id: 'g', override: true }]), 'k', 'p')).toBe('g/early pd/default');
  });

  it('are none across a bound', () => {
    expect(of(buildRuleList(rules), 'd', 'g')).toBe('');
    expect(ruleBoundsIn(buildRuleList(rules), { startKey: 'c', endKey: 'p' })).toEqual(['f', 'k']);
  });

  it('give a leading zone its share of the voters', () => {
    const counts = (count: number, stores: string) =>
      leaderZoneRules(
        'b',
        defaultRule(count),
        stores.split(' ').map((name) => replicaIn(name)),
      ).map((each) => `${each.id} ${each.count}`);
    expect(counts(3, 'a1 a2 b1 b2 c1')).toEqual(['leader 1', 'other-zones 2']);
    expect(counts(5, 'a1 a2 b1 b2 c1 c2')).toEqual(['leader 1', 'leader-zone 1', 'other-zones 3']);
    expect(counts(3, 'a1 a2 c1')).toEqual(['default 3']);
  });
});

describe('a fit', () => {
  const three = defaultRule(3, { locationLabels: LEVELS });

  it('leaves over the worst isolated, and of equals the last', () => {
    expect(
      names(fitRegion([replicaIn('a1'), replicaIn('a2'), replicaIn('b1'), replicaIn('c1')], [three]).orphans),
    ).toBe('a2');
  });

  it('puts roles before isolation', () => {
    expect(
      names(
        fitRegion([replicaIn('c1', 'learner'), replicaIn('a1'), replicaIn('a2'), replicaIn('b1')], [three])
          .orphans,
      ),
    ).toBe('c1');
  });

  it('leaves a later rule the replica that it needs', () => {
    const fit = fitRegion(
      [replicaIn('a1', 'leader'), replicaIn('b1')],
      [rule('any'), rule('a', { constraints: inZone('a') })],
    );
    expect(fit.fits.map(({ replicas }) => names(replicas))).toEqual(['b1', 'a1']);
    expect(areAllRulesSatisfied(fit)).toBe(true);
  });

  it('allows a move that isolates no worse', () => {
    const from = replicaIn('a1');
    const fit = fitRegion([from, replicaIn('b1'), replicaIn('c1')], [three]);
    expect(
      [replicaIn('a2'), replicaIn('d1'), replicaIn('b2')].map((to) => mayReplaceReplica(fit, from, to)),
    ).toEqual([true, true, false]);
  });
});

describe('the stores for a replica', () => {
  const [others, stores] = [
    [replicaIn('a1'), replicaIn('b1')],
    [replicaIn('a1'), replicaIn('a2'), replicaIn('b2')],
  ];

  it('are all of the best isolated, and none below the isolation level', () => {
    expect(names(storesToAdd(rule('r', { locationLabels: LEVELS }), others, stores))).toBe('a2 b2');
    expect(
      storesToAdd(rule('r', { locationLabels: LEVELS, isolationLevel: 'zone' }), others, stores),
    ).toEqual([]);
  });

  it('of a new Region leave a later rule its only store', () => {
    const rules = [rule('any'), rule('a', { constraints: inZone('a') }), rule('more')];
    expect(placeRegion(rules, others).map(({ store }) => store?.name)).toEqual(['b1', 'a1', undefined]);
  });
});
