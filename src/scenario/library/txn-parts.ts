import { US_PER_MS } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { OPTIMISTIC_BANK } from './story.ts';

/** One capture, with a changefeed of all keys into a downstream cluster of one store. */
export const RECOVERY_SITE: Pick<ClusterSpec, 'captures' | 'recovery' | 'changefeeds'> = {
  captures: [{ az: 'az-2' }],
  recovery: { stores: 1, replicas: 1, az: 'dr' },
  changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1 }],
};

/** The split key between account 0, which is in Region 1, and account 1, which is in Region 2. */
export const TWO_ACCOUNT_SPLIT_KEYS = ['t1_r1'];

type Bank = Extract<ScenarioDoc['workload'][number], { kind: 'bank' }>;

/** Returns a bank workload that makes one transfer after another between account 0 and account 1. */
export function twoAccountWorkload(changes: Pick<Bank, 'endAtUs'> & Partial<Bank>): Bank {
  return {
    ...OPTIMISTIC_BANK,
    kind: 'bank',
    id: 'bank',
    threads: 1,
    accounts: 2,
    startAtUs: 200 * US_PER_MS,
    sumPercent: 0,
    ...changes,
  };
}

/**
 * Returns a command that delays everything that the first client sends to Region 1, so that each phase of its transactions happens at a
 * known time.
 */
export function slowLinkToFirstStore(addUs: number): ScenarioCommand {
  return {
    at: 0,
    do: 'fault',
    id: 'slow',
    fault: 'slow-link',
    with: { from: 'client-1', to: 'store-1', ways: 'one', addUs },
  };
}
