import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { build, normalizePath } from 'vite';
import { root } from '../sources.mjs';
import { plant } from './bugs.mjs';

/**
 * Builds the command line into `outDir`, with `bug` in it unless that is null. The sources on disk stay as they are.
 *
 * @param {import('./bugs.mjs').Bug | null} bug
 * @param {string} outDir
 * @returns {Promise<(...words: string[]) => { code: number | null, out: string, err: string }>} runs it
 */
export async function buildWith(bug, outDir) {
  let isPlanted = bug === null;
  /** @type {import('vite').Plugin} */
  const planter = {
    name: 'raftide-plant',
    enforce: 'pre',
    transform(source, id) {
      if (bug === null || id !== normalizePath(path.join(root, bug.file))) return null;
      isPlanted = true;
      return { code: plant(bug, source), map: null };
    },
  };
  await build({
    configFile: false,
    root,
    logLevel: 'error',
    plugins: [planter],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir,
      target: 'node26',
      minify: false,
      copyPublicDir: false,
      rolldownOptions: { input: { main: 'src/cli/main.ts' }, output: { entryFileNames: '[name].js' } },
    },
  });
  if (!isPlanted) throw new Error(`bug ${bug?.id}: ${bug?.file} is not part of the engine`);
  writeFileSync(path.join(outDir, 'package.json'), '{ "type": "module" }');
  return (...words) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [path.join(outDir, 'main.js'), ...words], {
      encoding: 'utf8',
    });
    return { code: status, out: stdout, err: stderr };
  };
}
