// @module-tag long

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import type { Report } from '../model/report.ts';
import { cli } from './testing.ts';

/* The parsers and checkers in this test see only the printed history, as an external checker does. */

interface Entry {
  readonly index: number;
  readonly time: number;
  readonly type: string;
  readonly process: number;
  readonly f: string;
  readonly value: unknown[];
  readonly error?: unknown;
  readonly workload: string | null;
}

/** An operation that may take effect between the history's positions `from` and `to`. */
type Op = Entry & { readonly from: number; readonly to: number; readonly invoked: Entry };

function entryOf(line: string): Entry {
  const tokens = line.match(/"(?:\\.|[^"\\])*"|[[\]{}]|[^\s,[\]{}]+/g) ?? [];
  const read = (): unknown => {
    const token = must(tokens.shift(), 'a token');
    if (token === 'nil') return null;
    if (token.startsWith(':')) return token.slice(1);
    if (token !== '[' && token !== '{') return JSON.parse(token);
    const items: unknown[] = [];
    while (tokens[0] !== (token === '[' ? ']' : '}')) items.push(token === '[' ? read() : [read(), read()]);
    tokens.shift();
    return token === '[' ? items : Object.fromEntries(items as [string, unknown][]);
  };
  return read() as Entry;
}

/**
 * Returns the operations that `trace --format jepsen` prints. Also asserts Jepsen's rules: a process has one operation at a time, and none
 * after an operation with an unknown outcome (`:info`).
 */
async function historyOf(words: readonly string[], files: Record<string, string> = {}): Promise<Op[]> {
  const { out, err, code } = await cli(['trace', ...words, '--format', 'jepsen'], { files, real: true });
  expect(code, err).not.toBe(2);
  const entries = out.trim().split('\n').map(entryOf);
  expect(entries.filter(({ index, time }, i) => index !== i || time < (entries[i - 1]?.time ?? 0))).toEqual(
    [],
  );
  const busy = new Map<number, Entry>();
  const ops: Op[] = [];
  for (const entry of entries) {
    const invoked = busy.get(entry.process);
    expect(invoked?.type).toBe(entry.type === 'invoke' ? undefined : 'invoke');
    if (entry.type === 'invoke' || entry.type === 'info') busy.set(entry.process, entry);
    else busy.delete(entry.process);
    if (invoked !== undefined)
      ops.push({
        ...entry,
        invoked,
        from: invoked.index,
        to: entry.type === 'info' ? Infinity : entry.index,
      });
  }
  expect(ops).toHaveLength(entries.length / 2);
  return ops;
}

/** Tests linearizability by Wing and Gong's search, with dead ends memoized. */
function isLinearizable(ops: readonly Op[], state: unknown = null, dead = new Set<string>()): boolean {
  const deadline = Math.min(...ops.map(({ to }) => to));
  if (deadline === Infinity) return true;
  const here = JSON.stringify([state, ops.map(({ from }) => from)]);
  if (dead.has(here)) return false;
  dead.add(here);
  return ops.some((op) => {
    const value = op.value[1];
    const [before, after] = op.f === 'cas' ? (value as unknown[]) : [op.f === 'read' ? value : state, value];
    const rest = () => ops.filter((other) => other !== op);
    return op.from < deadline && before === state && isLinearizable(rest(), after, dead);
  });
}

function keysNotLinearizable(history: readonly Op[]): unknown[] {
  const ops = history.filter(({ type, f }) => type === 'ok' || (type === 'info' && f !== 'read'));
  const keys = [...new Set(ops.map(({ value }) => value[0]))];
  return keys.filter((key) => !isLinearizable(ops.filter(({ value }) => value[0] === key)));
}

/** The anomalies of Elle's list-append test that need no search for cycles. */
function anomaliesOf(history: readonly Op[]): string[] {
  const steps = history.flatMap((op) =>
    (op.value as [string, number, unknown][]).map(([f, key, value]) => ({ op, f, key, value })),
  );
  const appends = steps.filter(({ f }) => f === 'append');
  const writers = new Map(appends.map(({ value, op }) => [value, op]));
  const found = new Set(writers.size === appends.length ? [] : ['element appended twice']);
  const longest = new Map<number, number[]>();
  const reads = steps.filter(({ f, op }) => f === 'r' && op.type === 'ok');
  for (const { op, key, value } of reads) {
    const list = (value ?? []) as number[];
    const known = longest.get(key) ?? [];
    if (list.some((element, i) => element !== (known[i] ?? element))) found.add('incompatible order');
    if (list.length > known.length) longest.set(key, list);
    if (new Set(list).size < list.length) found.add('duplicate');
    for (const writer of list.map((element) => writers.get(element)))
      if (writer === undefined || writer.type === 'fail' || writer.from > op.to) found.add('aborted read');
    for (const append of appends)
      if (
        append.key === key &&
        append.op.type === 'ok' &&
        append.op.to < op.from &&
        !list.includes(append.value as number)
      )
        found.add('stale read');
  }
  return [...found];
}

const steps = (...lines: string[]) => lines.flatMap((line) => ['--do', line]);

describe('registers', () => {
  test.each([
    ['h1-transfer-without-flush', 'R-FLUSH-LEADER', '4s'],
    ['h9-cas-order', 'R-TS-IN-LATCH', '800ms'],
    ['cas-sent-twice', 'R-CAS-ONCE', '10s'],
  ])('%s is linearizable with %s, and not without', async (story, rule, until) => {
    expect(keysNotLinearizable(await historyOf([story, '--until', until]))).toEqual([]);
    expect(keysNotLinearizable(await historyOf([story, '--until', until, '--off', rule]))).not.toEqual([]);
  });

  test('a lost attempt is an info of its own, and its thread goes on as a new process', async () => {
    const workload = [
      '--set',
      'workload=[{"kind":"mixed","id":"w","threads":3,"keys":6}]',
      '--set',
      'commands=[]',
    ];
    const pauses = steps(...[1, 2, 3].map((store) => `at=1s pause process=store-${store}`));
    const resumes = steps(...[1, 2, 3].map((store) => `at=2.5s resume process=store-${store}`));
    const history = await historyOf(['first-light', '--until', '4s', ...workload, ...pauses, ...resumes]);
    const lost = history.filter(({ error }) => error === 'timed-out' || error === 'connection-lost');
    expect(lost).not.toEqual([]);
    for (const { type, f, index, value } of lost) {
      expect([type, f]).toEqual(['info', 'write']);
      expect(history.find(({ from }) => from === index + 1)?.value).toEqual(value);
    }
    expect(new Set(history.map(({ process }) => process)).size).toBe(3 + lost.length);
    expect(keysNotLinearizable(history)).toEqual([]);
  });

  test('the keys of a batch are operations side by side', async () => {
    const typed = steps('at=1s batchPut pairs=a=1,z=2', 'at=1.5s get key=z');
    const history = await historyOf([
      'resolved-ts',
      '--until',
      '2s',
      '--set',
      'workload=[]',
      '--set',
      'commands=[]',
      ...typed,
    ]);
    expect(history.toSorted((a, b) => a.from - b.from)).toMatchObject([
      { from: 0, process: 0, type: 'ok', f: 'write', value: ['a', '1'], workload: null },
      { from: 1, process: 1, type: 'ok', f: 'write', value: ['z', '2'] },
      { type: 'ok', f: 'read', value: ['z', '2'], invoked: { value: ['z', null] } },
    ]);
  });
});

describe('transactions', () => {
  const page = readFileSync(new URL('../../docs/guides/sweeps.md', import.meta.url), 'utf8');
  const files = { 'lists.json': must(/```json\n(.*?)```/s.exec(page)?.[1], 'the document of the manual') };
  const LISTS = ['lists.json', '--until', '1.3s'];

  test('lists are sound through a restart of a client, for this reader and for our checks', async () => {
    const words = [...LISTS, ...steps('at=0.8s kill process=client-2', 'at=1s restart process=client-2')];
    const history = await historyOf(words, files);
    expect(history.filter(({ type }) => type === 'ok').length).toBeGreaterThan(50);
    expect(anomaliesOf(history)).toEqual([]);
    const { ok, checks } = JSON.parse(
      (await cli(['run', ...words, '--json'], { files, real: true })).out,
    ) as Report;
    expect(ok).toBe(true);
    expect(checks.find(({ id }) => id === 'snapshot-isolation')?.evaluations).toBeGreaterThan(100);
  });

  test.each(['R-TXN-CONFLICT-CHECK', 'R-TXN-READ-LOCKS'])('without %s both reject them', async (rule) => {
    const words = [...LISTS, '--off', rule];
    expect(anomaliesOf(await historyOf(words, files))).not.toEqual([]);
    expect((await cli(['run', ...words], { files, real: true })).out).toMatch(/NOT ok: .*snapshot-isolation/);
  });

  test('a history that a violation cuts short says so', async () => {
    const words = ['trace', ...LISTS, '--format', 'jepsen', '--set', 'stopOnViolation=true'];
    const cut = await cli([...words, '--off', 'R-TXN-CONFLICT-CHECK'], { files, real: true });
    expect(cut.err).toMatch(/^the history is truncated at .* first violation/);
    expect((await cli(words, { files, real: true })).err).toBe('');
  });

  test('a sink for tables cannot carry the lists, which is a violation', async () => {
    const both = ['append', 'bank'].map((kind) => ({ kind, id: kind, endAtUs: '0.6s' }));
    const words = ['run', 'sql-sink', '--until', '2s', '--set', `workload=${JSON.stringify(both)}`];
    expect((await cli(words, { real: true })).out).toMatch(
      /the sink’s format supports only tables.*\nNOT ok: target-contents violated/s,
    );
  });

  test('a transaction is invoked before it has its start ts, and says what it writes', async () => {
    const words = ['txn-bank', '--until', '1s'];
    const history = await historyOf(words);
    const { out } = await cli(['trace', ...words, '--format', 'jsonl', '--kinds', 'txn.begun'], {
      real: true,
    });
    const begun = JSON.parse(must(out.split('\n')[0], 'a record')) as { at: number };
    expect(history[0]?.invoked.time).toBeLessThan(begun.at * 1_000);
    const written = new Set<string>();
    const pairs = (op: Op, f: string) =>
      (op.value as string[][])
        .filter(([g, , value]) => g === f && value !== null)
        .map((step) => step.slice(1).join());
    for (const op of history) if (op.type !== 'fail') for (const pair of pairs(op, 'w')) written.add(pair);
    const read = history.flatMap((op) => pairs(op, 'r'));
    expect(read.length).toBeGreaterThan(50);
    expect(read.filter((pair) => !written.has(pair))).toEqual([]);
  });
});
