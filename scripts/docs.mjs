import { writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { runnerImport } from 'vite';
import { root } from './sources.mjs';

/** `npm run docs`: writes the generated pages of docs/reference/, the known bugs, the tables of docs/validation.md and of the designs' claims, and the page's meanings of settings. Vite loads the generator, since Node cannot strip the parameter properties of the classes that it imports. */

/** @type {{ module: typeof import('./reference/pages.ts') }} */
const { module } = await runnerImport(path.join(root, 'scripts/reference/pages.ts'), { root });

try {
  for (const { file, text } of module.PAGES) writeFileSync(path.join(root, file), await text());
  process.stdout.write(`wrote ${module.PAGES.length} files\n`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
