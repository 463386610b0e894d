import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerFormAction, offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

/** Returns the two actions that end a named transaction: commit and roll back. */
export function txnEndActions(txn: string): { readonly action: Action; readonly words: string }[] {
  return [
    { action: { do: 'txnCommit', txn }, words: say.txn.commit(txn) },
    { action: { do: 'txnRollback', txn }, words: say.txn.rollBack(txn) },
  ];
}

export function offeredTxnActions({ transactions }: Frame): readonly OfferedMenuAction[] {
  return (transactions?.open ?? []).flatMap((txn) => {
    const targetRefs = [refTo.txn(txn), refTo.txn({ ...txn, name: null })];
    const { name, client } = txn;
    if (name === null) return [];
    const update = { do: 'txnUpdate', txn: name } as const;
    return [
      ...txnEndActions(name).map(({ action, words }) =>
        offerOneClickAction('data', action, words, targetRefs),
      ),
      offerFormAction('data', update, 'account', say.txn.lockRow(name), targetRefs, {
        ...update,
        account: 0,
      }),
      offerOneClickAction(
        'data',
        { do: 'kill', process: client },
        say.txn.killClient(name, client),
        targetRefs,
      ),
    ];
  });
}
