import type { Action } from '../../model/command.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rewindTargetOf } from '../base/playable.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { bankAccountRangesOf } from '../subjects/banks.ts';
import { unusedTxnName } from './txn-verbs.ts';
import { disabledActionVerb, actionVerbNeedingRewind, type ActionButtonVerb } from './verbs.ts';

/** The reference to the client that sends the operations that the user types. */
export const CLIENT_REF = refTo.process('client-1');

const KEYS = [
  'apple',
  'cherry',
  'fig',
  'grape',
  'kiwi',
  'mulberry',
  'pear',
  'raisin',
  'tomato',
  'walnut',
  'yuzu',
];
const TRANSFER_AMOUNT = 5;

/**
 * Returns the client's action button (verb): a write to a key in the chosen Region or, with a bank workload, a transfer from the first
 * account to the last.
 */
export function clientActionButtonVerb(
  scenario: ScenarioDoc,
  commands: readonly Action[],
  frame: Frame,
  region: RegionRow | undefined,
): ActionButtonVerb {
  const [bank] = bankAccountRangesOf(scenario);
  const id = bank === undefined ? 'write-key' : 'transfer';
  const wayBack = rewindTargetOf(frame);
  if (wayBack !== null) return actionVerbNeedingRewind(id, wayBack);
  if (!frame.processes.some((each) => refTo.process(each.id) === CLIENT_REF && each.health === 'up'))
    return disabledActionVerb(id, say.txn.why.noClient);
  if (bank === undefined) {
    const key = keyIn(region);
    const value = `v${commands.filter((each) => each.do === 'put' && each.key === key).length + 1}`;
    return { id, action: { do: 'put', key, value }, target: key, about: [] };
  }
  const txn = unusedTxnName('mine', commands);
  const [account, to] = [bank.first, bank.first + bank.count - 1];
  return {
    id,
    action: { do: 'txnBegin', txn },
    also: [
      { do: 'txnUpdate', txn, account, to, amount: TRANSFER_AMOUNT },
      { do: 'txnCommit', txn },
    ],
    target: `${account} → ${to}`,
    about: [],
  };
}

function keyIn(region: RegionRow | undefined): string {
  const start = decodeRawKey(region?.startKey ?? '');
  const keys = [...KEYS, `${start}-mine`];
  return keys.find((key) => region !== undefined && rangeContains(region, encodeRawKey(key))) ?? 'apple';
}
