import { AssertionError } from '../../base/assert.ts';
import type { EtcdRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { World } from '../../sim/world.ts';
import { EtcdActor } from '../../systems/etcd/actor.ts';
import type { Lease } from '../../systems/etcd/leases.ts';
import type { EtcdMember } from '../../systems/etcd/member.ts';
import { OWNER_PREFIX, StatusTap } from '../../systems/ticdc/index.ts';
import type { WorldBuilder } from './builder.ts';
import { ETCD } from './members.ts';
import { embeddedEtcd, pdMembers } from './pd.ts';

/**
 * Adds etcd as a separate process, if the document has one; otherwise etcd is embedded in PD. Captures keep their metadata in etcd, and so
 * does a PD of several members.
 */
export function addEtcd(builder: WorldBuilder): void {
  const { captures, pd, etcd } = builder.scenario.cluster;
  if (etcd === null || (captures.length === 0 && pd.otherAzs.length === 0)) return;
  builder.add(
    ETCD,
    'etcd',
    'upstream',
    etcd.az,
    new EtcdActor(ETCD, new StatusTap(builder.scenario.cluster.tables !== undefined)),
  );
}

/** The etcd row of a frame; null in a cluster without etcd, or while every PD member that embeds etcd is down. */
export function etcdRow(world: World): EtcdRow | null {
  return etcdOf(world)?.status(OWNER_PREFIX, world.now) ?? null;
}

/** Returns etcd's leases, and the process whose clock counts them down, which is null while etcd is down or has no leader. */
export function etcdLeases(world: World): {
  readonly leases: readonly Lease[];
  readonly counter: ProcessId | null;
} {
  const etcd = etcdOf(world);
  if (etcd === null) return { leases: [], counter: null };
  const { process } = etcd.status(OWNER_PREFIX, world.now);
  const counts = etcd instanceof EtcdActor ? world.process(process).health !== 'down' : etcd.isLessor;
  return { leases: etcd.leases, counter: counts ? process : null };
}

function etcdOf(world: World): EtcdActor | EtcdMember | null {
  if (!world.hasProcess(ETCD)) return memberInPd(world);
  const { actor } = world.process(ETCD);
  if (actor instanceof EtcdActor) return actor;
  throw new AssertionError(`${ETCD} is no etcd`);
}

/** Returns the leader of the etcd embedded in PD; without a leader, the member that has applied most. Members that are down do not count. */
function memberInPd(world: World): EtcdMember | null {
  let bestMember: EtcdMember | null = null;
  for (const process of pdMembers(world)) {
    const member = embeddedEtcd(world, process);
    if (member === null || world.process(process).health === 'down') continue;
    if (bestMember === null || member.leads || (!bestMember.leads && member.revision > bestMember.revision))
      bestMember = member;
  }
  return bestMember;
}
