import type { ConnectionBacklogRow, Frame } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { FaultStatement } from '../../model/words/faults.ts';

type Network = Pick<Frame, 'backlogs' | 'processes'>;
type Ends = readonly [ProcessId, ProcessId];

/** Returns a function that maps a process to its zone, written as a link endpoint (`az:az-1`). */
function zonesOf({ processes }: Network): (process: ProcessId) => string {
  const zones = new Map(processes.map(({ id, az }) => [id, `az:${az}`]));
  return (process) => zones.get(process) ?? process;
}

/**
 * Returns how many messages are queued behind a network cut, in both directions: a one-way cut also holds up the handshakes of the other
 * direction.
 */
export function messagesBehindCut(statement: FaultStatement, network: Network): number {
  if (statement[0] !== 'fault.zone-cut-off' && statement[0] !== 'fault.link-cut') return 0;
  const zoneOf = zonesOf(network);
  const isAtEndpoint = (process: ProcessId, end: string) => end === process || end === zoneOf(process);
  const crossesLink = ({ from, to }: ConnectionBacklogRow) =>
    statement[0] === 'fault.zone-cut-off'
      ? isAtEndpoint(from, `az:${statement[1]}`) !== isAtEndpoint(to, `az:${statement[1]}`)
      : (isAtEndpoint(from, statement[1]) && isAtEndpoint(to, statement[2])) ||
        (isAtEndpoint(from, statement[2]) && isAtEndpoint(to, statement[1]));
  return network.backlogs.filter(crossesLink).reduce((sum, { messages }) => sum + messages, 0);
}

/** The links that work again but have no connection yet. Several between the same two zones count as one link of those zones. */
export function reconnectingLinks(network: Network): Ends[] {
  const rows = network.backlogs.filter(({ isReconnecting }) => isReconnecting);
  if (rows.length === 0) return [];
  const zoneOf = zonesOf(network);
  const sortEndpoints = (a: string, b: string): Ends => (a < b ? [a, b] : [b, a]);
  const links = new Map<string, Ends>();
  for (const { from, to } of rows) {
    const [ends, zones] = [sortEndpoints(from, to), sortEndpoints(zoneOf(from), zoneOf(to))];
    const key = (zones[0] === zones[1] ? ends : zones).join();
    links.set(key, (links.get(key) ?? ends).join() === ends.join() ? ends : zones);
  }
  return [...links.values()];
}
