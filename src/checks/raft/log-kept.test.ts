import { expect, test } from 'vitest';
import { SharedCheckState } from '../shared/shared-state.ts';
import { TraceBuilder } from '../testing.ts';
import { committedLogKeptCheck } from './log-kept.ts';

const process = 'store-2';

/** Region 1 is saved up to entry 20, and the disk lies about the entries 21 to 30. Then the store crashes, and panics when it is back. */
function verdictOn(panic: string) {
  const says = ['fault.disk-lies', process] as const;
  const command = ['do.begin-fault', 'f', says] as const;
  const persisted = (index: number) =>
    ({ kind: 'raft.persisted', region: 1, store: 2, index, term: 5 }) as const;
  const { records } = new TraceBuilder()
    .add(persisted(20), process)
    .add({ kind: 'command.applied', id: 'c1', action: 'fault', says: command })
    .add({ kind: 'fault.began', id: 'f', fault: 'lying-disk', says })
    .add(persisted(22), process)
    .add(persisted(30), process)
    .add({ kind: 'process.crashed', process })
    .add({ kind: 'process.crashed', process, panic });
  const shared = new SharedCheckState();
  const check = committedLogKeptCheck.create(shared);
  let violations = 0;
  for (const record of records) {
    shared.forfeited.observe(record, shared.replicated);
    check.observe(record, () => violations++);
  }
  return { violations, damage: check.caveats?.(0).map(({ size }) => size) };
}

test('a panic over the very entries that a lying disk forgot is damage', () => {
  expect(verdictOn('commit 28 is beyond the last index 20')).toEqual({ violations: 0, damage: [8] });
});

test.each([
  [
    'entries that were saved before it lied, or those of another Region',
    'commit 12 is beyond the last index 10',
  ],
  ['an entry that it never acknowledged', 'commit 31 is beyond the last index 20'],
  ['anything else', 'entry 25 conflicts with a committed one'],
])('a lying disk does not excuse a panic over %s', (_, panic) => {
  expect(verdictOn(panic)).toEqual({ violations: 1, damage: [] });
});
