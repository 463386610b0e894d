import { cpSync } from 'node:fs';
import path from 'node:path';
import { listFiles, root } from './sources.mjs';

/** Builds the page as it is distributed: with its licences, and without source maps. @param {string} outDir */
export async function buildPage(outDir) {
  const { build } = await import('vite');
  await build({
    root,
    logLevel: 'warn',
    build: { outDir, emptyOutDir: true, sourcemap: false, license: { fileName: 'licenses.md' } },
  });
  for (const licence of listFiles('src/ui/theme/fonts', /\.txt$/))
    cpSync(path.join(root, licence), path.join(outDir, 'font-licenses', path.basename(licence)));
}
