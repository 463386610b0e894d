import type { ScenarioDoc } from './document.ts';

/** The number of election timeouts within which leases expire, operators time out and changefeeds back off. */
const ELECTIONS = 30;
/** The number of RPC timeouts within which a lost request is given up and retried. */
const TIMEOUTS = 4;

/** Returns how long a run whose faults are all healed may make no progress before it counts as stuck. */
export function stuckAfterUs({ config: { raft, client } }: ScenarioDoc): number {
  return Math.max(ELECTIONS * raft.electionTicks * raft.tickUs, TIMEOUTS * client.rpcTimeoutUs);
}
