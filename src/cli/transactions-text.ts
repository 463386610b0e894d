import type { TransactionsReport } from '../model/txn.ts';
import { COMMIT_PROTOCOL_TEXT } from '../model/words/clients.ts';
import { groupDigits, formatMs, formatMsAsSeconds, formatTable } from './table.ts';

const REASONS = {
  conflict: 'write conflict',
  deadlock: 'deadlock',
  lockTimeout: 'lock wait timeout',
  lockLost: 'lost lock',
  other: 'another error',
} as const;

/** Formats the sections about transactions in the report of `run`. */
export function transactionsText({ committed, aborted, lockWait, named }: TransactionsReport): string[] {
  const formatCounts = <K extends string>(
    counts: Readonly<Record<K, number>>,
    names: Readonly<Record<K, string>>,
  ) =>
    (Object.keys(names) as K[])
      .filter((key) => counts[key] > 0)
      .map((key) => `${groupDigits(counts[key])} by ${names[key]}`)
      .join(', ') || 'none';
  const waits =
    lockWait === null
      ? []
      : [
          [
            'lock waits',
            `${groupDigits(lockWait.count)}, median ${formatMs(lockWait.p50Ms)}, longest ${formatMs(lockWait.maxMs)}`,
          ],
        ];
  const totals = formatTable(
    [
      ['committed', formatCounts(committed, COMMIT_PROTOCOL_TEXT)],
      ['aborted', formatCounts(aborted, REASONS)],
      ...waits,
    ],
    [],
  );
  const rows = named.map((txn) => [
    txn.id,
    stateText(txn),
    txn.endedAtMs === null ? '—' : formatMsAsSeconds(txn.endedAtMs),
    formatMs(txn.heldMs),
  ]);
  return [
    totals,
    ...(rows.length === 0
      ? []
      : [formatTable([['transaction', 'state', 'ended at', 'blocked resolved ts'], ...rows], [2, 3])]),
  ];
}

function stateText({ state, protocol, error }: TransactionsReport['named'][number]): string {
  if (protocol !== null) return `${state} by ${COMMIT_PROTOCOL_TEXT[protocol]}`;
  return error === null ? state : `${state} by ${REASONS[error]}`;
}
