import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { listFiles, root } from './sources.mjs';

/** `npm version` runs this once it has changed package.json. It carries the new version to the source, and to the examples that name it. */

const RELEASE = 'src/model/release.ts';

/** @type {{ version: string }} */
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));

for (const file of [
  RELEASE,
  'README.md',
  'Containerfile',
  'examples/README.md',
  ...listFiles('docs', /\.md$/),
]) {
  const before = readFileSync(path.join(root, file), 'utf8');
  const after = before.replaceAll(/(?<=const VERSION = '|raftide[-:])\d+\.\d+\.\d+/g, version);
  if (after !== before) writeFileSync(path.join(root, file), after);
}
