import { describe, expect, test } from 'vitest';
import { missingFromLock } from './check-lock.mjs';
import { firstScripts } from './size.mjs';

describe('the lock file', () => {
  const tool = { optionalDependencies: { '@tool/linux': '1', '@tool/mac': '1' } };

  test('is complete when every platform package is locked, nested or hoisted', () => {
    const packages = {
      '': {},
      'node_modules/tool': tool,
      'node_modules/@tool/linux': {},
      'node_modules/tool/node_modules/@tool/mac': {},
    };
    expect(missingFromLock({ packages })).toEqual([]);
  });

  test('is reported when a platform package is missing', () => {
    const packages = { '': {}, 'node_modules/tool': tool, 'node_modules/@tool/linux': {} };
    expect(missingFromLock({ packages })).toEqual(['@tool/mac, needed by node_modules/tool']);
  });
});

test('the size budget counts the entry, the worker and their static imports, but no dynamic import', () => {
  const files = new Map([
    ['index.html', '<script src="./assets/index-a.js"></script><link href="./assets/index-b.css">'],
    ['assets/index-a.js', 'import"./shared-c.js";new URL(`worker-d.js`);import(`./dialog-e.js`)'],
    ['assets/worker-d.js', 'import{a}from"./shared-c.js";import{b}from"./engine-f.js"'],
  ]);
  expect(firstScripts((file) => files.get(file) ?? '')).toEqual(
    ['index-a.js', 'shared-c.js', 'worker-d.js', 'engine-f.js'].map((name) => `assets/${name}`),
  );
});
