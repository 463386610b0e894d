import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { BUGS } from './planted/bugs.mjs';
import { buildWith } from './planted/build.mjs';

/**
 * `npm run planted -- [BUG…] [--cpu SECONDS | --budget EVENTS] [--seed N]`: plants each bug in a build of its own and runs `hunt` there, which is
 * told nothing about the bug. A find counts if its link is clean without the bug. Exits with 1 if a bug is not found.
 */

const args = process.argv.slice(2);
/** @param {string} flag @param {string} standard */
function take(flag, standard) {
  const index = args.indexOf(flag);
  return index < 0 ? standard : (args.splice(index, 2)[1] ?? '');
}
const limit = args.includes('--budget') ? '--budget' : '--cpu';
const [amount, seed] = [take(limit, '120'), take('--seed', '0')];
const ids = BUGS.map(({ id }) => String(id));
if (!/^[1-9]\d{0,8}$/.test(amount) || !/^\d{1,9}$/.test(seed) || args.some((arg) => !ids.includes(arg))) {
  process.stderr.write(
    `planted: expected [--cpu SECONDS | --budget EVENTS], [--seed N] and any of the bugs ${ids.join(', ')}\n`,
  );
  process.exit(2);
}

/** @param {...(string | number)} cells */
const print = (...cells) =>
  process.stdout.write(`${cells.map((cell, i) => String(cell).padEnd([4, 6, 34][i] ?? 0)).join(' ')}\n`);

const bugs = BUGS.filter(({ id }) => args.length === 0 || args.includes(String(id)));
const folder = mkdtempSync(path.join(tmpdir(), 'raftide-planted-'));
try {
  const sound = await buildWith(null, path.join(folder, 'sound'));
  print('bug', 'trial', 'check', 'what was planted');
  let count = 0;
  for (const bug of bugs) {
    const planted = await buildWith(bug, path.join(folder, String(bug.id)));
    const { code, out, err } = planted('hunt', limit, amount, '--seed', seed, '--json');
    if (code !== 0 && code !== 1) throw new Error(`bug ${bug.id}: ${err}`);
    const { found } = JSON.parse(out);
    const isOther = found !== null && sound('open', found.link).code === 1;
    count += Number(found !== null && !isOther);
    print(
      bug.id,
      found?.trial ?? '-',
      `${found?.check ?? 'not found'}${isOther ? ', also without it' : ''}`,
      bug.words,
    );
  }
  const unit = limit === '--cpu' ? 's of CPU time' : 'events';
  process.stdout.write(`${count} of ${bugs.length} found within ${amount} ${unit} each\n`);
  process.exitCode = count === bugs.length ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
