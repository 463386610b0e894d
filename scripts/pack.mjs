import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { buildPage } from './build-page.mjs';
import { ensureInstalled } from './install.mjs';
import { runNode } from './run.mjs';
import { listFiles, root } from './sources.mjs';

/** `prepare`: builds what the package holds, for `npm pack` and for an install from a git URL. It then needs no other package. */

const OUT = 'dist-package';

async function pack() {
  if (!(await ensureInstalled())) return 1;
  for (const step of [
    ['scripts/build-cli.mjs', OUT],
    ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.package.json'],
  ]) {
    const { code } = await runNode(step, { output: 'stderr' });
    if (code !== 0) return code;
  }
  takeTypesAlong();
  await buildPage(path.join(root, OUT, 'page'));
  return 0;
}

/** The types of documents speak of Valibot's, whose code is in the bundle. */
function takeTypesAlong() {
  const ours = listFiles(`${OUT}/types`, /\.d\.ts$/).map((file) => path.join(root, file));
  const theirs = path.join(root, OUT, 'types/valibot.mjs');
  cpSync(path.join(root, 'node_modules/valibot/dist/index.d.mts'), theirs.replace(/mjs$/, 'd.mts'));
  for (const file of ours) {
    const near = path.relative(path.dirname(file), theirs).replaceAll(path.sep, '/');
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/['"]valibot['"]/g, `'${near}'`));
  }
}

// npm also runs `prepare` when it installs the tools of a checkout, where nobody waits for a package.
const { npm_command: command = '', npm_config_local_prefix: project = '' } = process.env;
const installsTools = ['ci', 'install'].includes(command) && path.relative(project, root) === '';
if (!installsTools) process.exitCode = await pack();
