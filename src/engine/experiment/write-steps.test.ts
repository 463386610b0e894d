import { expect, test } from 'vitest';
import { composeTs } from '../../model/ts.ts';
import type { EventOf } from '../../model/trace.ts';
import { fakeTraceRecord } from '../journal/testing.ts';
import type { PartialEvent } from '../journal/testing.ts';
import { WriteStepTracker } from './write-steps.ts';

const [EARLIER, TS, LATER] = [composeTs(4, 0), composeTs(5, 0), composeTs(6, 0)];
const STAMPED = { kind: 'raw.stamped', request: 7, region: 2, store: 1, ts: TS } as EventOf<'raw.stamped'>;
const PROPOSED = { kind: 'raw.proposed', request: 7, region: 2, store: 1, term: 3, index: 30 } as const;
const COMMITTED = { kind: 'raft.committed', region: 2, term: 3, index: 31 } as const;
const ACKED = { kind: 'client.acked', request: 7 } as const;
const RESOLVED = { kind: 'cdc.resolved', regions: [2, 4], ts: LATER } as const;
const WROTE = { kind: 'sink.wrote', changefeed: 'cf', key: 'k', ts: TS } as const;
const CHECKPOINT = { kind: 'changefeed.checkpoint', changefeed: 'cf', checkpoint: LATER } as const;

/** The steps of a write that is stamped at 0, after events at 1, 2, 3 and so on. */
function stepsAfter(...events: PartialEvent[]) {
  const steps = new WriteStepTracker(STAMPED, 0, 'k', 'cf');
  for (const [i, event] of events.entries()) steps.note(fakeTraceRecord(i + 1, event));
  return steps.found;
}

test('each step has the time of its first event', () => {
  const delivery = [RESOLVED, WROTE, CHECKPOINT];
  expect(stepsAfter(PROPOSED, COMMITTED, ACKED, ...delivery, COMMITTED, ...delivery)).toEqual({
    region: 2,
    store: 1,
    ts: TS,
    stampedAt: 0,
    committedAt: 2,
    answeredAt: 3,
    resolvedAt: 4,
    copiedAt: 5,
    checkpointedAt: 6,
  });
});

test('an answer implies the commit, and a copy the resolved ts', () => {
  expect(stepsAfter(ACKED, WROTE)).toMatchObject({ committedAt: 1, resolvedAt: 2 });
});

test('nothing is delivered before the commit', () => {
  expect(stepsAfter(PROPOSED, RESOLVED, WROTE, CHECKPOINT)).toEqual(stepsAfter());
});

test.each<[string, PartialEvent, PartialEvent]>([
  ['the entry of another request', { ...PROPOSED, request: 8 }, COMMITTED],
  ['the entry of another attempt', { ...PROPOSED, store: 2 }, COMMITTED],
  ['a commit in another Region', PROPOSED, { ...COMMITTED, region: 4 }],
  ['a commit in another term', PROPOSED, { ...COMMITTED, term: 4 }],
  ['a commit of earlier entries', PROPOSED, { ...COMMITTED, index: 29 }],
  ['the answer to another request', PROPOSED, { ...ACKED, request: 8 }],
])('%s does not commit the write', (_, first, second) => {
  expect(stepsAfter(first, second)).toEqual(stepsAfter());
});

test.each<PartialEvent>([
  { ...RESOLVED, regions: [4] },
  { ...RESOLVED, ts: EARLIER },
  { ...WROTE, changefeed: 'other' },
  { ...WROTE, key: 'other' },
  { ...WROTE, ts: LATER },
  { ...CHECKPOINT, changefeed: 'other' },
  { ...CHECKPOINT, checkpoint: EARLIER },
])('the delivery of something else is no step: %j', (event) => {
  expect(stepsAfter(ACKED, event)).toEqual(stepsAfter(ACKED));
});
