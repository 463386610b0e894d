// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { engineOf, withLighterLoad, withLoadEndingAt, storyOf } from '../testing.ts';

const S = 1_000_000;

type Engine = ReturnType<typeof engineOf>;

function drained(scenario: ScenarioDoc): Engine {
  const engine = engineOf(scenario, false);
  engine.advance(40 * S);
  expect(engine.drained).toBe(true);
  expect(engine.violations).toEqual([]);
  return engine;
}

let consumed: Engine | undefined;
/** One shared run for the tests that only read its final state. */
const consumer = () => (consumed ??= drained(storyOf('mq-consumer')));

const targetOf = (engine: Engine) => must(engine.frame().targets[0], 'target');

test('a reader rebuilds every account, also when a capture dies and messages come twice', () => {
  const { parts, reader } = targetOf(consumer());
  expect(parts).toHaveLength(3);
  expect(reader).toMatchObject({ rows: 10, backwards: 0 });
  expect(reader?.repeated).toBeGreaterThan(0);
});

test('at each watermark a topic has one moment of the bank, whatever was sent twice', () => {
  const partitions = consumer()
    .written()
    .map(({ text }) => text.trimEnd().split('\n'));
  expect(partitions).toHaveLength(3);
  const watermarks = (partitions[0] ?? []).flatMap((line) => /"watermarkTs":(\d+)/.exec(line)?.[1] ?? []);
  expect(watermarks.length).toBeGreaterThan(3);
  for (const watermark of watermarks) {
    const balances = new Map<string, { readonly ts: bigint; readonly balance: number }>();
    for (const lines of partitions) {
      const seen = lines.findIndex((line) => line.includes(`"watermarkTs":${watermark}`));
      expect(seen).toBeGreaterThanOrEqual(0);
      for (const line of lines.slice(0, seen)) {
        const [, id, balance, digits] =
          /"data":\[\{"id":"(\d+)","balance":"(\d+)".*"commitTs":(\d+)/.exec(line) ?? [];
        if (id === undefined || digits === undefined) continue;
        const ts = BigInt(digits);
        if (ts > BigInt(watermark) || ts < (balances.get(id)?.ts ?? 0n)) continue;
        balances.set(id, { ts, balance: Number(balance) });
      }
    }
    const sum = [...balances.values()].reduce((total, { balance }) => total + balance, 0);
    expect(sum, `watermark ${watermark}`).toBe(1_000);
  }
});

test('each changefeed is compared by itself, also where two write to one server', () => {
  const engine = engineOf(withLighterLoad(storyOf('many-changefeeds'), 5), false);
  const rows = () => engine.frame().targets.map(({ changefeed, difference }) => [changefeed, difference]);
  engine.advance(4 * S);
  const lacking = engine.frame().targets.filter((row) => (row.difference?.missing ?? 0) > 0);
  const stale = engine.frame().targets.filter((row) => (row.difference?.stale ?? 0) > 0);
  expect(lacking.length + stale.length).toBeGreaterThan(0);
  engine.advance(40 * S);
  expect(engine.drained).toBe(true);
  const all = { keys: 10, equal: 10, missing: 0, stale: 0, extra: 0 };
  expect(rows()).toEqual([
    ['cf-queue', all],
    ['cf-files', all],
    ['cf-sql', all],
  ]);
});

test('spread by commit ts, versions of an account come in another order than they were made', () => {
  const { reader } = targetOf(drained(withLoadEndingAt(storyOf('mq-order-lost'), 3 * S)));
  expect(reader?.rows).toBe(10);
  expect(reader?.backwards).toBeGreaterThan(0);
});

test('a reader leaves alone what another changefeed writes to its topic in another protocol', () => {
  const scenario = storyOf('mq-consumer');
  const [changefeed] = scenario.cluster.changefeeds;
  const other = {
    ...must(changefeed, 'changefeed'),
    id: 'cf-2',
    sink: 'kafka://kafka-1:9092/bank?protocol=open-protocol',
  };
  const engine = engineOf(
    { ...scenario, cluster: { ...scenario.cluster, changefeeds: [...scenario.cluster.changefeeds, other] } },
    false,
  );
  engine.advance(3 * S);
  expect(targetOf(engine).reader).toMatchObject({ rows: 10, backwards: 0 });
});

test('a new writer goes on with the next file, and none is overwritten', () => {
  const engine = engineOf(withLighterLoad(storyOf('storage-sink'), 5), false);
  const puts: string[] = [];
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'storage.put' && event.keys.length > 0) puts.push(event.path);
    },
  });
  engine.advance(40 * S);
  expect(new Set(puts).size).toBe(puts.length);
  const numbers = puts.map((path) => Number(/CDC(\d{20})\.csv$/.exec(path)?.[1]));
  expect(numbers).toEqual(numbers.map((_, i) => i + 1));
  expect(numbers.length).toBeGreaterThan(2);
  const facts = must(engine.inspect('process:s3'), 'inspection').facts;
  expect(facts.find(({ name }) => name === 'backup/prod/metadata')?.value).toMatch(
    /^\{"checkpoint-ts":\d{18}\}$/,
  );
});

test('the sum in a database is off from when a new writer begins until it has passed the former one', () => {
  const engine = engineOf(storyOf('sql-sink'), false);
  const off: number[] = [];
  let againAt = 0;
  engine.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'span.table-state' && event.state === 'Replicating') againAt = at;
    },
  });
  for (let at = S; !engine.ended; at += 10_000) {
    engine.advance(at);
    const balances = targetOf(engine).balances;
    if (balances !== null && balances.sum !== balances.expected) off.push(at);
  }
  expect(off.length).toBeGreaterThan(100);
  expect(off[0]).toBeGreaterThan(againAt);
  expect(off.at(-1)).toBeLessThan(againAt + 4 * S);
  expect(targetOf(engine)).toMatchObject({
    parts: [{ name: 'bank.accounts', count: 40 }],
    balances: { sum: 4_000, expected: 4_000 },
  });
  expect(engine.violations).toEqual([]);
});

test('a database that commits and cannot say so has the rows already: the changefeed starts over and replaces them', () => {
  const story = storyOf('sql-sink', { commands: [], untilUs: 60 * S });
  const [bank] = story.workload;
  const engine = engineOf(
    withLoadEndingAt({ ...story, workload: [{ ...must(bank, 'bank'), startAtUs: 2 * S }] }, 7 * S),
    false,
  );
  const reasons: string[] = [];
  let writer = '';
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'changefeed.state-changed') reasons.push(formatStatement(event.reason, english));
      if (event.kind === 'sink.sent') writer = event.capture.replace(/#.*/, '');
      if (event.kind === 'sql.committed') committed = true;
    },
  });
  let committed = false;
  while (!committed) engine.step('event');
  const cut = { do: 'fault', id: 'cut', fault: 'cut-link', with: { from: writer, to: 'mysql-1' } } as const;
  expect(engine.act(cut)).toEqual({ ok: true, value: null });
  // Keep the cut for longer than the keepalive, so that the answer is lost.
  engine.advance(engine.at + 2 * S);
  engine.act({ do: 'heal', id: 'cut' });
  engine.advance(60 * S);
  expect(reasons).toEqual([
    'created',
    expect.stringMatching(/^the sink on capture-.#1 gave up: ErrMySQLDuplicateEntry$/),
    'restarting',
    'its checkpoint is advancing again',
  ]);
  expect(engine.drained).toBe(true);
  expect(engine.violations).toEqual([]);
  expect(targetOf(engine).balances).toMatchObject({ sum: 4_000, expected: 4_000 });
});

test('a queue that is away makes the changefeed warn, and nothing is lost', () => {
  const scenario = storyOf('mq-consumer', {
    commands: [
      { at: 2 * S, do: 'kill', process: 'kafka-1' },
      { at: 9 * S, do: 'restart', process: 'kafka-1' },
    ],
  });
  const engine = engineOf(
    { ...withLighterLoad(scenario, 5), untilUs: 14 * S, stopWhenDrained: false },
    false,
  );
  const states: string[] = [];
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'changefeed.state-changed') states.push(event.state);
    },
  });
  engine.advance(60 * S);
  expect(states).toEqual(['normal', 'warning', 'normal']);
  expect(engine.drained).toBe(true);
  expect(engine.violations).toEqual([]);
  expect(targetOf(engine).reader?.rows).toBe(10);
});

test('a second cluster that is away for long makes the changefeed say so, and wait (tiflow#4915)', () => {
  const story = storyOf('ycsb-a', {
    commands: [
      { at: 2 * S, do: 'kill', process: 'r-store-101' },
      { at: 55 * S, do: 'restart', process: 'r-store-101' },
    ],
  });
  const engine = engineOf(
    { ...withLoadEndingAt(story, 3 * S), untilUs: 90 * S, stopWhenDrained: false },
    false,
  );
  const states: (readonly [number, string])[] = [];
  engine.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'changefeed.state-changed') states.push([Math.round(at / S), event.state]);
    },
  });
  engine.advance(90 * S);
  expect(states[1]).toEqual([expect.closeTo(43, -0.5), 'pending']);
  expect(states.at(-1)?.[1]).toBe('normal');
  expect(engine.violations).toEqual([]);
  const { downstream } = engine.frame();
  expect(downstream).toMatchObject({ missing: 0, stale: 0, extra: 0 });
  expect(downstream?.keys).toBeGreaterThan(10);
});
