import { expect, test } from 'vitest';
import type { MessageFlowSpec } from '../../model/flow.ts';
import { fakeTraceRecord } from '../journal/testing.ts';
import { recordsSimilarToSteps, traceRecordOfEachStep, messageFlowScopeOf } from './scope.ts';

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
  const change = (at: number, role: 'leader' | 'follower' = 'leader', region = 2) =>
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
