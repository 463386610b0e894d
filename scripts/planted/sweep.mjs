import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, normalizePath } from 'vite';
import { root } from '../sources.mjs';
import { plant } from './bugs.mjs';

const ENTRIES = { trial: 'src/engine/sweep/trial.ts', library: 'src/scenario/library/index.ts' };

/**
 * Builds the engine, with `bug` in it unless that is null. The sources on disk stay as they are.
 *
 * @param {import('./bugs.mjs').Bug | null} bug
 * @returns {Promise<(story: string, seed: number) => { id: string } | null>} how a seed of the nemesis fails
 */
export async function buildWith(bug) {
  const outDir = mkdtempSync(path.join(tmpdir(), 'raftide-planted-'));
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
  try {
    await build({
      configFile: false,
      root,
      logLevel: 'error',
      plugins: [planter],
      ssr: { noExternal: true },
      build: {
        ssr: true,
        outDir,
        target: 'node20',
        minify: false,
        copyPublicDir: false,
        rolldownOptions: {
          input: ENTRIES,
          output: { entryFileNames: '[name].mjs', chunkFileNames: 'shared-[hash].mjs' },
        },
      },
    });
    if (!isPlanted) throw new Error(`bug ${bug?.id}: ${bug?.file} is not part of the engine`);
    const { runTrial } = await import(pathToFileURL(path.join(outDir, 'trial.mjs')).href);
    const { libraryDoc } = await import(pathToFileURL(path.join(outDir, 'library.mjs')).href);
    return (story, seed) => {
      const trial = runTrial({ ...libraryDoc(story), seed }, { nemesis: true });
      if (!trial.ok) throw new Error(`${story}: ${trial.error}`);
      return trial.value.failure;
    };
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}
