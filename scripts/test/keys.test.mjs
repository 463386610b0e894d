import { describe, expect, test } from 'vitest';
import { keysOf } from './keys.mjs';

/** A project whose test loads one module, and through it a second. */
const PROJECT = {
  'package-lock.json': '{}',
  'README.md': '',
  'src/a.test.ts': "import { a } from './a.ts';\nimport type { T } from './types.ts';",
  'src/a.ts': "export { b as a } from './b.ts';\nexport type { T } from './types.ts';",
  'src/b.ts': 'export const b = 1;',
  'src/types.ts': 'export type T = 1;',
  'src/data/one.json': '1',
  'src/data/two.json': '2',
};

/** @param {Record<string, string>} files @param {NodeJS.ProcessEnv} [env] */
function keysFor(files, env = {}) {
  return keysOf(new Map(Object.entries(files).map(([file, text]) => [file, Buffer.from(text)])), env);
}

/** The files whose change reruns the test, beyond those that it always loads, if the second module has this source. @param {string} source */
function furtherInputs(source) {
  const files = { ...PROJECT, 'src/b.ts': source };
  return inputsIn(files).filter((file) => !inputsIn(PROJECT).includes(file));
}

/** @param {Record<string, string>} files */
function inputsIn(files) {
  const key = keysFor(files).ofTest('src/a.test.ts');
  return Object.keys(files).filter(
    (file) => keysFor({ ...files, [file]: `${files[file]}\n` }).ofTest('src/a.test.ts') !== key,
  );
}

describe('the key of a test', () => {
  const FS = "import { readFileSync } from 'node:fs';\n";
  const DATA = ['src/data/one.json', 'src/data/two.json'];
  const ALL = ['README.md', 'src/types.ts', ...DATA];

  test('changes with the packages and the modules that it loads, but not with their types', () => {
    expect(inputsIn(PROJECT)).toEqual(['package-lock.json', 'src/a.test.ts', 'src/a.ts', 'src/b.ts']);
  });

  test.each([
    ['a lazy import', "await import('./types.ts');", ['src/types.ts']],
    ['a file imported as text', "import text from '../README.md?raw';", ['README.md']],
    ['the folder of a glob', "import.meta.glob<string>(['./data/*.json']);", DATA],
    ['a file that it reads', `${FS}readFileSync(new URL('data/one.json', import.meta.url));`, [DATA[0]]],
    [
      'the folder of a file with a computed name',
      `${FS}new URL(\`./data/\${id}.json\`, import.meta.url);`,
      DATA,
    ],
    ['nothing more if a module reads itself', `${FS}new URL(import.meta.url);`, []],
    ['any file if it reads from the root', `${FS}new URL('../', import.meta.url);`, ALL],
    ['any file if it names no path', `${FS}readFileSync(path);`, ALL],
    [
      'any file if a path is computed',
      `${FS}new URL('a', import.meta.url);\nnew URL(b, import.meta.url);`,
      ALL,
    ],
    ['any file if an import is computed', 'await import(name);', ALL],
    ['any file if it imports build output', "import '../dist/index.js';", ALL],
    ['any file if it starts a program', "import { spawn } from 'node:child_process';", ALL],
  ])('changes with %s', (_, source, inputs) => {
    expect(furtherInputs(source)).toEqual(inputs);
  });

  test('changes when a file is added to a folder that it reads', () => {
    const files = { ...PROJECT, 'src/b.ts': `${FS}new URL('data/', import.meta.url);` };
    const [before, after] = [files, { ...files, 'src/data/three.json': '3' }].map((each) => keysFor(each));
    expect(after?.ofTest('src/a.test.ts')).not.toBe(before?.ofTest('src/a.test.ts'));
  });

  test('changes only with the variables that its modules name, and with the seed of property tests', () => {
    const files = { ...PROJECT, 'src/b.ts': "env['SEEDS'];" };
    const keyWith = (/** @type {NodeJS.ProcessEnv} */ env) => keysFor(files, env).ofTest('src/a.test.ts');
    expect(keyWith({ OTHER: '2' })).toBe(keyWith({}));
    expect(keyWith({ SEEDS: '2' })).not.toBe(keyWith({}));
    expect(keyWith({ PROPERTY_SEED: '2' })).not.toBe(keyWith({}));
  });

  test('changes with the built page', () => {
    const keys = keysFor(PROJECT);
    expect(keys.ofTest('src/a.test.ts', 'one page')).not.toBe(keys.ofTest('src/a.test.ts', 'another'));
  });
});

test('the key of a static check changes with any file', () => {
  expect(keysFor({ ...PROJECT, 'README.md': '#' }).ofProject).not.toBe(keysFor(PROJECT).ofProject);
});
