import type { Frame, RegionRow, StoreRow } from '../../../model/frame.ts';
import type { StoreId } from '../../../model/ids.ts';
import { refTo, storeOfRef } from '../../base/refs.ts';
import { processName } from '../../base/server-name.ts';
import { say } from '../../strings/index.ts';
import { disabledActionVerb } from '../verbs.ts';
import type { ActionButtonVerb } from '../verbs.ts';
import type { ActionButtonVerbInput } from './context.ts';

export function replicationAgentActionVerbs({
  scenario,
  frame,
  region,
  selection,
  usual,
}: ActionButtonVerbInput): ActionButtonVerb[] {
  const usualVerb = (wanted: ActionButtonVerb['id']) => usual.filter(({ id }) => id === wanted);
  const hasAgents = region !== undefined && scenario.config.replication.mode !== 'leader';
  const agents = hasAgents ? agentsOf(frame, region, storeOfRef(selection)) : [];
  return [
    ...usualVerb('move'),
    restartVerb(frame, region) ?? killVerb(region, agents),
    cutVerb(frame, region, agents),
    ...usualVerb('split'),
  ];
}

/**
 * Returns the follower-replication agents outside the leader's zone, the selected one first. For a zone with several live replicas of which
 * none relays now, returns the voters that could.
 */
function agentsOf({ stores, peers }: Frame, region: RegionRow, selected: StoreId | null): StoreRow[] {
  const members = stores.filter(({ id, health }) => region.stores.includes(id) && health !== 'down');
  const leaderZone = stores.find(({ id }) => id === region.leader)?.az;
  const peerOn = ({ id }: StoreRow) => peers.find((peer) => peer.region === region.id && peer.store === id);
  const relays = (store: StoreRow) => peerOn(store)?.note === 'relaying';
  const rank = (store: StoreRow) => [store.id === selected, relays(store), true].indexOf(true);
  return members
    .filter((store) => store.az !== leaderZone && peerOn(store)?.learner !== true)
    .filter((store) => {
      const neighbours = members.filter((other) => other !== store && other.az === store.az);
      return neighbours.length > 0 && (relays(store) || !neighbours.some(relays));
    })
    .sort((a, b) => rank(a) - rank(b) || a.id - b.id);
}

/**
 * Returns the button that restarts a dead store of the Region, or null. Its label says "store", because a frame does not say whether that
 * store was a replication agent or the leader.
 */
function restartVerb({ stores }: Frame, region: RegionRow | undefined): ActionButtonVerb | null {
  const downStore = stores.find(
    ({ id, health, diskLost }) => region?.stores.includes(id) === true && health === 'down' && !diskLost,
  );
  if (downStore === undefined) return null;
  return {
    id: 'kill-agent',
    name: 'restart-store',
    action: { do: 'restart', process: downStore.process },
    target: String(downStore.id),
    about: [refTo.store(downStore.id)],
  };
}

function killVerb(region: RegionRow | undefined, [agent]: readonly StoreRow[]): ActionButtonVerb {
  const { why } = say.story.verbs;
  if (region?.leader === 0) return disabledActionVerb('kill-agent', why.noLeader(region.id));
  if (agent === undefined) return disabledActionVerb('kill-agent', why.noAgent);
  return {
    id: 'kill-agent',
    action: { do: 'kill', process: agent.process },
    target: processName(agent.process),
    about: [refTo.store(agent.id)],
  };
}

function cutVerb(
  { stores, faults }: Frame,
  region: RegionRow | undefined,
  agents: readonly StoreRow[],
): ActionButtonVerb {
  const { why, target } = say.story.verbs;
  const idOf = (process: string) => stores.find((store) => store.process === process)?.id;
  for (const { id, says } of faults) {
    const [a, b] = says[0] === 'fault.link-cut' ? [idOf(says[1]), idOf(says[2])] : [];
    if (a !== undefined && b !== undefined)
      return {
        id: 'cut-agent',
        name: 'reconnect',
        action: { do: 'heal', id },
        target: target.link(a, b),
        about: [a, b].map(refTo.store),
      };
  }
  const leader = stores.find(({ id }) => id === region?.leader);
  const agent = agents.find(({ health }) => health === 'up');
  if (leader === undefined) return disabledActionVerb('cut-agent', why.noLeader(region?.id ?? 0));
  if (agent === undefined) return disabledActionVerb('cut-agent', why.noAgent);
  return {
    id: 'cut-agent',
    action: {
      do: 'fault',
      id: 'cut-agent',
      fault: 'cut-link',
      with: { from: leader.process, to: agent.process },
    },
    target: target.link(leader.id, agent.id),
    about: [leader.id, agent.id].map(refTo.store),
  };
}
