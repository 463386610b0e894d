// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { createEngine } from '../index.ts';
import type { Engine } from '../index.ts';

const KINDS: readonly TraceKind[] = ['process.crashed', 'raft.role-changed'];

function asked(engine: Engine, before: number, kinds: readonly TraceKind[]): readonly TraceRecord[] {
  return engine.trace({ before, limit: 1e6, kinds, region: null, process: null, text: '' }).records;
}

test('turning points are known from the beginning, however long the run and wherever the cursor stands', () => {
  const scenario = must(libraryDoc('first-light'), 'the story');
  // Keep so few records that the beginning would have to be replayed.
  const engine = createEngine(scenario, { history: true, recordsMax: 500 });
  if (!engine.ok) throw new Error(engine.error);
  const all: TraceRecord[] = [];
  for (let at = 0; at <= 12e6; at += 2e4) {
    engine.value.advance(at);
    const newest = engine.value.trace({
      before: at,
      limit: 500,
      kinds: null,
      region: null,
      process: null,
      text: '',
    });
    const last = all.at(-1)?.n ?? -1;
    all.push(...newest.records.filter(({ n, event }) => n > last && KINDS.includes(event.kind)));
  }
  expect(all.length).toBeGreaterThan(10);
  expect(asked(engine.value, 12e6, KINDS)).toEqual(all);
  engine.value.seek(5e6);
  expect(asked(engine.value, 5e6, KINDS)).toEqual(all.filter(({ at }) => at <= 5e6));
  // Acting in the past begins a different future.
  expect(engine.value.act({ do: 'kill', process: 'store-1' }).ok).toBe(true);
  engine.value.advance(5e6 + 1);
  const after = asked(engine.value, 12e6, KINDS).filter(({ at }) => at >= 5e6);
  expect(after.map(({ event }) => event)).toEqual([{ kind: 'process.crashed', process: 'store-1' }]);
});

test('other kinds are known from the beginning only when they were asked for', () => {
  const scenario = must(libraryDoc('hlc-transfer'), 'the story');
  const acknowledged = (keptKinds: readonly TraceKind[]) => {
    const engine = createEngine(scenario, { history: true, recordsMax: 20, keptKinds });
    if (!engine.ok) throw new Error(engine.error);
    engine.value.advance(5e6);
    return engine.value.trace({
      before: 5e6,
      limit: 10,
      kinds: ['client.acked'],
      region: null,
      process: null,
      text: '',
    }).records.length;
  };
  expect(acknowledged([])).toBeLessThan(3);
  expect(acknowledged(['client.acked'])).toBe(3);
});
