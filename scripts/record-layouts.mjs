import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { runNode } from './run.mjs';
import { root } from './sources.mjs';

/** `npm run layouts:record -- [PRESET…]`: runs the presets under both loads, and writes what the page shows of them. */

const PRESETS = [
  'three-zones',
  'two-cities-2-1',
  'two-cities-2-2-1',
  'three-cities',
  'standby',
  'standby-redo',
];
const folder = path.join(root, 'src/ui/layouts/recorded');
const asked = process.argv.slice(2);
if (asked.some((id) => !PRESETS.includes(id))) {
  process.stderr.write(`layouts:record: expected any of ${PRESETS.join(', ')}\n`);
  process.exit(2);
}

mkdirSync(folder, { recursive: true });
for (const preset of asked.length > 0 ? asked : PRESETS)
  for (const load of ['txn', 'raw']) {
    const command = [path.join(root, 'scripts/raftide.mjs'), 'layouts', preset, '--load', load, '--runs'];
    const { code, output } = await runNode(command, { output: 'quiet' });
    if (code !== 0) {
      process.stderr.write(`${preset}, ${load}: ${code === 1 ? 'a check is violated' : output}\n`);
      process.exit(1);
    }
    // A line for each failure, so that a change shows where it is.
    const lines = Object.entries(JSON.parse(output)).map(
      ([id, runs]) => `${JSON.stringify(id)}:${JSON.stringify(runs)}`,
    );
    writeFileSync(path.join(folder, `${preset}.${load}.json`), `{\n${lines.join(',\n')}\n}\n`);
    process.stdout.write(`${preset}, ${load}: ${lines.length} runs for each seed\n`);
  }
