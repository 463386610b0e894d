import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { build, normalizePath } from 'vite';
import { root } from '../sources.mjs';

/** Vitest must leave these files to Node. */
export const BUNDLE = /\.reports\/bundle-/;

const TEST = /\.test\.tsx?$/;
/** The setup file imports this module, which must see the same kernel as the tests. */
const EVENT_COUNTER = normalizePath(path.join(root, 'tests/event-counter.ts'));

/**
 * A plugin for Vitest: the test files of a run are bundled together, and each is replaced by an import of its bundle. Vitest itself
 * turns each use of an import into a call of a getter, which more than doubles the time. Source maps lead a failure back to its line.
 *
 * @returns {import('vitest/config').Plugin}
 */
export function bundledTests() {
  /** @type {import('vitest/node').Vitest} */
  let runner;
  /** @type {Promise<string> | undefined} */
  let bundled;
  return {
    name: 'raftide-bundled-tests',
    enforce: 'pre',
    configureVitest({ vitest }) {
      runner = vitest;
    },
    async load(id) {
      const files = [EVENT_COUNTER, ...runner.state.getPaths().filter((file) => TEST.test(file))];
      // A watcher needs to know what each test imports.
      if (runner.config.watch || !files.includes(id)) return null;
      bundled ??= bundle(files);
      return `export * from ${JSON.stringify(normalizePath(path.join(await bundled, `${nameOf(id)}.mjs`)))};`;
    },
  };
}

/** @param {string} file */
function nameOf(file) {
  return normalizePath(path.relative(root, file)).replace(/\.tsx?$/, '');
}

/** Tests find their data files from their own place. @type {import('vite').Plugin} */
const keepPlaces = {
  name: 'keep-places',
  transform: {
    filter: { code: 'import.meta.', id: { exclude: /\?raw/ } },
    handler: (code, id) => ({
      code: code
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href))
        .replaceAll('import.meta.dirname', JSON.stringify(path.dirname(id))),
      map: null,
    }),
  },
};

/** Returns the bundle's folder. It lies inside the project, where Node finds the packages. @param {readonly string[]} files */
export async function bundle(files) {
  mkdirSync(path.join(root, '.reports'), { recursive: true });
  const outDir = mkdtempSync(path.join(root, '.reports/bundle-'));
  process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({
    configFile: false,
    root,
    logLevel: 'error',
    plugins: [keepPlaces],
    build: {
      ssr: true,
      outDir,
      target: 'node26',
      minify: false,
      sourcemap: true,
      copyPublicDir: false,
      rolldownOptions: {
        input: Object.fromEntries(files.map((file) => [nameOf(file), file])),
        output: { entryFileNames: '[name].mjs', chunkFileNames: 'shared/[hash].mjs' },
      },
    },
  });
  return outDir;
}
