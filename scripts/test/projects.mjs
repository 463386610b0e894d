import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../sources.mjs';

/** The tags that a unit test file can declare in its first lines, as in `// @module-tag long`. A file without one runs in `npm test`. */
export const MODULE_TAGS = [
  { name: 'long', description: 'Runs in `npm run test:long` instead of `npm test`.' },
  {
    name: 'unbundled',
    description: 'Replaces a module, patches a class or needs a module to itself. Implies `long`.',
  },
];

/** The Vitest project that runs a test file. @param {string} source */
export function projectOf(source) {
  if (/^\/\/ @module-tag unbundled$/m.test(source)) return 'unbundled';
  return /^\/\/ @module-tag long$/m.test(source) ? 'long' : 'quick';
}

/** Vitest's own tag filter still loads every file. Projects let each tier bundle and load only its own files. */
export function unitFilesByProject() {
  const files = globSync('{src,tests,scripts}/**/*.test.{ts,tsx,mjs}', { cwd: root });
  const projects = Object.groupBy(
    files.map((file) => file.replaceAll(path.sep, '/')),
    (file) => projectOf(readFileSync(path.join(root, file), 'utf8')),
  );
  return { quick: [], long: [], unbundled: [], ...projects };
}
