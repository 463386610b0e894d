// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import type { TraceEvent } from '../model/trace.ts';
import { parseAction } from '../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from '../scenario/library/table-parts.ts';
import { FULL_CLUSTER_SCENARIO, engineOf, storyOf, refusalText } from './testing.ts';

const S = 1_000_000;
const MYSQL = 'mysql://mysql-1/';

function played(
  sink: string,
  commands: ScenarioDoc['commands'],
  more: Partial<ScenarioDoc['cluster']> = {},
  loadS = 3,
) {
  const { cluster } = storyOf('ddl-every-kind');
  const scenario = storyOf('ddl-every-kind', {
    cluster: { ...cluster, ...tablesClusterWithSink(sink), ...more },
    commands,
    beats: [],
    stopWhenDrained: false,
    workload: bankAndJournal(loadS, 150),
  });
  const engine = engineOf(scenario, false);
  const events: (TraceEvent & { readonly at: number })[] = [];
  engine.observe({
    onRecord: ({ event, at }) => {
      if (event.kind.startsWith('ddl.')) events.push({ ...event, at });
    },
  });
  const first = (kind: string) =>
    must(
      events.find((event) => event.kind === kind),
      kind,
    );
  /** Plays on until the target has everything, and the captures have stopped the spans of dropped tables. */
  const drain = () => {
    while (!engine.drained && !engine.ended) engine.advance(engine.at + S);
    engine.advance(engine.at + S);
  };
  return { engine, events, first, drain };
}

describe('schema changes', () => {
  const all: ScenarioDoc['commands'] = [
    { ...ddlAt(1_000), op: 'addColumn', table: 'journal', column: 'fee', default: 3 },
    { ...ddlAt(1_500), op: 'truncateTable', table: 'journal' },
    { ...ddlAt(2_000), op: 'renameTable', table: 'journal', to: 'ledger' },
    { ...ddlAt(2_000), op: 'createTable', table: 'journal' },
    { ...ddlAt(2_500), op: 'dropTable', table: 'ledger' },
  ];

  test.each([
    'kafka://kafka-1/bank?protocol=open-protocol&partition-num=2',
    's3://bucket/cdc?protocol=csv&flush-interval=2s',
    'tikv://',
    'blackhole://',
  ])('reach %s once each, in the order of their commit ts', (sink) => {
    const recovery = sink === 'tikv://' ? { stores: 1, replicas: 1, az: 'dr' } : null;
    const { engine, events, drain } = played(sink, all, { recovery });
    drain();
    expect([engine.drained, engine.violations]).toEqual([true, []]);
    const arrived = events.flatMap((event) => (event.kind === 'ddl.applied' ? [event.version] : []));
    expect(arrived).toEqual([1, 2, 3, 4, 5]);
    expect(engine.frame().changefeeds[0]?.spans.map(({ table }) => table)).toEqual([
      { id: 1, name: 'bank.accounts' },
      { id: 5, name: 'bank.journal' },
    ]);
    expect(new Set(engine.frame().captures.flatMap(({ spans }) => spans.map(({ span }) => span))).size).toBe(
      2,
    );
  });

  const index: ScenarioDoc['commands'] = [
    { ...ddlAt(500), op: 'addIndex', table: 'journal', column: 'amount' },
  ];
  const large = { tables: [{ name: 'journal', rows: 1_200_000 }] };

  test('an index holds its table and the checkpoint, and is named for it; the other table flows on', () => {
    const { engine } = played(MYSQL, index, large);
    engine.advance(5 * S);
    const { spans, checkpointTs, heldBy } = must(engine.frame().changefeeds[0], 'changefeed');
    expect(spans.map((span) => span.checkpointTs > checkpointTs)).toEqual([true, false]);
    expect(heldBy[0]?.slice(0, 3)).toEqual(['held.ddl-running', 'ADD INDEX', 'bank.journal']);
  });

  test('TiDB is waited for ten seconds, and an index that it does not have yet is a warning', () => {
    const crash = [{ at: 12_500_000, do: 'kill', process: 'mysql-1' }] as const;
    const { engine, first } = played('tidb://mysql-1:4000/', [...index, ...crash], large, 1);
    engine.advance(13 * S);
    expect(first('ddl.finished')).toMatchObject({ waited: false });
    expect((first('ddl.finished').at - first('ddl.sent').at) / S).toBeCloseTo(10, 0);
    expect(engine.violations).toEqual([]);
    expect(engine.report().damage).toEqual([]);
    expect(JSON.stringify(engine.report())).toContain('without waiting for an index on bank.journal');
  });

  test('a job outlives the client that runs it', () => {
    const { engine, events, drain } = played(MYSQL, [
      { ...ddlAt(1_000), op: 'truncateTable', table: 'journal' },
      { at: 1_001_000, do: 'kill', process: 'client-1' },
      { at: 1_500_000, do: 'restart', process: 'client-1' },
    ]);
    drain();
    expect([engine.drained, engine.violations]).toEqual([true, []]);
    expect(events.filter(({ kind }) => kind === 'ddl.applied')).toHaveLength(1);
  });

  test.each([
    ['op=addColumn table=journal', 'addColumn needs the parameter column'],
    ['op=addColumn table=journal column=note', 'bank.journal already has a column note'],
    ['op=addIndex table=journal column=fee', 'has no column fee'],
    ['op=truncateTable table=journal to=x', 'truncateTable does not take the parameter to'],
    ['op=dropTable table=ledger', 'the tables are bank.accounts, bank.journal'],
    ['op=renameTable table=journal to=accounts', 'bank.accounts already exists'],
    ['op=truncateTable table=accounts', 'needs the table bank.accounts'],
    ['op=dropColumn table=accounts column=balance', 'needs the table bank.accounts'],
  ])('ddl %s is refused', (text, reason) => {
    const action = parseAction(`ddl ${text}`);
    if (!action.ok) throw new Error(action.error);
    const acted = played(MYSQL, []).engine.act(action.value);
    expect(acted.ok ? '' : refusalText(acted.error)).toContain(reason);
  });

  test('a document without tables refuses them', () => {
    const acted = engineOf(FULL_CLUSTER_SCENARIO, false).act({
      do: 'ddl',
      op: 'createTable',
      table: 'journal',
    });
    expect(acted.ok ? '' : refusalText(acted.error)).toContain('cluster.tables');
  });
});

test('a capture that joins gets its share of the tables, and does not bring a removed changefeed back', () => {
  const engine = engineOf(storyOf('capture-joins'), false);
  engine.advance(7.9 * S);
  expect(engine.frame().captures.map(({ spans }) => spans.length)).toEqual([2, 2, 2]);
  engine.act({ do: 'removeChangefeed', changefeed: 'cf-1' });
  engine.advance(9 * S);
  expect(engine.act({ do: 'addCapture', az: 'az-1' }).ok).toBe(true);
  engine.advance(10 * S);
  expect(engine.frame().changefeeds).toEqual([]);
});
