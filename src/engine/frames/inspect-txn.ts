import type { Inspection } from '../../model/inspection.ts';
import { formatTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { txnHasId } from '../../model/txn-timeline.ts';
import type { NamedTxnReport } from '../../model/txn.ts';
import type { Run } from '../run/run.ts';
import { transactionsForFrame } from '../servers/transactions.ts';
import { inspectorFact, inspectorLabel, untranslatedText } from './inspection.ts';
import { buildOfferedAction } from './offer.ts';

/** Inspects a transaction by its name or start ts. One of a workload is known only while it is open or has locks. */
export function inspectTxn(id: string, named: readonly NamedTxnReport[], run: Run): Inspection | null {
  const { open, locks, waits } = transactionsForFrame(run.world);
  const own = open.find((each) => txnHasId(each, id));
  const known = named.find((each) => each.id === id || String(each.startTs) === id);
  const startTs =
    own?.startTs ?? known?.startTs ?? locks.find((each) => String(each.startTs) === id)?.startTs;
  if (startTs === undefined) return null;
  const held = locks.filter((lock) => lock.startTs === startTs);
  const isAbandoned = own === undefined && held.length > 0 && known?.state !== 'committed';
  const state = ['inspect.txn-state', isAbandoned ? 'abandoned' : (known?.state ?? 'open')] as const;
  const titleOf = (ts: Ts): string => named.find((each) => each.startTs === ts)?.id ?? formatTs(ts);
  const commitTs = known?.commitTs ?? null;
  const name = own?.name ?? null;
  return {
    ref: `txn:${id}`,
    title: `Transaction ${known?.id ?? formatTs(startTs)}`,
    subtitle: state,
    facts: [
      inspectorFact('transaction', 'client', own?.client ?? inspectorLabel('none')),
      inspectorFact('transaction', 'startTs', formatTs(startTs)),
      ...(commitTs === null ? [] : [inspectorFact('transaction', 'commitTs', formatTs(commitTs))]),
      ...held.map(({ firstKey, lastKey, count, kind, store }) =>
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
    actions:
      name === null
        ? []
        : [
            buildOfferedAction(`commit ${name}`, { do: 'txnCommit', txn: name }, run),
            buildOfferedAction(`roll ${name} back`, { do: 'txnRollback', txn: name }, run),
          ],
  };
}
