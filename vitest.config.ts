import { defineConfig } from 'vitest/config';
import { BUNDLE, bundledTests } from './scripts/test/bundle.mjs';
import { LongFilesFirst } from './scripts/test/order.mjs';
import { MODULE_TAGS, unitFilesByProject } from './scripts/test/projects.mjs';

const files = unitFilesByProject();

const common = {
  tags: MODULE_TAGS,
  // Whole-cluster runs share two cores with their neighbours.
  testTimeout: 60_000,
  hookTimeout: 60_000,
  setupFiles: ['scripts/test/setup.mjs'],
  // Node's own `localStorage` warns when the page's state reads it. A test that needs storage brings its own.
  execArgv: ['--no-webstorage'],
};

/** Hundreds of runs follow each other, and no core is free to help collecting; see also src/cli/memory.ts. */
const COLLECTOR = [
  '--max-semi-space-size=64',
  '--no-parallel-scavenge',
  '--no-allocation-site-pretenuring',
  '--retain-maps-for-n-gc=1000',
];

const plugin = bundledTests();

/** Modules keep no state of a run, so test files share them, and their compiled code too. */
function bundled(name: string, include: string[]) {
  const server = { deps: { external: [BUNDLE] } };
  return {
    plugins: [plugin],
    test: {
      ...common,
      name,
      include,
      isolate: false,
      execArgv: [...common.execArgv, ...COLLECTOR],
      server,
    },
  };
}

export default defineConfig({
  test: {
    maxWorkers: '100%',
    sequence: { sequencer: LongFilesFirst },
    projects: [
      bundled('quick', files.quick),
      bundled('long', files.long),
      { test: { ...common, name: 'unbundled', include: files.unbundled } },
    ],
  },
});
