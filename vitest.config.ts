import { defineConfig } from 'vitest/config';
import { BUNDLE, bundledEngine } from './scripts/bundled-engine.mjs';

/** Tests that replace a module of the engine, or reach into its objects. */
const UNBUNDLED = ['src/engine/golden/words.test.ts'];

// Whole-cluster runs share two cores with their neighbours.
const timeouts = { testTimeout: 60_000, hookTimeout: 60_000 };

/** Hundreds of runs follow each other, and no core is free to help collecting; see also src/cli/memory.ts. */
const COLLECTOR = [
  '--max-semi-space-size=64',
  '--no-parallel-scavenge',
  '--no-allocation-site-pretenuring',
  '--retain-maps-for-n-gc=1000',
];

export default defineConfig({
  test: {
    maxWorkers: '100%',
    projects: [
      {
        plugins: [bundledEngine()],
        test: {
          ...timeouts,
          name: 'unit',
          include: ['src/**/*.test.{ts,tsx}', 'scripts/**/*.test.mjs'],
          exclude: UNBUNDLED,
          // Modules keep no state of a run, so files share them, and the compiled code with them.
          isolate: false,
          execArgv: COLLECTOR,
          server: { deps: { external: [BUNDLE] } },
        },
      },
      { test: { ...timeouts, name: 'unbundled', include: UNBUNDLED } },
    ],
  },
});
