// @module-tag long

import initSqlJs from 'sql.js';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { SqliteMirror } from '../../src/database/mirror.ts';
import { createEngine } from '../../src/engine/index.ts';
import type { Engine } from '../../src/engine/index.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';

const S = 1_000_000;
const SERVER = 'mysql-1';

function rowsOf(engine: Engine): readonly (readonly unknown[])[] {
  return must(engine.inspect(`process:${SERVER}`), 'inspection')
    .facts.filter(({ group }) => group === 'bank.accounts')
    .map(({ name, value }) => [name, ...value.split(', ')]);
}

test('SQLite has the rows of the simulated database, wherever a person goes in a run and whatever is changed in it', async () => {
  const scenario = must(libraryDoc('sql-sink'), 'story');
  const built = createEngine(scenario, { history: true });
  if (!built.ok) throw new Error(built.error);
  const engine = built.value;
  const mirror = new SqliteMirror(await initSqlJs());
  const rng = Rng.fromSeed(7);
  let anew = 0;
  let further = 0;
  for (let step = 0; step < 24; step++) {
    const way = rng.below(4);
    if (way < 3) engine.seek(rng.below(12 * S));
    // In the past this begins another future.
    const action = parseAction(`${rng.below(2) === 0 ? 'kill' : 'restart'} process=capture-a`);
    if (way === 3 && action.ok) engine.act(action.value);
    if (way === 3) engine.advance(engine.at + S);
    const committed = must(engine.committed(SERVER, mirror.followed), 'what was committed');
    if (committed.from === 0) anew++;
    else further++;
    mirror.follow(committed);
    const answer = mirror.query('SELECT id, balance, note FROM bank.accounts ORDER BY id');
    expect(answer.ok && answer.value.rows.map((row) => row.map(String))).toEqual(rowsOf(engine));
  }
  expect(anew).toBeGreaterThan(3);
  expect(further).toBeGreaterThan(3);
});

test('people read and do not write, and hear what SQLite has against a query', async () => {
  const mirror = new SqliteMirror(await initSqlJs());
  const txns = [["INSERT INTO `bank`.`accounts` (`id`,`balance`,`note`) VALUES (1,97,'x')"]];
  mirror.follow({ from: 0, txns, length: 1, digest: 5 });
  expect(mirror.query('SELECT sum(balance) AS sum FROM bank.accounts')).toEqual({
    ok: true,
    value: { columns: ['sum'], rows: [[97]], more: false },
  });
  const wrongs = ['DELETE FROM bank.accounts', 'SELECT nonsense', 'DROP TABLE bank.accounts'];
  for (const wrong of wrongs) expect(mirror.query(wrong).ok).toBe(false);
  mirror.query('PRAGMA query_only = OFF');
  expect(mirror.query('DELETE FROM bank.accounts').ok).toBe(false);
  const endless = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n';
  const answer = mirror.query(endless);
  expect(answer.ok && [answer.value.rows.length, answer.value.more]).toEqual([200, true]);
});

test.each(['BEGIN', '/* go */ SAVEPOINT a', 'DETACH bank', 'PRAGMA bank.max_page_count = 1'])(
  'SQLite goes on following the run after %s',
  async (statement) => {
    const engine = engineAt(storyOf('sql-sink'), 2 * S);
    const mirror = new SqliteMirror(await initSqlJs());
    const ask = (text: string) => {
      mirror.follow(must(engine.committed(SERVER, mirror.followed), 'what was committed'));
      return mirror.query(text);
    };
    ask(statement);
    engine.advance(3 * S);
    const answer = ask('SELECT id, balance, note FROM bank.accounts ORDER BY id');
    expect(answer.ok && answer.value.rows.map((row) => row.map(String))).toEqual(rowsOf(engine));
  },
);
