import process from 'node:process';
import { BUGS } from './planted/bugs.mjs';
import { buildWith } from './planted/sweep.mjs';

/**
 * `npm run planted -- [BUG…] [--from SEED]`: plants each bug in a build of its own and sweeps its story under the nemesis, up to
 * the first seed that fails with the bug and passes without it. Exits with 1 if a bug is not found.
 */

const SEEDS = 50;

const args = process.argv.slice(2);
const flag = args.indexOf('--from');
const from = flag < 0 ? '0' : (args.splice(flag, 2)[1] ?? '');
const ids = BUGS.map(({ id }) => String(id));
if (!/^\d{1,9}$/.test(from) || args.some((arg) => !ids.includes(arg))) {
  process.stderr.write(`planted: expected [--from SEED] and any of the bugs ${ids.join(', ')}\n`);
  process.exit(2);
}

const bugs = BUGS.filter(({ id }) => args.length === 0 || args.includes(String(id)));
const sound = await buildWith(null);
/** @param {...(string | number)} cells */
const print = (...cells) =>
  process.stdout.write(`${cells.map((cell, i) => String(cell).padEnd([4, 19, 7, 24][i] ?? 0)).join(' ')}\n`);

print('bug', 'story', 'seed', 'check', 'what was planted');
let found = 0;
for (const bug of bugs) {
  const planted = await buildWith(bug);
  let [seed, check] = ['-', 'not found'];
  for (let each = Number(from); each < Number(from) + SEEDS; each++) {
    const failure = planted(bug.story, each);
    if (failure === null || sound(bug.story, each) !== null) continue;
    [seed, check] = [String(each), failure.id];
    found++;
    break;
  }
  print(bug.id, bug.story, seed, check, bug.words);
}
process.stdout.write(`${found} of ${bugs.length} found within ${SEEDS} seeds\n`);
process.exitCode = found === bugs.length ? 0 : 1;
