import { expect, test } from 'vitest';
import { fakeTraceRecord } from '../journal/testing.ts';
import type { PartialEvent } from '../journal/testing.ts';
import { ProtocolStepLog } from './step-log.ts';

/** Returns the step log of commands at 10 and 20 µs, after `events`, which all happen at `at`. */
function logOf(events: readonly PartialEvent[], at = 10, hasChangefeeds = true): ProtocolStepLog {
  const log = new ProtocolStepLog([10, 20], ['test-of-1', 'test-of-2']);
  for (const event of events) log.note(fakeTraceRecord(at, event), hasChangefeeds);
  return log;
}

const kept = (...events: PartialEvent[]) => logOf(events).records.map(({ event }) => event);
const times = (count: number, ...events: PartialEvent[]) =>
  Array.from({ length: count }, () => events).flat();
const [ELECTION, COMMAND] = [{ kind: 'raft.role-changed' }, { kind: 'command.applied' }] as const;

test('it keeps the steps of protocols and the visitor’s answers, but neither the load nor a test write’s answer', () => {
  const answer = (value: string) => ({ kind: 'client.answered', typed: `put k ${value}` }) as const;
  expect(kept(ELECTION, { kind: 'client.acked' }, answer('test-of-1'), answer('mine'))).toEqual([
    ELECTION,
    answer('mine'),
  ]);
});

test('it keeps 120 records of a kind after each command, and 2,000 in all', () => {
  expect(kept(...times(130, ELECTION), { kind: 'pd.elected' })).toHaveLength(121);
  expect(kept(...times(130, ELECTION), COMMAND, ELECTION)).toHaveLength(122);
  expect(kept(...times(1_100, COMMAND, ELECTION))).toHaveLength(2_000);
});

const CREATED = { kind: 'pd.operator-created', operator: 1 } as const;
const SUBMITTED = { kind: 'ddl.submitted', version: 1 } as const;

test.each([CREATED, SUBMITTED])(
  'work is pending only if it began at the moment of a command: $kind',
  (event) => {
    expect([10, 15, 20].map((at) => logOf([event], at).isPending)).toEqual([true, false, true]);
  },
);

test.each(['pd.operator-finished', 'pd.operator-cancelled'] as const)(
  'an operator is pending until its own %s',
  (kind) => {
    expect([1, 2].map((operator) => logOf([CREATED, { kind, operator }]).isPending)).toEqual([false, true]);
  },
);

test('a schema change is pending until it is finished downstream, or without a changefeed until it is done', () => {
  const after = (kind: 'ddl.done' | 'ddl.finished' | 'ddl.sent', hasChangefeeds: boolean) =>
    logOf([SUBMITTED, { kind, version: 1 }], 10, hasChangefeeds).isPending;
  expect([after('ddl.done', true), after('ddl.finished', true)]).toEqual([true, false]);
  expect([after('ddl.sent', false), after('ddl.done', false)]).toEqual([true, false]);
});
