// @module-tag long

import { expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { RECOVERY_METHODS } from '../../model/recovery.ts';
import { LIMIT_IDS } from '../../model/server-limits.ts';
import { DEFAULT_SINK, parseSinkUri } from '../../model/sink-uri.ts';
import { jsonSchemaText } from '../../scenario/document/json-schema.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { drawScenario } from './index.ts';
import { RANDOM_SCENARIO_OUTLINES } from './outlines.ts';
import { UNRANDOMIZED_SETTINGS, KNOWN_UNSAFE_SETTINGS, EXCLUDED_SETTING_VALUES } from './settings.ts';
import { STORY_CONFIG } from '../../scenario/library/story.ts';

const DRAWN = RANDOM_SCENARIO_OUTLINES.flatMap((plot) =>
  Array.from({ length: 80 }, (_, i) => drawScenario(plot, Rng.fromSeed(i).fork(plot.name))),
);

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly type?: string;
}

/** Lists each field that a document can have as `path`, and each value of a choice or flag as `path=value`. */
function possible(schema: Schema, path: string): string[] {
  const values = schema.type === 'boolean' ? [true] : (schema.enum ?? [schema.const ?? []].flat());
  return [
    path,
    ...values.map((value) => `${path}=${String(value)}`),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, each]) => possible(each, `${path}.${name}`)),
    ...[schema.items ?? [], schema.anyOf ?? [], schema.oneOf ?? []]
      .flat()
      .flatMap((each) => possible(each, path)),
  ];
}

function present(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => present(each, path));
  if (typeof value !== 'object' || value === null) return [path, `${path}=${String(value)}`];
  return [path, ...Object.entries(value).flatMap(([name, each]) => present(each, `${path}.${name}`))];
}

/** The fields of a document that are never drawn, including their subfields, each with the reason. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  '.$schema': 'for editors',
  '.timers': 'is written out as settings when it is read',
  '.v=1': 'is upgraded when it is read',
  '.beats': 'captions',
  '.clicks': 'do not affect the run',
  '.captioned': 'do not affect the run',
  '.rules': 'the plan of the hunt switches rules',
  '.commands': 'the nemesis draws them',
  '.cluster.changefeeds.filter': 'the nemesis draws it',
  '.stopWhenDrained': 'a trial ends by itself',
  '.stopOnViolation': 'a trial ends by itself',
  '.workload.cluster=upstream': 'the same as leaving it out',
  '.rehearsal': 'describes an imported cluster',
  '.cluster.azs.city': 'is a label of stores, which are drawn',
  '.cluster.pd.priorities': "moves PD's leader, as the nemesis does with resignPd",
  '.waitsUs': 'changes only what is reported',
  '.cluster.distances.typed': 'changes only what the builder does',
  '.basedOn': 'changes only what the page draws',
  '.cluster.regions': 'describes an imported cluster',
  '.cluster.firstNewIds': 'describes an imported cluster',
  '.cluster.stores.realId': 'describes an imported cluster',
  '.cluster.stores.isIdAssumed': 'describes an imported cluster',
  '.cluster.stores.down': 'describes an imported cluster',
  ...Object.fromEntries(
    Object.entries(EXCLUDED_SETTING_VALUES).map(([value, why]) => [`.config.${value}`, why]),
  ),
};

test('every drawn scenario is a valid document', () => {
  for (const scenario of DRAWN) expect(parseScenario(scenario)).toEqual({ ok: true, value: scenario });
});

test('everything that a document can have is drawn, or left out for a reason', () => {
  const drawn = new Set(DRAWN.flatMap((scenario) => present(scenario, '')));
  const isLeftOut = (path: string) =>
    Object.keys(LEFT_OUT).some(
      (out) => path === out || path.startsWith(`${out}.`) || path.startsWith(`${out}=`),
    );
  const all = new Set(possible(JSON.parse(jsonSchemaText()) as Schema, ''));
  expect(all.size).toBeGreaterThan(300);
  expect([...all].filter((path) => !drawn.has(path) && !isLeftOut(path))).toEqual([]);
});

test('every setting gets another value than its usual one', () => {
  const usual = present(STORY_CONFIG, '');
  const others = new Set(
    DRAWN.flatMap(({ config }) => present(config, '').filter((each) => !usual.includes(each))).map((each) =>
      each.slice(1, each.indexOf('=')),
    ),
  );
  const holes = Object.keys(EXCLUDED_SETTING_VALUES).map((each) => each.slice(0, each.indexOf('=')));
  const settings = usual.filter((each) => each.includes('=')).map((each) => each.slice(1, each.indexOf('=')));
  expect(
    settings.filter((each) => !others.has(each) && ![...UNRANDOMIZED_SETTINGS, ...holes].includes(each)),
  ).toEqual([]);
});

test('every sink, protocol, way of recovery and limit is drawn', () => {
  const sinks = DRAWN.flatMap(({ cluster }) => cluster.changefeeds).map(({ sink = DEFAULT_SINK }) => {
    const spec = parseSinkUri(sink);
    if (!spec.ok) throw new Error(spec.error);
    return 'protocol' in spec.value ? `${spec.value.kind} ${spec.value.protocol}` : spec.value.kind;
  });
  expect([...new Set(sinks)].sort()).toEqual([
    ...['blackhole', 'kafka canal-json', 'kafka open-protocol', 'mysql', 's3 canal-json', 's3 csv', 'tikv'],
  ]);
  const steps = DRAWN.flatMap(({ commands }) =>
    commands.map((each) => (each.do === 'recover' ? each.way : each.do)),
  );
  expect(steps).toEqual(expect.arrayContaining([...RECOVERY_METHODS, 'switchover', 'restore']));
  expect(new Set(DRAWN.flatMap(({ limits }) => Object.keys(limits ?? {})))).toEqual(new Set(LIMIT_IDS));
});

test('each known hole has its story', () => {
  for (const story of Object.values(KNOWN_UNSAFE_SETTINGS)) expect(libraryDoc(story), story).not.toBeNull();
});
