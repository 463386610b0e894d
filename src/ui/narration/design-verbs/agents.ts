import type { Frame, RegionRow, StoreRow } from '../../../model/frame.ts';
import type { StoreId } from '../../../model/ids.ts';
import { refTo, storeOf } from '../../base/refs.ts';
import { say } from '../../strings/index.ts';
import { cannot } from '../verbs.ts';
import type { Verb } from '../verbs.ts';
import type { VerbContext } from './context.ts';

export function agentVerbs({ frame, region, selection, usual }: VerbContext): Verb[] {
  const usualVerb = (wanted: Verb['id']) => usual.filter(({ id }) => id === wanted);
  const agents = region === undefined ? [] : agentsOf(frame, region, storeOf(selection));
  return [...usualVerb('move'), killVerb(agents), cutVerb(frame, region, agents), ...usualVerb('split')];
}

/** The voters that can pass entries on in another zone than the leader's: the selected one first, then those that do. */
function agentsOf({ stores, peers }: Frame, region: RegionRow, selected: StoreId | null): StoreRow[] {
  const members = stores.filter(({ id }) => region.stores.includes(id));
  const home = members.find(({ id }) => id === region.leader)?.az;
  const peerOn = ({ id }: StoreRow) => peers.find((peer) => peer.region === region.id && peer.store === id);
  const rank = (store: StoreRow) =>
    [store.id === selected, peerOn(store)?.note === 'relaying', true].indexOf(true);
  return members
    .filter((store) => store.az !== home && peerOn(store)?.learner !== true)
    .filter((store) => members.some((other) => other !== store && other.az === store.az))
    .sort((a, b) => rank(a) - rank(b) || a.id - b.id);
}

function killVerb(agents: readonly StoreRow[]): Verb {
  const down = agents.find(({ health, diskLost }) => health === 'down' && !diskLost);
  const agent = down ?? agents.find(({ health }) => health !== 'down');
  if (agent === undefined) return cannot('kill-agent', say.story.verbs.why.noAgent);
  return {
    id: 'kill-agent',
    action: { do: agent === down ? 'restart' : 'kill', process: agent.process },
    target: say.story.process(agent.process),
    about: [refTo.store(agent.id)],
    ...(agent === down && { name: 'restart-agent' }),
  };
}

function cutVerb(
  { stores, faults }: Frame,
  region: RegionRow | undefined,
  agents: readonly StoreRow[],
): Verb {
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
  if (leader === undefined) return cannot('cut-agent', why.noLeader(region?.id ?? 0));
  if (agent === undefined) return cannot('cut-agent', why.noAgent);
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
