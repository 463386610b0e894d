import { assert, must } from '../../base/assert.ts';
import { readClientProcess } from '../../model/reads.ts';
import { accountRangeOfReader, firstBankWorkload, readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { Process } from '../../sim/process.ts';
import { ReaderActor } from '../../systems/client/reader/actor.ts';
import type { WorldBuilder } from '../servers/builder.ts';
import { REQUESTS_PER_CLIENT } from '../servers/clients.ts';
import { pdMemberIdsOf, UPSTREAM_PD } from '../servers/members.ts';

/** Read clients number their requests as if they were clients from this index on, far above any other client. */
const FIRST_CLIENT = 2_000;

export function addReadClients(builder: WorldBuilder): void {
  const { scenario } = builder;
  const { config, rules, cluster } = scenario;
  const bank = must(firstBankWorkload(scenario), 'a bank for the readers');
  const pdMembers = pdMemberIdsOf('upstream', scenario);
  for (const [i, spec] of readWorkloadsOf(scenario).entries()) {
    const process = readClientProcess(spec.id);
    const { az = cluster.clientAz, labels = { zone: az } } = spec;
    const reads = { ...spec, labels, ...accountRangeOfReader(spec, bank) };
    const options = { process, pd: UPSTREAM_PD, pdMembers, config, rules, workloads: [], reads };
    const actor = new ReaderActor(options, 0, 1 + (FIRST_CLIENT + i) * REQUESTS_PER_CLIENT);
    builder.add(process, 'client', 'upstream', az, actor);
  }
}

export function readerActor({ id, actor }: Process): ReaderActor {
  assert(actor instanceof ReaderActor, `${id} is no reader`);
  return actor;
}
