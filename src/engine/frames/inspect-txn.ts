import type { Inspection, OfferedAction } from '../../model/inspection.ts';
import type { Ts } from '../../model/ts.ts';
import { txnHasId } from '../../model/txn-timeline.ts';
import type { NamedTxnReport, OpenTxn } from '../../model/txn.ts';
import type { Run } from '../run/run.ts';
import { transactionsForFrame } from '../servers/transactions.ts';
import { inspectorFact, inspectorLabel, untranslatedText } from './inspection.ts';
import { buildOfferedAction } from './offer.ts';

/** Inspects a transaction by its name or start ts. One of a workload is known only while it is open or has locks. */
export function inspectTxn(id: string, named: readonly NamedTxnReport[], run: Run): Inspection | null {
  const { open, locks, waits } = transactionsForFrame(run.world);
  const openTxn = open.find((each) => txnHasId(each, id));
  const namedTxn = named.find((each) => each.id === id || String(each.startTs) === id);
  const startTs =
    openTxn?.startTs ?? namedTxn?.startTs ?? locks.find((each) => String(each.startTs) === id)?.startTs;
  if (startTs === undefined) return null;
  const heldLocks = locks.filter((lock) => lock.startTs === startTs);
  const isAbandoned = openTxn === undefined && heldLocks.length > 0 && namedTxn?.state !== 'committed';
  const state = ['inspect.txn-state', isAbandoned ? 'abandoned' : (namedTxn?.state ?? 'open')] as const;
  const titleOf = (ts: Ts) => named.find((each) => each.startTs === ts)?.id ?? (['inspect.ts', ts] as const);
  const commitTs = namedTxn?.commitTs ?? null;
  return {
    ref: `txn:${id}`,
    title: ['inspect.transaction', titleOf(startTs)],
    subtitle: state,
    facts: [
      inspectorFact(
        'transaction',
        'client',
        openTxn === undefined ? inspectorLabel('none') : ['inspect.process-name', openTxn.client],
      ),
      inspectorFact('transaction', 'startTs', ['inspect.ts', startTs]),
      ...(commitTs === null ? [] : [inspectorFact('transaction', 'commitTs', ['inspect.ts', commitTs])]),
      ...heldLocks.map(({ firstKey, lastKey, count, kind, store }) =>
        inspectorFact('locks', untranslatedText(count === 1 ? firstKey : `${firstKey} … ${lastKey}`), [
          'inspect.txn-lock',
          count,
          kind,
          store,
        ]),
      ),
      ...waits
        .filter((wait) => wait.startTs === startTs)
        .map(({ key, holderTs }) =>
          inspectorFact('waits', untranslatedText(key), ['inspect.txn-wait', titleOf(holderTs)]),
        ),
    ],
    log: null,
    actions: endActions(openTxn, run),
  };
}

function endActions(open: OpenTxn | undefined, run: Run): OfferedAction[] {
  const txn = open?.name ?? null;
  if (txn === null) return [];
  return [
    buildOfferedAction(`commit ${txn}`, { do: 'txnCommit', txn }, run),
    buildOfferedAction(`roll ${txn} back`, { do: 'txnRollback', txn }, run),
  ];
}
