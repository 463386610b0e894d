// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { isDeepEqual } from '../../src/base/deep-equal.ts';
import { Rng } from '../../src/base/rng.ts';
import { applyEdit, type ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { newScenario, PRESETS, presetScenario } from '../../src/scenario/builder/presets.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { drawsOf } from '../matrix.ts';
import { editsOf } from './possible-edits.ts';
import { sideEffectsOf } from './side-effects.ts';

/** Flattens a document into named facts. It shares no code with the builder's own diff, so that it can serve as the oracle. */
function factsOf({ cluster, config, workload, commands, ...rest }: ScenarioDoc): Map<string, unknown> {
  const writers = workload.filter(({ kind }) => kind !== 'reads');
  const isOfThreeTables = writers.map(({ id }) => id).join() === 'load,journal,audit';
  const { azs, stores, captures, pd, placement, recovery, changefeeds, distances, splitKeys } = cluster;
  const rules = placement?.rules ?? [];
  const cityOf = (rule: (typeof rules)[number] | undefined) => rule?.constraints?.[0]?.values?.[0];
  const voting = rules.filter(({ role }) => role !== 'follower');
  const leading =
    rules.find(({ role }) => role === 'leader') ?? (voting.length < rules.length ? voting[0] : undefined);
  const servers = {
    stores: stores.map(({ az }) => az),
    captures: captures.map(({ az }) => az),
    PD: [pd.az, ...pd.otherAzs],
  };
  const isSite = (zone: string) => zone === recovery?.az && !Object.values(servers).flat().includes(zone);
  const roundTrip = (a: string, b: string) =>
    Math.max(
      distances?.find(({ between }) => between.includes(a) && between.includes(b))?.roundTripUs ??
        2 * config.net.crossAzUs,
      isSite(a) || isSite(b) ? 2 * config.net.crossClusterUs : 0,
    );
  const load = workload.find(({ kind }) => kind !== 'reads');
  const reads =
    (load?.kind === 'mixed' ? load.readPercent : 0) + (load?.kind === 'bank' ? load.sumPercent : 0);
  const facts: (readonly [string, unknown])[] = [
    ...azs.flatMap(({ id }, i): (readonly [string, unknown])[] => [
      ...Object.entries(servers).map(
        ([kind, zones]) => [`${kind} in ${id}`, zones.filter((zone) => zone === id).length] as const,
      ),
      ...azs.slice(i + 1).map((other) => [`round trip ${id} ${other.id}`, roundTrip(id, other.id)] as const),
    ]),
    ...azs.flatMap(({ city }) => {
      const count = rules.reduce((sum, rule) => sum + (cityOf(rule) === city ? rule.count : 0), 0);
      return city === undefined || rules.length === 0 ? [] : [[`replicas in ${city}`, count] as const];
    }),
    ...changefeeds.flatMap(({ id, sink, redo, syncpointIntervalUs, filter, spans, splitKeys: keys = [] }) =>
      Object.entries({ sink, redo, syncpoints: syncpointIntervalUs, filter, spans: spans + keys.length }).map(
        ([name, value]) => [`${name} of ${id}`, value] as const,
      ),
    ),
    ...workload.flatMap((spec) => (spec.kind === 'reads' ? [[`reader ${spec.id}`, spec] as const] : [])),
    ['leaders in', cluster.leaderAz ?? cityOf(leading)],
    ['placement rules', placement !== undefined],
    ['priorities', pd.priorities !== undefined],
    ['number of replicas', cluster.replicas],
    ['number of Regions', splitKeys.length],
    ['downstream cluster', recovery],
    ['clients', cluster.clientAz],
    ['etcd', cluster.etcd],
    ['the load', load?.kind],
    [
      'number of threads',
      isOfThreeTables ? writers.reduce((sum, { threads }) => sum + threads, 0) : load?.threads,
    ],
    ['read ratio', reads > 5 ? reads : 0],
    ['command| at \\d', commands],
    ['timers', { ...config, net: null, pd: { ...config.pd, maxReplicas: 0 } }],
    ['anything else', rest],
  ];
  return new Map(facts);
}

/** Returns a predicate for the facts (see `factsOf`) that an edit is meant to change. */
function askedBy(
  edit: ScenarioEdit,
  before: ScenarioDoc,
  typed: ReadonlySet<string>,
): (fact: string) => boolean {
  const { cluster } = before;
  const roundTripsOf = (zones: readonly string[], toClients: boolean) => (fact: string) => {
    const [, , ...ends] = fact.split(' ');
    const isTyped = typed.has(fact) && !(toClients && ends.includes(cluster.clientAz));
    return fact.startsWith('round trip') && ends.some((zone) => zones.includes(zone)) && !isTyped;
  };
  const among =
    (...starts: readonly string[]) =>
    (fact: string) =>
      starts.some((start) => fact.startsWith(start));
  const firstRules = cluster.placement === undefined ? ['placement rules'] : [];
  const kindName = (kind: string) => ({ capture: 'captures', pd: 'PD' })[kind] ?? 'stores';
  switch (edit.do) {
    case 'moveZone':
      return roundTripsOf([edit.zone], true);
    case 'moveCity':
      return roundTripsOf(
        cluster.azs.flatMap(({ id, city }) => (city === edit.city ? id : [])),
        true,
      );
    case 'toCity':
      return (fact) => roundTripsOf([edit.zone], false)(fact) || firstRules.includes(fact);
    case 'distance':
      return among(`round trip ${edit.between.join(' ')}`);
    case 'addZone':
    case 'addCity':
      return among(...firstRules);
    case 'addServer':
      return among(`${kindName(edit.kind)} in ${edit.zone}`);
    case 'removeServer':
      return among(kindName(edit.kind));
    case 'leaders':
    case 'leaderCity':
      return among('leaders in', 'priorities', ...firstRules);
    case 'cityReplicas':
      return among(`replicas in ${edit.city}`, 'number of replicas', ...firstRules);
    case 'load':
      return among(
        'the load',
        ...(edit.load === 'none' || !factsOf(before).get('the load') ? ['number of threads'] : []),
      );
    case 'target':
      return among(`sink of ${edit.changefeed}`, ...(edit.target === 'tikv' ? ['downstream cluster'] : []));
    case 'redo':
    case 'spans':
    case 'syncpoints':
      return among(`${edit.do} of ${edit.changefeed}`);
    case 'moveReader':
    case 'readPolicy':
      return among(`reader ${edit.reader}`);
    default: {
      const facts: Partial<Record<ScenarioEdit['do'], string>> = {
        clients: 'clients',
        regions: 'number of Regions',
        replicas: 'number of replicas',
        table: 'filter',
        threads: 'number of threads',
        reads: 'read ratio',
        addChangefeed: 'downstream cluster',
        addCommand: 'command',
        moveCommand: 'command',
        removeCommand: 'command',
        loseCity: 'command',
      };
      return (fact) => fact.startsWith(facts[edit.do] ?? '?');
    }
  }
}

/** Returns the pattern that the builder's notice must match when a fact changes. It omits ids, which the page replaces by names. */
const wordsFor = (fact: string) =>
  new RegExp(/^(round trip|\w+ in|reader)/.exec(fact)?.[0] ?? fact.replace(/ of cf-.*/, ''));

test('in random sequences of edits, every difference was asked for or is announced', () => {
  const starts = [newScenario(''), newScenario(''), ...PRESETS.map((preset) => presetScenario(preset, ''))];
  const silent = new Map<string, string>();
  for (let seed = 1; seed <= drawsOf(180); seed++) {
    const rng = Rng.fromSeed(seed);
    const pick = <T>(all: readonly T[]) => must(all[rng.below(all.length)], 'a choice');
    const typed = new Set<string>();
    let before = pick(starts);
    for (let step = 0; step < 25; step++) {
      const edit = pick(pick(editsOf(before)));
      const result = applyEdit(before, edit);
      if (!result.ok) continue;
      const after = result.value;
      const [was, now] = [factsOf(before), factsOf(after)];
      const isAsked = askedBy(edit, before, typed);
      const notice = sideEffectsOf(edit, before, after) ?? '';
      for (const [fact, value] of was) {
        if (!now.has(fact) || isDeepEqual(now.get(fact), value)) continue;
        if (!isAsked(fact) && !wordsFor(fact).test(notice))
          silent.set(
            `${edit.do}: ${wordsFor(fact).source}`,
            `${fact}, seed ${seed}, step ${step}: ${notice}`,
          );
        typed.delete(fact);
      }
      for (const fact of typed) if (!now.has(fact)) typed.delete(fact);
      if (edit.do === 'distance') typed.add(`round trip ${edit.between.join(' ')}`);
      before = after;
    }
  }
  expect(Object.fromEntries(silent)).toEqual({});
}, 60_000);
