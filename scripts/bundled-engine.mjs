import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { build } from 'vite';
import { root } from './sources.mjs';

const ENGINE = path.join(root, 'src/engine/engine.ts');

/** Vitest must leave this file to Node. */
export const BUNDLE = /raftide-engine-/;

/**
 * A plugin for Vitest: `createEngine` comes from a bundle, as it does for users. Vitest turns each use of an import into a call of a
 * getter, and that more than doubles the time of a whole run.
 *
 * @returns {import('vite').Plugin}
 */
export function bundledEngine() {
  /** @type {Promise<string> | undefined} */
  let bundled;
  return {
    name: 'raftide-bundled-engine',
    enforce: 'pre',
    resolveId(source, importer = '') {
      return path.resolve(path.dirname(importer), source) === ENGINE ? (bundled ??= bundle()) : null;
    },
  };
}

async function bundle() {
  const outDir = mkdtempSync(path.join(tmpdir(), 'raftide-engine-'));
  process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({
    configFile: false,
    root,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: {
      ssr: ENGINE,
      outDir,
      target: 'node20',
      minify: false,
      sourcemap: 'inline',
      copyPublicDir: false,
      rolldownOptions: { output: { entryFileNames: 'engine.mjs' } },
    },
  });
  return path.join(outDir, 'engine.mjs');
}
