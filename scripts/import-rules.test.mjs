// @module-tag long

import { existsSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { everywhere } from './bans.mjs';
import { checkSources } from './check-sources.mjs';
import { readModule } from './module-facts.mjs';
import { listFiles, readSource, root } from './sources.mjs';

/** @param {Record<string, string>} sources */
const breachesIn = (sources) => checkSources(new Map(Object.entries(sources)), () => false);

describe('the tree', () => {
  test('keeps the import rules and the bans in every source file', { timeout: 240_000 }, () => {
    const files = [...listFiles('src'), ...listFiles('tests')];
    const sources = new Map(files.map((file) => [file, readSource(file)]));
    expect(sources.size).toBeGreaterThan(0);
    expect(checkSources(sources, (file) => existsSync(path.join(root, file)))).toEqual([]);
  });

  test('has no marks and suppressions in scripts and end-to-end tests either', () => {
    const found = [...listFiles('scripts'), ...listFiles('e2e')].flatMap((file) =>
      everywhere(readModule(file, readSource(file))).map(({ line, what }) => `${file}:${line}: ${what}`),
    );
    expect(found).toEqual([]);
  });
});

test('the file of real times may convert dates, but read neither the clock nor the time zone', () => {
  const breaches = (/** @type {string} */ code) =>
    breachesIn({ 'src/dump/time.ts': `export const a = ${code};` });
  expect(breaches('[Date.UTC(2024), new Date(0).toISOString(), BigInt(1)]')).toEqual([]);
  for (const code of ['Date.now()', 'new Date().toISOString()', 'new Date(0).getHours()'])
    expect(breaches(code)).toHaveLength(1);
});

describe('imports', () => {
  test('that go down the list pass', () => {
    const clean = breachesIn({
      'src/base/hash.ts': 'export const hash32 = () => 0;',
      'src/model/ids.ts': "import { hash32 } from '../base/hash.ts'; export const id = hash32();",
      'src/systems/pd/msg.ts': "import { id } from '../../model/ids.ts'; export const pd = id;",
      'src/systems/timestamps/tso.ts': "import { id } from '../../model/ids.ts'; export const tso = id;",
      'src/systems/tikv/store.ts':
        "import { pd } from '../pd/msg.ts'; import { tso } from '../timestamps/tso.ts'; export const s = [pd, tso];",
      'src/worker/protocol.ts': 'export interface Client { readonly open: boolean }',
      'src/ui/panels/log.tsx':
        "import type { Client } from '../../worker/protocol.ts'; import { create } from 'zustand'; export const d: Client | typeof create = create;",
    });
    expect(clean).toEqual([]);
  });

  test.each([
    ['a pure core that sees the model', 'src/raft/core.ts', '../model/ids.ts', 'src/raft/ sees only'],
    ['a page that sees the engine', 'src/ui/shell/a.tsx', '../../engine/run.ts', 'src/ui/shell/ sees only'],
    [
      'a page that sees more of the worker than its types',
      'src/ui/state/a.ts',
      '../../worker/client.ts',
      'src/ui/state/',
    ],
    ['a story view that sees the dock', 'src/ui/story/a.tsx', '../dock/b.tsx', 'src/ui/story/ sees only'],
    [
      'a feature that sees another one of its row',
      'src/ui/hunt/a.ts',
      '../course/b.ts',
      'src/ui/hunt/ sees only',
    ],
    ['a file of the page outside its listed folders', 'src/ui/attic/a.ts', '../base/b.ts', 'in no folder'],
    ['a check that shares code with what it judges', 'src/checks/a.ts', '../raft/quorum.ts', 'src/checks/'],
    ['a server that sees into another', 'src/systems/ticdc/a.ts', '../tikv/store.ts', 'src/systems/ticdc/'],
    ['a raft store that knows who listens', 'src/systems/tikv/raftstore/a.ts', '../cdc/b.ts', 'never'],
    ['a way past an entry point', 'src/engine/run/a.ts', '../recovery/tools.ts', 'the entry point is'],
    ['a kernel that knows a fault', 'src/sim/a.ts', '../faults/cut.ts', 'src/sim/'],
    [
      'a production file that uses a test bench',
      'src/systems/pd/a.ts',
      '../testing/bench.ts',
      'src/systems/pd/',
    ],
  ])('%s is a breach', (_what, from, specifier, words) => {
    const target = path.posix.join(path.posix.dirname(from), specifier);
    const forms = [
      `import { x } from '${specifier}'; export const y = x;`,
      `import type { X } from '${specifier}'; export type Y = X;`,
      `export * from '${specifier}';`,
      `export type Y = import('${specifier}').X;`,
      `export const y = () => import('${specifier}');`,
      `export const y = new URL('${specifier}', import.meta.url);`,
    ];
    for (const form of forms) {
      const breaches = breachesIn({ [from]: form, [target]: 'export const x = 1; export type X = 1;' });
      expect(breaches, form).toHaveLength(1);
      expect(breaches[0]).toContain(words);
    }
  });

  test('of a test bench are open to a test', () => {
    const sources = {
      'src/systems/pd/a.test.ts':
        "import { test } from 'vitest'; import { x } from '../testing/bench.ts'; test('x', () => x);",
      'src/systems/testing/bench.ts': 'export const x = 1;',
    };
    expect(breachesIn(sources)).toEqual([]);
  });

  test('of every layer are open to a test in tests/, and to no other file', () => {
    const layers = { 'src/engine/a.ts': '', 'src/ui/base/b.ts': '' };
    const both = "import '../src/engine/a.ts'; import '../src/ui/base/b.ts';";
    expect(breachesIn({ ...layers, 'tests/both.test.ts': both })).toEqual([]);
    expect(breachesIn({ ...layers, 'src/both.ts': both })).toHaveLength(2);
    expect(breachesIn({ ...layers, 'src/ui/base/b.test.ts': "import '../../engine/a.ts';" })).toHaveLength(1);
  });

  test('of a package that the folder has no business with are a breach', () => {
    expect(breachesIn({ 'src/sim/a.ts': "import fs from 'node:fs'; export const f = fs;" })).toHaveLength(1);
    expect(
      breachesIn({ 'src/engine/a.ts': "import { create } from 'zustand'; export const f = create;" }),
    ).toHaveLength(1);
  });

  test('of a file that is not there, or with a computed path, are a breach', () => {
    expect(breachesIn({ 'src/sim/a.ts': "import './gone.ts';" })[0]).toContain('which is not there');
    expect(breachesIn({ 'src/ui/base/a.ts': 'export const f = (p: string) => import(p);' })[0]).toContain(
      'computed',
    );
  });

  test('that close a cycle are a breach, unless only types go round', () => {
    /** @param {string} how */
    const round = (how) => ({
      'src/sim/a.ts': `import ${how} { b } from './b.ts'; export const a = 1; export type A = typeof b;`,
      'src/sim/b.ts': "import { c } from './c.ts'; export const b = c;",
      'src/sim/c.ts': "import { a } from './a.ts'; export const c = a;",
    });
    expect(breachesIn(round(''))).toEqual([
      'import cycle: src/sim/a.ts → src/sim/b.ts → src/sim/c.ts → src/sim/a.ts',
    ]);
    expect(breachesIn(round('type'))).toEqual([]);
  });

  test('from a folder that the rules do not name are a breach', () => {
    expect(
      breachesIn({ 'src/attic/a.ts': "import '../base/hash.ts';", 'src/base/hash.ts': '' })[0],
    ).toContain('in no folder');
  });
});

describe('where a run is computed', () => {
  test.each([
    'const t = Date.now();',
    'const t = new Date(0);',
    'const t = performance.now();',
    'const r = Math.random();',
    'const r = Math.log(2);',
    "const r = Math['pow'](2, 3);",
    'const { pow } = Math;',
    'const r = 2 ** 3;',
    'let r = 2; r **= 3;',
    'const r = 10n;',
    'const r = BigInt(1);',
    'setTimeout(() => 1, 5);',
    "const c = 'a'.localeCompare('b');",
    'const c = (1).toLocaleString();',
    "const c = new Intl.Collator('en');",
    'const t = globalThis.Date;',
    "console.log('x');",
    'const w = { Date };',
  ])('%s is a breach', (line) => {
    expect(breachesIn({ 'src/sim/a.ts': `${line}\nexport {};` })).toHaveLength(1);
    expect(breachesIn({ 'src/sim/a.test.ts': `${line}\nexport {};` })).toEqual([]);
  });

  test('names that only look like a clock pass', () => {
    const source =
      'export const row = { Date: 1, performance: 2 };\n' +
      'export interface Row { readonly Date: number }\n' +
      'export const words = `Date.now() and 2 ** 3`; // Math.random() is not used here\n' +
      'export const x = [row.Date, Math.floor(1.5), Math.imul(2, 3), Math.sqrt(4)];\n';
    expect(breachesIn({ 'src/sim/a.ts': source })).toEqual([]);
  });
});

describe('a drawing', () => {
  test('may use inexact math, but no clock and no chance', () => {
    const breaches = (/** @type {string} */ code) =>
      breachesIn({ 'src/tracks/a.ts': `export const a = ${code};` });
    expect(breaches('Math.log(2) ** 3')).toEqual([]);
    for (const code of ['Math.random()', "Math['random']()", 'Date.now()'])
      expect(breaches(code)).toHaveLength(1);
  });

  test.each(['src/engine/a.ts', 'src/hunt/a.ts', 'src/scenario/a.ts'])('lends %s only its types', (file) => {
    const breaches = (/** @type {string} */ how) =>
      breachesIn({
        [file]: `import ${how} { b } from '../scenario/write-up/b.ts'; export type A = typeof b;`,
        'src/scenario/write-up/b.ts': 'export const b = Math.log(2);',
      });
    expect(breaches('type')).toEqual([]);
    expect(breaches('')).toEqual([expect.stringContaining('must not reach a run')]);
  });
});

describe('anywhere', () => {
  test.each([
    ['let x: any = 1; export { x };', '`any`'],
    ['export const x = 1 as unknown as string;', '`as unknown as`'],
    ['export enum Colour { Red }', 'an enum'],
    ['// TO' + 'DO later\nexport {};', 'comment with TO' + 'DO'],
    ['/* FIX' + 'ME */ export {};', 'comment with FIX' + 'ME'],
    ['// @ts-' + 'ignore\nexport const x = 1;', '@ts-' + 'ignore'],
    ['// oxlint-' + 'disable-next-line\nexport const x = 1;', 'oxlint-' + 'disable'],
  ])('%s is a breach', (source, words) => {
    for (const file of ['src/ui/base/a.ts', 'src/sim/a.ts', 'src/sim/a.test.ts']) {
      const breaches = breachesIn({ [file]: source });
      expect(breaches).toHaveLength(1);
      expect(breaches[0]).toContain(words);
    }
  });

  test('a worker is started by the root of the page and by the jobs of the runner only', () => {
    const source = 'export const w = new Worker("x");';
    expect(breachesIn({ 'src/ui/base/a.ts': source })).toHaveLength(1);
    expect(breachesIn({ 'src/app/main.ts': source })).toEqual([]);
    expect(breachesIn({ 'src/cli/jobs.ts': source })).toEqual([]);
    expect(breachesIn({ 'src/cli/sweep/sweep.ts': source })).toHaveLength(1);
  });
});

test('the page and the command line work out no verdict, latency or lag', () => {
  const verdict = 'export const ok = (frame) => frame.checks.every((check) => check.violations === 0);';
  const lag = 'export const lag = (frame) => frame.changefeeds[0].checkpointLagUs;';
  const latency = "import { latencyOf } from '../../model/journal.ts';\nexport const took = latencyOf;";
  const journal = { 'src/model/journal.ts': 'export const latencyOf = 1;' };
  expect(breachesIn({ 'src/cli/a.ts': verdict })).toEqual([
    expect.stringContaining('violations: read the outcome'),
  ]);
  expect(breachesIn({ 'src/ui/base/a.ts': lag })).toHaveLength(1);
  expect(breachesIn({ ...journal, 'src/ui/builder/a.ts': latency })).toHaveLength(1);
  expect(breachesIn({ ...journal, 'src/ui/chart/a.ts': latency, 'src/engine/a.ts': verdict })).toEqual([]);
});

test.each(['(row) => row.heldBy', '({ heldBy }) => heldBy', "(says) => says[0] === 'held.no-quorum'"])(
  'the page derives no cause from what a server says of itself: %s',
  (code) => {
    const source = `export const why = ${code};`;
    expect(breachesIn({ 'src/ui/tide/a.ts': source })).toContainEqual(
      expect.stringContaining('heldBy: read the outcome'),
    );
    expect(breachesIn({ 'src/engine/a.ts': source })).toEqual([]);
  },
);

test.each([
  ["'It is [[|lost]].'", 1],
  ['`[[|${String(1)}]]`', 1],
  ['marked`[[|${String(1)}]]`', 0],
])('a sentence with marks needs its tag: %s', (code, breaches) => {
  expect(breachesIn({ 'src/ui/tide/a.ts': `export const words = ${code};` })).toHaveLength(breaches);
});
