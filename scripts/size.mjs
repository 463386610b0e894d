import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { gzipSync } from 'node:zlib';
import { root } from './sources.mjs';

/** The most script that a first visit may load until its story plays, in bytes after gzip. An alarm for accidents: raise it when honest growth reaches it. */
const SCRIPT_BUDGET = 935_000;

/** A static import in built code, or the URL from which the engine's worker is started. */
const NEEDED_AT_ONCE = /(?<=(?:from|import)"\.\/)[\w.-]+\.js|(?<=["`])worker-[\w-]+\.js/g;

/**
 * The scripts that the first story needs: those that `index.html` names, the engine's worker, and their static imports.
 * `e2e/first-load.spec.ts` checks that the story plays without any other.
 *
 * @param {(file: string) => string} read reads a file of the build
 */
export function firstScripts(read = readBuilt) {
  const names = new Set(read('index.html').match(/(?<=assets\/)[\w.-]+\.js/g));
  for (const name of names)
    for (const next of read(`assets/${name}`).match(NEEDED_AT_ONCE) ?? []) names.add(next);
  return [...names].map((name) => `assets/${name}`);
}

/** @param {string} file */
function readBuilt(file) {
  return readFileSync(path.join(root, 'dist', file), 'utf8');
}

function main() {
  if (!existsSync(path.join(root, 'dist/index.html'))) {
    process.stderr.write('dist/index.html is not there: npm run build\n');
    return 1;
  }
  let total = 0;
  for (const file of firstScripts()) {
    const bytes = gzipSync(readBuilt(file), { level: 9 }).length;
    total += bytes;
    process.stdout.write(`${(bytes / 1000).toFixed(1).padStart(6)} kB  ${file}\n`);
  }
  const fits = total <= SCRIPT_BUDGET;
  process.stdout.write(
    `script until the first story plays: ${(total / 1000).toFixed(1)} kB gzip of ${SCRIPT_BUDGET / 1000} kB  ${fits ? 'ok' : 'OVER'}\n`,
  );
  return fits ? 0 : 1;
}

if (import.meta.main) {
  process.exitCode = main();
}
