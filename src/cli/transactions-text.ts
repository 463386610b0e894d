import type { TransactionsReport } from '../model/txn.ts';
import { PROTOCOLS } from '../model/words/clients.ts';
import { grouped, milliseconds, seconds, table } from './table.ts';

const REASONS = {
  conflict: 'write conflict',
  deadlock: 'deadlock',
  lockTimeout: 'lock wait timeout',
  lockLost: 'lost lock',
  other: 'another error',
} as const;

/** Formats the sections about transactions in the report of `run`. */
export function transactionsText({ committed, aborted, lockWait, named }: TransactionsReport): string[] {
  const counted = <K extends string>(
    counts: Readonly<Record<K, number>>,
    names: Readonly<Record<K, string>>,
  ) =>
    (Object.keys(names) as K[])
      .filter((key) => counts[key] > 0)
      .map((key) => `${grouped(counts[key])} by ${names[key]}`)
      .join(', ') || 'none';
  const waits =
    lockWait === null
      ? []
      : [
          [
            'lock waits',
            `${grouped(lockWait.count)}, median ${milliseconds(lockWait.p50Ms)}, longest ${milliseconds(lockWait.maxMs)}`,
          ],
        ];
  const totals = table(
    [['committed', counted(committed, PROTOCOLS)], ['aborted', counted(aborted, REASONS)], ...waits],
    [],
  );
  const rows = named.map((txn) => [
    txn.id,
    stateText(txn),
    txn.endedAtMs === null ? '—' : seconds(txn.endedAtMs),
    milliseconds(txn.heldMs),
  ]);
  return [
    totals,
    ...(rows.length === 0
      ? []
      : [table([['transaction', 'state', 'ended at', 'held the resolved ts'], ...rows], [2, 3])]),
  ];
}

function stateText({ state, protocol, error }: TransactionsReport['named'][number]): string {
  if (protocol !== null) return `${state} by ${PROTOCOLS[protocol]}`;
  return error === null ? state : `${state} by ${REASONS[error]}`;
}
