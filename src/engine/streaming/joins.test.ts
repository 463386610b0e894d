// @module-tag long

import { expect, test } from 'vitest';
import { parseScenario } from '../../scenario/document/parse.ts';
import { StreamingTestRun } from './testing.ts';

test('joins of many pairs work in small portions, and each counts every pair', () => {
  const accounts = 400;
  const sql = 'SELECT count(*) FROM a x JOIN a y ON x.note = y.note';
  const joins = ['j1', 'j2', 'j3'].map((name) => ({ name, sql, rowUs: 1 }));
  const scenario = parseScenario({
    v: 1,
    id: 'self-joins',
    untilUs: '12s',
    cluster: {
      captures: [{ az: 'az-1' }],
      changefeeds: [
        { id: 'cf-1', sink: 'kafka://kafka-1/bank?protocol=canal-json&enable-tidb-extension=true' },
      ],
      streaming: [
        { id: 'mv', changefeed: 'cf-1', views: [{ name: 'a', sql: 'SELECT * FROM feed' }, ...joins] },
      ],
    },
    workload: [{ kind: 'bank', id: 'b', accounts, threads: 1, thinkUs: '1m', sumPercent: 0 }],
  });
  if (!scenario.ok) throw new Error(scenario.error);
  const run = new StreamingTestRun(scenario.value);
  const chunks: number[] = [];
  run.engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'stream.took' && event.view === 'j1') chunks.push(event.rows);
    },
  });
  run.to(10);
  // One side of the join arrives whole and matches nothing. Each row of the other side then matches all its rows.
  const [, largest = Infinity] = chunks.toSorted((a, b) => b - a);
  expect(largest * accounts).toBeLessThanOrEqual(10_000);
  const { answer } = run.do(`sql text="${sql}"`).wait(0.1);
  expect(Number(answer.split(' | ').at(-1))).toBeGreaterThan((accounts - 10) * (accounts - 10));
  for (const { name } of joins)
    expect(run.sql(`SELECT * FROM ${name}`).split(' | ').at(-1)).toBe(answer.split(' | ').at(-1));
});
