import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { build } from 'vite';
import { root } from './sources.mjs';

/** Below `node_modules`, where the other version finds its packages. */
const WORK = path.join(root, 'node_modules/.cache/bench-against');

/** @param {string} tree @param {string} name */
async function bundle(tree, name) {
  const outDir = path.join(WORK, name);
  const input = {
    engine: 'src/engine/index.ts',
    parse: 'src/scenario/document/parse.ts',
    docs: 'src/cli/bench/scenarios.ts',
    library: 'src/scenario/library/index.ts',
    raft: 'src/raft/bench.ts',
  };
  await build({
    configFile: false,
    root: tree,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir,
      target: 'node26',
      minify: false,
      copyPublicDir: false,
      rolldownOptions: { input, output: { entryFileNames: '[name].mjs', chunkFileNames: '[hash].mjs' } },
    },
  });
  return outDir;
}

/**
 * Bundles the engine of a commit and of the working tree, and returns their folders in that order. Null if there is no such commit.
 *
 * @param {string} commit
 */
export async function bundleEngines(commit) {
  const archive = spawnSync('git', ['archive', commit], { cwd: root, maxBuffer: 1 << 28 });
  if (archive.status !== 0) return null;
  const tree = path.join(WORK, 'tree');
  rmSync(WORK, { recursive: true, force: true });
  mkdirSync(tree, { recursive: true });
  execFileSync('tar', ['-x', '-C', tree], { input: archive.stdout });
  return /** @type {const} */ ([await bundle(tree, 'before'), await bundle(root, 'now')]);
}
