import { findFault } from '../../faults/index.ts';
import type { Action } from '../../model/command.ts';
import type { FaultEffect } from '../../model/fault-effect.ts';
import type { ProcessId } from '../../model/ids.ts';
import { serverTraitsOf } from '../../model/servers.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import { ETCD } from '../servers/members.ts';
import { embeddedEtcd, pdMembers } from '../servers/pd.ts';

/**
 * Explains why a fault would have no effect, and on which processes it would have one; null for any other action. Such a fault is refused
 * when a user gives it. In a document it is carried out and mentioned in the report, because saved links have such faults and must replay.
 */
export function whyFaultIsFutile(action: Action, world: World): RefusalStatement | null {
  if (action.do !== 'fault') return null;
  const kind = findFault(action.fault);
  const params = kind.ok ? kind.value.check(action.with) : kind;
  if (!kind.ok || !params.ok) return null;
  const [effect] = kind.value.effects(params.value, { zones: [] });
  return effect === undefined ? null : whyIdle(effect, world);
}

function whyIdle(effect: FaultEffect, world: World): RefusalStatement | null {
  if ('from' in effect && effect.from === effect.to && world.hasProcess(effect.from))
    return ['no.link-to-itself', effect.from];
  if ('from' in effect)
    return savesInEtcd(effect.from, world) && savesInEtcd(effect.to, world)
      ? ['no.talk', effect.from, effect.to, ETCD]
      : null;
  const { process, type } = effect;
  if (!world.hasProcess(process)) return null;
  const { kind } = world.process(process);
  const allProcesses = [...world.allProcesses()];
  if (type === 'lane-stalled' || type === 'disk-lies') {
    const stores = allProcesses.filter((each) => each.kind === 'store').map(({ id }) => id);
    return kind === 'store' ? null : ['no.store-fault', process, stores.join(', ')];
  }
  if (type !== 'disk-slow' && type !== 'disk-stalled') return null;
  if (savesInEtcd(process, world)) return ['no.disk-of', process, ETCD];
  const processesWithDisk = allProcesses.filter(
    (each) => serverTraitsOf(each.kind).diskless !== true && !savesInEtcd(each.id, world),
  );
  return serverTraitsOf(kind).diskless === true
    ? ['no.disk-of', process, processesWithDisk.map(({ id }) => id).join(', ')]
    : null;
}

/** True if `process` is one of several PD members, and their etcd is a separate process. */
function savesInEtcd(process: ProcessId, world: World): boolean {
  const members = pdMembers(world);
  return members.length > 1 && members.includes(process) && embeddedEtcd(world, process) === null;
}
