import { expect, test } from 'vitest';
import type { MessageFlowSpec } from '../../model/flow.ts';
import type { RegionId } from '../../model/ids.ts';
import { fakeTraceRecord } from '../journal/testing.ts';
import {
  recordsSimilarToSteps,
  traceRecordOfEachStep,
  messageFlowScopeOf,
  withoutRequestsOfOtherSpans,
} from './scope.ts';
import { fakeSentMessage } from './testing.ts';

const PUT = { do: 'put', key: 'k', value: 'v' } as const;
const SPLIT = { do: 'splitRegion', region: 2, key: 'k' } as const;
const KILL = { do: 'kill', process: 'store-1' } as const;

test('a step has the record that it names, else the one with the command’s key, else the last of its moment', () => {
  const records = [
    fakeTraceRecord(0, { kind: 'command.applied' }),
    ...['a', 'k', 'z'].map((key, n) => fakeTraceRecord(10, { kind: 'sink.wrote', key }, { n: n + 1 })),
  ];
  const numbers = (action: MessageFlowSpec['action']) =>
    traceRecordOfEachStep(
      { action, from: 0, steps: [{ at: 0 }, { at: 10, record: 1 }, { at: 10 }, { at: 20 }] },
      records,
    ).map((record) => record?.n);
  expect(numbers(PUT)).toEqual([undefined, 1, 2, undefined]);
  expect(numbers(SPLIT)).toEqual([undefined, 1, 3, undefined]);
});

test('the records like a step’s own have its kind and role, lie after the step before, and are of the Region that the command names', () => {
  const change = (at: number, role: 'leader' | 'follower' = 'leader', region: RegionId = 2) =>
    fakeTraceRecord(at, { kind: 'raft.role-changed', role, region });
  const [first, own] = [fakeTraceRecord(10, { kind: 'pd.elected' }), change(50)];
  const records = [
    change(5),
    first,
    change(20),
    change(30, 'follower'),
    change(40, 'leader', 4),
    own,
    change(60),
  ];
  const like = (action: MessageFlowSpec['action']) =>
    recordsSimilarToSteps(
      { action, from: 0, steps: [{ at: 10 }, { at: 50, record: 50 }] },
      [first, own],
      records,
    ).map(({ at }) => at);
  expect([like(SPLIT), like(KILL)]).toEqual([
    [20, 50],
    [20, 40, 50],
  ]);
});

test('a span’s move has only the records of that span', () => {
  const records = ['own', 'other', 'own'].map((span, i) =>
    fakeTraceRecord(10 + i, { kind: 'span.state-changed', span }),
  );
  const action = { do: 'moveSpan', changefeed: 'cf-1', key: 'k', to: 'capture-b' } as const;
  const spec = { action, from: 0, steps: [{ at: 12, record: 12 }] };
  expect(recordsSimilarToSteps(spec, records.slice(-1), records).map(({ at }) => at)).toEqual([10, 12]);
});

test('a request to a store is left out if only other spans changed their state when it was sent', () => {
  const change = (item: number, span: string) =>
    fakeTraceRecord(0, { kind: 'span.table-state', span }, { item });
  const records = [change(1, 'other'), change(2, 'other'), change(2, 'own')];
  const items = [
    fakeSentMessage(4, 1, 'capture>store', 'cdc.deregister'),
    fakeSentMessage(5, 1, 'capture>owner', 'ticdc.heartbeat-response'),
    fakeSentMessage(6, 2, 'capture>store', 'cdc.deregister'),
    fakeSentMessage(7, 3, 'capture>store', 'cdc.deregister'),
  ];
  const kept = withoutRequestsOfOtherSpans({ items, records }, ['own']);
  expect(kept.map(({ seq }) => seq)).toEqual([5, 6, 7]);
});

test('the subject is what the command and its steps name, without lists of Regions', () => {
  const own = [
    null,
    fakeTraceRecord(1, { kind: 'raft.role-changed', region: 4 }),
    fakeTraceRecord(2, { kind: 'cdc.resolved', regions: [6] }),
  ];
  const like = [
    fakeTraceRecord(3, { kind: 'span.state-changed', span: 's' }),
    fakeTraceRecord(4, { kind: 'pd.elected' }),
  ];
  expect(messageFlowScopeOf(SPLIT, own, like)).toEqual({
    regions: [2, 4],
    spans: ['s'],
    key: null,
    isPd: true,
  });
  expect(messageFlowScopeOf(PUT, own, [])).toEqual({ regions: [4], spans: [], key: 'k', isPd: false });
});
