import { defineConfig } from 'vitest/config';
import { BUNDLE, bundledTests } from './scripts/test/bundle.mjs';
import { LongFilesFirst } from './scripts/test/order.mjs';

/** The unit tests of `npm test`: each layer by itself, the engine's API, and eleven stories' fingerprints. `npm run test:long` has all others. */
const QUICK = [
  'src/{app,base,checks,dump,faults,formats,hunt,model,package,raft,scenario,sim,systems,ui,worker}/**/*.test.{ts,tsx}',
  'src/engine/{engine,undetermined}.test.ts',
  'src/engine/golden/{golden,release,saved-links}.test.ts',
  // These run no cluster, or a small one for a moment.
  'src/engine/analysis/{delta-lists,heat,series,write-tracker}.test.ts',
  'src/engine/{causes,experiment,flow,journal,waterfall}/*.test.ts',
  'src/engine/fork/**/*.test.ts',
  'src/engine/figures/range.test.ts',
  'src/engine/history/{kept-records,packed-states,thinning}.test.ts',
  'src/engine/{export/safe-path,frames/frame,frames/inspect-rows,recovery/losses,run/progress,servers/build,servers/layout}.test.ts',
  'src/engine/sweep/nemesis/{ending,fairness}.test.ts',
  'src/cli/{brought,exhibit,help,inspect,inspect-document,pictures,report,secrets,typed}.test.ts',
  'tests/{package,page}/*.test.ts',
  'scripts/{limits-and-marks,planted,references,site,tools}.test.mjs',
  'scripts/test/*.test.mjs',
  'scripts/reference/*.test.ts',
];

/** Files in those folders that take too long for `npm test`. */
const SLOW = [
  'src/base/{graph-codec,pack}.test.ts',
  'src/dump/{facts,plan/*}.test.ts',
  'src/dump/read/{cells,texts}.test.ts',
  'src/engine/journal/whole-run.test.ts',
  'src/hunt/draw/draw.test.ts',
  'src/package/layouts.test.ts',
  'src/raft/{bench,fuzz}.test.ts',
  'src/scenario/{round-trip,link/bad-links}.test.ts',
  'src/systems/client/workloads/ycsb.test.ts',
  'src/systems/testing/{captures-on-kernel,etcd-members,schedulers}.test.ts',
  'src/systems/tikv/{hibernate,members,nemesis,quiet-regions,rules,store,unpersisted}.test.ts',
  'src/ui/state/overlap.test.ts',
  'src/worker/worker.test.ts',
  'tests/page/{any-size,authoring,course,keeping,opening,palette,run-to-time,tries,walk}.test.ts',
];

/** Tests that replace a module, patch a class, or need a module's state to themselves. */
const UNBUNDLED = [
  'src/engine/golden/words.test.ts',
  'src/engine/incidents/target-contents.test.ts',
  'src/ui/widgets/lazy-with-prefetch.test.ts',
];

const common = {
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
function bundled(name: string, include: string[], exclude: string[]) {
  const server = { deps: { external: [BUNDLE] } };
  return {
    plugins: [plugin],
    test: {
      ...common,
      name,
      include,
      exclude,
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
      bundled('quick', QUICK, [...SLOW, ...UNBUNDLED]),
      bundled('long', ['{src,tests}/**/*.test.{ts,tsx}', 'scripts/**/*.test.mjs'], [...QUICK, ...UNBUNDLED]),
      bundled('slow', SLOW, []),
      { test: { ...common, name: 'unbundled', include: UNBUNDLED } },
    ],
  },
});
