import { faultStatementOf } from '../../faults/index.ts';
import { rootCausesOf, type WaiterWithCause } from '../../model/cause.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';

/** The name in a list of suspects (see `suspectsOf`) for Regions that lack a replica, and for a scale-in that is stuck. */
export const REPAIR = 'repair';
/** The name in a list of suspects for the limits on a repair that PD has begun. */
export const REPAIR_RATE = 'repair-rate';

/** The root causes which mean that a sink is too slow for its load. */
export const BACKLOG = ['cause.backlog', 'cause.sink-too-slow'];

/** What goes wrong in the run without a remedy. */
export interface Symptoms {
  /** The waits with their root causes: those just before the remedies start, newest first, and then those after. */
  readonly waits: readonly WaiterWithCause[];
  readonly lags: boolean;
  readonly isShortOfReplicas: boolean;
  readonly isRepairing: boolean;
}

/**
 * Returns the likely culprits of an incident, the likeliest first: the root causes of its waits and their processes, then the targets of
 * its commands. The search for remedies starts with these.
 */
export function suspectsOf(
  { waits, lags, isShortOfReplicas, isRepairing }: Symptoms,
  incident: readonly ScenarioCommand[],
  world: World,
): string[] {
  const named = waits.flatMap(({ cause }) => [
    ...rootCausesOf(cause).map(([kind]) => kind),
    // A slow link is usually one between zones, and then no single server is to blame.
    ...(cause.says[0] === 'cause.link-slow' ? cause.who.flatMap((id) => zoneOf(id, world)) : []),
    ...cause.who,
  ]);
  const waiting = waits.flatMap(({ what }) => (what[0] === 'waiter.changefeed' ? what[1] : []));
  const touched = incident.toReversed().flatMap(subjectsOf);
  // A backlog that grows slowly raises the lag long before it counts as a wait.
  const unnamed = [
    ...(lags && waiting.length === 0 ? BACKLOG : []),
    ...(isShortOfReplicas ? [REPAIR] : []),
    ...(isRepairing ? [REPAIR_RATE] : []),
  ];
  const suspects = [...named, ...touched];
  // Several suspect stores in one zone may have a common cause there.
  const zones = serverGroupsOf(suspects, world).flatMap((group) => {
    const [zone, ...others] = new Set(group.flatMap((id) => zoneOf(id, world)));
    return zone !== undefined && others.length === 0 ? zone : [];
  });
  return [...new Set([...suspects, ...zones, ...waiting, ...unnamed])];
}

/** Returns the groups of suspects that may share a fault: all servers of one kind, and those of them that are in one zone. */
export function serverGroupsOf(suspects: readonly string[], world: World): string[][] {
  const servers = [...new Set(suspects)]
    .filter((id) => world.hasProcess(id))
    .toSorted()
    .map((id) => world.process(id));
  const groups = [
    ...Map.groupBy(servers, ({ kind, zone }) => `${kind} ${zone}`).values(),
    ...Map.groupBy(servers, ({ kind }) => kind).values(),
  ].map((group) => group.map(({ id }) => id));
  return [...new Map(groups.filter((ids) => ids.length > 1).map((ids) => [ids.join(), ids])).values()];
}

function zoneOf(process: string, world: World): string[] {
  return world.hasProcess(process) ? [`az:${world.process(process).zone}`] : [];
}

/** Returns the servers, zones and changefeeds that a command acts on. */
function subjectsOf(command: ScenarioCommand): string[] {
  const fault = command.do === 'fault' ? faultStatementOf(command) : null;
  if (fault !== null) {
    const { processes, zones } = targetsOf(fault);
    return [...processes, ...zones.map((zone) => `az:${zone}`)];
  }
  return Object.entries(command).flatMap(([name, value]: [string, unknown]) => {
    if (typeof value === 'number') return name === 'store' || name === 'to' ? `store-${value}` : [];
    if (typeof value !== 'string') return [];
    if (name === 'az') return `az:${value}`;
    return ['process', 'from', 'to', 'changefeed'].includes(name) ? value : [];
  });
}
