import { faultStatementOf } from '../../faults/index.ts';
import type { Action } from '../../model/command.ts';
import { isTargetedBy, targetsOf } from '../../model/fault-targets.ts';
import type { Frame } from '../../model/frame.ts';
import type { ReplicationReport } from '../../model/report.ts';

/** Counts by name, with the names in a fixed order. */
export type CountsByName = Readonly<Record<string, number>>;

/** The faults that can hit a store while it relays entries. */
const AGENT_FAULTS: readonly string[] = [
  'agent killed',
  'agent paused',
  'agent cut off',
  'agent with a slow disk',
  'agent relabelled',
];
/** The reasons why a leader sends entries directly instead of through a relaying follower, without the reasons that involve no fault. */
const FALLBACK_REASONS: readonly string[] = ['missed', 'no-agent', 'probing', 'zone-unknown', 'catching-up'];
/** What a follower that relays entries (an agent) does besides passing them on immediately. */
const AGENT_ACTIVITIES: readonly string[] = ['disk-read', 'late-read', 'snapshot', 'snapshot-refused'];

/**
 * Counts the faults that hit relaying replicas (agents), and their consequences. Cases that never occurred are listed with 0, since the
 * sweep proves nothing about them.
 */
export function relayAgentFaultCounts(
  actions: readonly string[],
  { fallbacks, agents, relayed }: ReplicationReport,
): CountsByName {
  const tally: Record<string, number> = {};
  for (const name of AGENT_FAULTS) tally[name] = actions.filter((action) => action === name).length;
  tally['entries passed on'] = relayed;
  for (const name of FALLBACK_REASONS) tally[`sent directly: ${name}`] = fallbacks[name] ?? 0;
  for (const name of AGENT_ACTIVITIES) tally[`agents: ${name}`] = agents[name] ?? 0;
  return tally;
}

/**
 * Names what `action` does to a store that is relaying entries right now; null if it affects no such store, or is none of the faults in
 * `AGENT_FAULTS`.
 */
export function relayAgentFaultName(action: Action, frame: Frame): string | null {
  const relayingStores = new Set(
    frame.peers.filter(({ note }) => note === 'relaying').map(({ store }) => store),
  );
  const agents = frame.stores.filter(({ id, cluster }) => cluster === 'upstream' && relayingStores.has(id));
  const isOne = (id: string): boolean =>
    agents.some(({ process, az: zone }) => id === process || id === zone);
  switch (action.do) {
    case 'kill':
      return isOne(action.process) ? 'agent killed' : null;
    case 'killAz':
      return isOne(action.az) ? 'agent killed' : null;
    case 'pause':
      return isOne(action.process) ? 'agent paused' : null;
    case 'labelStore':
      return agents.some(({ id }) => id === action.store) ? 'agent relabelled' : null;
    case 'fault': {
      const fault = faultStatementOf(action);
      if (fault === null || !agents.some(({ process, az }) => isTargetedBy(fault, process, az))) return null;
      if (targetsOf(fault).part === 'disk') return 'agent with a slow disk';
      return fault[0] === 'fault.zone-cut-off' || fault[0] === 'fault.link-cut' ? 'agent cut off' : null;
    }
    default:
      return null;
  }
}
