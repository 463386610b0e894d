import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand } from '../document/document.ts';
import { DEFAULT_BANK } from '../workloads/bank.ts';
import type { BankWorkload } from '../workloads/bank.ts';
import { STORY_CONFIG } from './story.ts';

/**
 * The parts shared by the scenarios whose commands run transactions with `txnBegin`. Those transactions use their own bank, so that the
 * workload never conflicts with them on any seed.
 */

/** The client that runs the transactions begun with `txnBegin`, so that captions can tell its trace records from the workload's. */
export const SCRIPTED_CLIENT = 'client-2';

/** The settings of stories about TiDB's defaults, which include fair locking. */
export const TIDB_CONFIG = { ...STORY_CONFIG, txn: { ...STORY_CONFIG.txn, fairLocking: true } };

export const seconds = (count: number): number => Math.round(count * US_PER_S);

export function clusterWithMysqlSink(splitKeys: readonly string[]): Partial<ClusterSpec> {
  return {
    splitKeys,
    clients: 2,
    captures: [{ az: 'az-2' }],
    changefeeds: [
      { id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1, sink: 'mysql://root@mysql-1:3306/' },
    ],
  };
}

/** Returns a bank workload of transfers with TiDB's transaction defaults. */
export function transferWorkload(
  id: string,
  firstAccount: number,
  accounts: number,
  endS: number,
): BankWorkload {
  return {
    ...DEFAULT_BANK,
    kind: 'bank',
    id,
    firstAccount,
    accounts,
    threads: 1,
    sumPercent: 0,
    thinkUs: 60 * US_PER_MS,
    endAtUs: seconds(endS),
  };
}

/** Returns a bank workload that only creates its accounts, so that the scenario's commands alone use them. */
export function idleBankWorkload(id: string, firstAccount: number, accounts: number): BankWorkload {
  return { ...transferWorkload(id, firstAccount, accounts, 0), thinkUs: 500 * US_PER_MS, endAtUs: 1 };
}

/** Returns a cluster and workload in which accounts 0 to 3 are in Region 1, 4 to 7 in Region 2, and the rest in Region 3 with the load. */
export function threeRegionSetup(endS: number) {
  return {
    cluster: clusterWithMysqlSink(['t1_r4', 't1_r8']),
    workload: [transferWorkload('load', 10, 6, endS), idleBankWorkload('bank', 0, 10)],
  };
}

export function txnBeginCommand(atS: number, txn: string): ScenarioCommand {
  return { at: seconds(atS), do: 'txnBegin', txn, process: SCRIPTED_CLIENT };
}

export function txnUpdateCommand(atS: number, txn: string, account: number): ScenarioCommand {
  return { at: seconds(atS), do: 'txnUpdate', txn, account };
}

export function txnTransferCommand(
  atS: number,
  txn: string,
  amount: number,
  account: number,
  to: number,
): ScenarioCommand {
  return { at: seconds(atS), do: 'txnUpdate', txn, account, to, amount };
}

export function txnCommitCommand(atS: number, txn: string): ScenarioCommand {
  return { at: seconds(atS), do: 'txnCommit', txn };
}
