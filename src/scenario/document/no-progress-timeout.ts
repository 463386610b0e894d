import type { ScenarioDoc } from './document.ts';

/**
 * A run counts as stuck only after this many election timeouts. By then leases have expired, operators have timed out and changefeeds have
 * finished backing off.
 */
const STUCK_AFTER_ELECTIONS = 30;
/** A run counts as stuck only after this many RPC timeouts. By then a lost request has been given up and retried. */
const STUCK_AFTER_RPC_TIMEOUTS = 4;

/** Returns how long a run whose faults are all healed may make no progress before it counts as stuck. */
export function noProgressTimeoutUs({ config: { raft, client } }: ScenarioDoc): number {
  return Math.max(
    STUCK_AFTER_ELECTIONS * raft.electionTicks * raft.tickUs,
    STUCK_AFTER_RPC_TIMEOUTS * client.rpcTimeoutUs,
  );
}
