// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { createEngine } from '../index.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { formatTraceJsonl } from './jsonl.ts';
import { formatPerfettoTrace } from './perfetto.ts';
import { recordForExport } from './recording.ts';
import { formatShivizLog, SHIVIZ_REGEX } from './shiviz.ts';

function recording() {
  const made = recordForExport({ ...must(libraryDoc('rawkv-case-1'), 'the story'), untilUs: 1_200_000 });
  if (!made.ok) throw new Error(made.error);
  return made.value;
}

describe('a recording', () => {
  test('holds every step once, in order, and loses no record', () => {
    const { steps, outside } = recording();
    const seqs = steps.map(({ item }) => item.seq);
    expect(new Set(seqs).size).toBe(seqs.length);
    expect(steps.every(({ item }, i) => i === 0 || item.at >= (steps[i - 1]?.item.at ?? 0))).toBe(true);
    const built = createEngine(
      { ...must(libraryDoc('rawkv-case-1'), 'the story'), untilUs: 1_200_000 },
      { history: false },
    );
    if (!built.ok) throw new Error(built.error);
    built.value.advance(1_200_000);
    const records = steps.reduce((sum, step) => sum + step.records.length, outside.length);
    expect(records).toBe(built.value.traceLength);
    expect(built.value.events).toBe(steps.length);
  });
});

interface TraceEvent {
  readonly ph: string;
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly bind_id?: string;
  readonly flow_in?: true;
  readonly flow_out?: true;
  readonly args: { readonly name?: string; readonly to?: string };
}

describe('perfetto', () => {
  test('is JSON whose arrows begin and end on slices of named lanes', () => {
    const { traceEvents } = JSON.parse(formatPerfettoTrace(recording(), null).join('\n')) as {
      traceEvents: TraceEvent[];
    };
    const of = (ph: string) => traceEvents.filter((event) => event.ph === ph);
    const processes = of('M').filter((event) => event.name === 'process_name');
    expect(processes.map((event) => event.args.name)).toEqual(
      expect.arrayContaining(['store-1', 'pd-1', 'client-1', 'capture-a']),
    );
    const starts = of('X').filter((event) => event.flow_out === true);
    const ends = new Map(
      of('X')
        .filter((event) => event.flow_in === true)
        .map((event) => [event.bind_id, event]),
    );
    expect(starts.length).toBeGreaterThan(500);
    expect(ends.size).toBe(starts.length);
    for (const start of starts) {
      const end = must(ends.get(start.bind_id), 'the end of the arrow');
      expect(end.ts).toBeGreaterThanOrEqual(start.ts);
      expect([end.name, processes.find(({ pid }) => pid === end.pid)?.args.name]).toEqual([
        start.name,
        start.args.to,
      ]);
    }
    expect(traceEvents.filter(({ pid, tid }) => pid === tid)).toEqual([]);
    const lanes = of('M').filter((event) => event.name === 'thread_name');
    expect(lanes.map((event) => event.args.name)).toContain('Region 1');
  });
});

describe('shiviz', () => {
  test('every line fits the expression of the first, and every clock is consistent with its causes', () => {
    const [regex, empty, ...lines] = formatShivizLog(recording(), null);
    expect([regex, empty]).toEqual([SHIVIZ_REGEX, '']);
    expect(lines.length).toBeGreaterThan(500);
    const latest = new Map<string, number>();
    let crossing = 0;
    for (const line of lines) {
      const match = new RegExp(`^${SHIVIZ_REGEX}$`).exec(line);
      const { host = '', clock = '{}', event = '' } = match?.groups ?? {};
      const times = JSON.parse(clock) as Record<string, number>;
      // ShiViz requires each process to count its own events without a gap, and to refer to no event that is not written yet.
      expect(times[host]).toBe((latest.get(host) ?? 0) + 1);
      latest.set(host, times[host] ?? 0);
      for (const [other, time] of Object.entries(times)) {
        expect(time).toBeLessThanOrEqual(latest.get(other) ?? 0);
        if (other !== host) crossing++;
      }
      expect(event.length).toBeGreaterThan(0);
    }
    expect(crossing).toBeGreaterThan(500);
  });
});

describe('jsonl', () => {
  test('has every record of the run once, in order', () => {
    const records = formatTraceJsonl(recording(), null).map((line) => JSON.parse(line) as { n: number });
    expect(records.length).toBeGreaterThan(1_000);
    expect(records.every(({ n }, i) => n === i)).toBe(true);
    expect(formatTraceJsonl(recording(), new Set(['raft.role-changed'])).length).toBeLessThan(40);
  });
});
