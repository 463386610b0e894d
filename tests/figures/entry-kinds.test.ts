// @module-tag long

import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { REGION_CHANGES } from '../../src/model/events/raft.ts';
import type { TraceEvent, TraceRecord } from '../../src/model/trace.ts';
import { logEntryLabel } from '../../src/ui/causes/log-entries.tsx';
import { replicaLogsAt } from '../../src/ui/subjects/replicas.ts';

function traceOf(story: string, seconds: number): TraceRecord[] {
  const engine = engineOf(storyOf(story), false);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => void records.push(record) });
  engine.advance(seconds * 1e6);
  return records;
}

/** The command that a leader says it has proposed, or a store that it has applied. */
function commandIn(event: TraceEvent): string | undefined {
  if (event.kind === 'region.updated') return REGION_CHANGES.find((each) => each === event.reason);
  return event.kind === 'raw.proposed' ? 'write' : /^txn\.(.+?)(?:-record)?-proposed$/.exec(event.kind)?.[1];
}

test.each([
  ['late-lock', 5, ['prewrite', 'commit', 'rollback']],
  ['merged-away', 3, ['write', 'prepare-merge', 'commit-merge']],
  ['txn-locks-move', 6, ['lock', 'split']],
  ['az-move', 3, ['conf-change']],
])('%s: each entry has the kind of its command', (story, seconds, expected) => {
  const events = traceOf(story, seconds).map(({ event }) => event);
  const entries = new Map<string, { kind: string; term: number | undefined }>();
  for (const event of events.filter((each) => each.kind === 'raft.appended'))
    for (const [i, kind] of event.kinds.entries()) {
      const term = event.terms[i];
      const former = entries.get(`${event.region}/${event.from + i - 1}`);
      if (former !== undefined) expect(kind === 'empty').toBe(former.term !== term);
      entries.set(`${event.region}/${event.from + i}`, { kind, term });
    }
  const commands = events.flatMap((event) => {
    const command = commandIn(event);
    if (command === undefined || !('index' in event && 'region' in event)) return [];
    return { command, kind: entries.get(`${event.region}/${event.index}`)?.kind };
  });
  expect(commands.filter(({ command, kind }) => command !== kind)).toEqual([]);
  expect(commands.map(({ command }) => command)).toEqual(expect.arrayContaining(expected));
});

test('a rollback is named, and a write that does not fit shows its kind', () => {
  const [replica] = replicaLogsAt(traceOf('late-lock', 4.42), 2, Infinity).replicas.values();
  const labels = (w: number) =>
    [...(replica?.entries.values() ?? [])].map((entry) => logEntryLabel(entry, w).text);
  expect(labels(60).slice(-4)).toEqual(['Prewrite', 'Commit', 'Prewrite', 'Rollback']);
  expect(labels(34)).not.toContain('');
});

test('a change of a Region is named before any store has applied it', () => {
  const records = traceOf('merged-away', 3).filter(({ event }) => event.kind === 'raft.appended');
  const [replica] = replicaLogsAt(records, 2, Infinity).replicas.values();
  expect([...(replica?.entries.values() ?? [])].map((entry) => logEntryLabel(entry).text)).toContain(
    'CommitMerge',
  );
});
