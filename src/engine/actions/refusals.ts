import type { ZoneId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import { captureProcesses, cdcOwner, liveCapture } from '../servers/captures.ts';
import { ETCD } from '../servers/members.ts';
import { embeddedEtcd, pdLeader, pdMembers, pdOf } from '../servers/pd.ts';

/** Why `process` cannot take a request; null if it is up. Like the other refusals in this file, it is shared by several kinds of action. */

export function whyProcessIsNotUp(process: ProcessId, world: World): RefusalStatement | null {
  const { health } = world.process(process);
  return health === 'up' ? null : ['no.process-health', process, health];
}

export function whyPdIsUnavailable(world: World): RefusalStatement | null {
  const leader = pdLeader(world);
  const members = pdMembers(world);
  const leads = world.process(leader).health !== 'down' && pdOf(world, leader).leading;
  if (members.length > 1 && !leads) {
    const runningCount = members.filter((member) => whyProcessIsNotUp(member, world) === null).length;
    const hasMajority = embeddedEtcd(world, leader) === null || runningCount * 2 > members.length;
    return hasMajority ? ['no.pd-leader'] : ['no.pd-majority', runningCount, members.length];
  }
  return whyProcessIsNotUp(leader, world) ?? (leads ? null : ['no.pd-leader']);
}

export function whyNoProcess(process: ProcessId, world: World): RefusalStatement | null {
  if (world.hasProcess(process)) return null;
  const members = pdMembers(world);
  if (process === ETCD && embeddedEtcd(world, pdLeader(world)) !== null)
    return ['no.etcd-process', members.join(', ')];
  const processIds = [...world.allProcesses()].map(({ id }) => id);
  return ['no.process', process, processIds.join(', ')];
}

export function whyNoCapture(world: World, changefeed?: ChangefeedId): RefusalStatement | null {
  if (captureProcesses(world).length === 0) return ['no.captures'];
  return liveCapture(world, changefeed) === null ? ['no.running-capture'] : null;
}

export function whyNoCdcOwner(world: World, changefeed?: ChangefeedId): RefusalStatement | null {
  return whyNoCapture(world, changefeed) ?? (cdcOwner(world, changefeed) === undefined ? ['no.owner'] : null);
}

export function whyNoZone(zone: ZoneId, zones: readonly ZoneId[]): RefusalStatement | null {
  return zones.includes(zone) ? null : ['no.zone', zone, zones.join(', ')];
}
