import type { Action } from '../../model/command.ts';
import { UPDATE_ROWS_MAX } from '../../model/actions/txn.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isReadClient } from '../../model/reads.ts';
import { recordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rewindTargetOf } from '../base/playable.ts';
import { say } from '../strings/index.ts';
import { bankAccountRangesOf } from '../subjects/banks.ts';
import type { BankAccountRange } from '../subjects/banks.ts';
import { disabledActionVerb, actionVerbNeedingRewind } from './verbs.ts';
import type { TxnActionVerbId, ActionButtonVerb } from './verbs.ts';

const TXN_VERB_IDS: readonly TxnActionVerbId[] = ['hold-row', 'large-txn'];
const LARGE_BYTES = 16_384_000;
const ROW_BYTES_MAX = 262_144;

/**
 * Returns the More menu's two actions for a bank workload: a transaction that locks one row and stays open, and one that rewrites a whole
 * bank.
 */
export function txnActionVerbs(
  scenario: ScenarioDoc,
  commands: readonly Action[],
  frame: Frame,
  region: RegionRow | undefined,
): ActionButtonVerb[] {
  const banks = bankAccountRangesOf(scenario);
  const [largest] = banks.toSorted((a, b) => b.count - a.count);
  if (largest === undefined) return [];
  const wayBack = rewindTargetOf(frame);
  if (wayBack !== null) return TXN_VERB_IDS.map((id) => actionVerbNeedingRewind(id, wayBack));
  const client = frame.processes.find(
    ({ id, kind, cluster, health }) =>
      kind === 'client' && cluster === 'upstream' && health === 'up' && !isReadClient(id),
  );
  if (client === undefined) return TXN_VERB_IDS.map((id) => disabledActionVerb(id, say.txn.why.noClient));
  const [hold, large] = [unusedTxnName('hold', commands), unusedTxnName('large', commands)];
  const account = accountToHold(banks, commands, frame, region) ?? largest.first;
  const rows = Math.min(UPDATE_ROWS_MAX, largest.count);
  const rowBytes = Math.min(ROW_BYTES_MAX, Math.floor(LARGE_BYTES / rows));
  return [
    {
      id: 'hold-row',
      action: { do: 'txnBegin', txn: hold, process: client.id },
      also: [{ do: 'txnUpdate', txn: hold, account }],
      target: say.names.account(account),
      about: [],
    },
    {
      id: 'large-txn',
      action: { do: 'txnBegin', txn: large, process: client.id },
      also: [
        { do: 'txnUpdate', txn: large, account: largest.first, rows, rowBytes },
        { do: 'txnCommit', txn: large },
      ],
      target: say.txn.size(rows, rows * rowBytes),
      about: [],
    },
  ];
}

export function unusedTxnName(stem: string, commands: readonly Action[]): string {
  const usedTxnNames = new Set(
    commands.flatMap((command) => (command.do === 'txnBegin' ? [command.txn] : [])),
  );
  let name = stem;
  for (let n = 2; usedTxnNames.has(name); n++) name = `${stem}-${n}`;
  return name;
}

/** Picks an account that no named transaction has locked or asked for, from the middle of the chosen Region if that Region has any. */
function accountToHold(
  banks: readonly BankAccountRange[],
  commands: readonly Action[],
  { transactions }: Frame,
  region: RegionRow | undefined,
): number | undefined {
  const namedTxnStartTss = new Set(
    transactions?.open.flatMap(({ name, startTs }) => (name === null ? [] : [startTs])),
  );
  const namedTxnLocks = (transactions?.locks ?? []).filter(({ startTs }) => namedTxnStartTss.has(startTs));
  const lockedKeys = new Set(namedTxnLocks.flatMap(({ firstKey, lastKey }) => [firstKey, lastKey]));
  const endedTxns = new Set(
    commands.flatMap((each) => (each.do === 'txnCommit' || each.do === 'txnRollback' ? each.txn : [])),
  );
  for (const each of commands)
    if (each.do === 'txnUpdate' && !endedTxns.has(each.txn))
      lockedKeys.add(recordKey(ACCOUNTS_TABLE.id, each.account));
  // This code runs on every render, so only a sample of a large bank's accounts is considered.
  const freeAccounts = banks
    .flatMap(({ first, count }) => {
      const length = Math.min(count, 32);
      return Array.from({ length }, (_, i) => first + Math.floor((i * count) / length));
    })
    .filter((account) => !lockedKeys.has(recordKey(ACCOUNTS_TABLE.id, account)));
  const inRegion = freeAccounts.filter((account) => {
    const key = encodeRawKey(recordKey(ACCOUNTS_TABLE.id, account));
    return region !== undefined && key >= region.startKey && (region.endKey === '' || key < region.endKey);
  });
  return inRegion[Math.floor(inRegion.length / 2)] ?? freeAccounts[0];
}
