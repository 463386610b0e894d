import { AssertionError } from '../../base/assert.ts';
import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import {
  writesPerThreadKeys,
  runsOnUpstreamCluster,
  nonReadWorkloadsOf,
} from '../../scenario/workloads/traits.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { ClientActor } from '../../systems/client/index.ts';
import type { WorkloadSpec } from '../../systems/client/index.ts';
import type { WorldBuilder } from './builder.ts';
import { pdMemberIdsOf, UPSTREAM_PD } from './members.ts';
import { initialTablesOption } from './tables.ts';

/** The first client, which carries out the operations that a user types. */
export const FIRST_CLIENT_ID: ProcessId = 'client-1';

/** The size of each client's range of request ids, far above what any run issues. */
export const REQUESTS_PER_CLIENT = 1_000_000_000;

/** Returns the workloads of each upstream client, assigned round-robin. Read workloads and those of the downstream cluster are left out. */
export function workloadsPerClient(scenario: ScenarioDoc): WorkloadSpec[][] {
  const { cluster } = scenario;
  const workload = nonReadWorkloadsOf(scenario);
  return Array.from({ length: cluster.clients }, (_, i) =>
    workload.filter((spec, index) => runsOnUpstreamCluster(spec) && index % cluster.clients === i),
  );
}

export function addClients(builder: WorldBuilder): void {
  const { config, rules, workload, cluster } = builder.scenario;
  const clientWorkloads = workloadsPerClient(builder.scenario);
  const threads = workload.reduce((sum, spec) => sum + spec.threads, 0);
  const pdMembers = pdMemberIdsOf('upstream', builder.scenario);
  for (const [i, workloads] of clientWorkloads.entries()) {
    const othersPut = clientWorkloads.some((each) => each !== workloads && each.some(writesPerThreadKeys));
    const process = i === 0 ? FIRST_CLIENT_ID : `client-${i + 1}`;
    const options = {
      process,
      pd: UPSTREAM_PD,
      config,
      rules,
      ...(pdMembers.length > 1 ? { pdMembers } : {}),
      ...initialTablesOption(builder.scenario),
      workloads,
      ...(othersPut ? { lockThreadOffset: threads } : {}),
    };
    // Give each client its own range of request ids, since requests are identified by id alone.
    const actor = new ClientActor(options, 0, 1 + i * REQUESTS_PER_CLIENT);
    builder.add(process, 'client', 'upstream', cluster.clientAz, actor);
  }
}

export function clientProcesses(world: World): Process[] {
  return [...world.allProcesses()].filter((process) => process.kind === 'client');
}

export function clientActors(world: World): ClientActor[] {
  return clientProcesses(world).map(clientActor);
}

export function clientActor(process: Process): ClientActor {
  if (process.actor instanceof ClientActor) return process.actor;
  throw new AssertionError(`${process.id} is no client`);
}

/** How long the unanswered operations have waited. Latencies alone would look best when the slowest operations never end. */
export function unansweredRequestAges(world: World): QuantileSketch {
  const latencies = new QuantileSketch();
  for (const process of world.allProcesses()) {
    if (process.kind !== 'client' || process.health === 'down') continue;
    latencies.merge(clientActor(process).unansweredLatencies(world.now));
  }
  return latencies;
}
