import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { lightLoadOf, steadyWorkloadsOf } from '../../scenario/workloads/steady.ts';
import type { World } from '../../sim/world.ts';
import type { ClientContinue } from '../../systems/client/index.ts';
import { CLIENT, clientProcesses } from '../servers/clients.ts';
import type { Handlers } from './handler.ts';
import { ORDER_BYTES, tell } from './orders.ts';

export const RUN_HANDLERS = {
  continueRun: {
    whyNot: (_, { standing }) => {
      if (standing.isContinued) return ['no.continued'];
      if (standing.lost) return ['no.upstream-left'];
      return standing.demand === null ? null : ['no.recovery-demanded'];
    },
    perform: (_, { scenario, world, standing, progress }) => {
      standing.isContinued = true;
      progress.makeEndless();
      continueLoads(scenario, world);
    },
  },
} satisfies Partial<Handlers>;

/** Tells every client that is up. One that was told before does nothing. */
export function continueLoads(scenario: ScenarioDoc, world: World): void {
  const workloads = steadyWorkloadsOf(scenario);
  for (const { id, health } of clientProcesses(world)) {
    const added = id === CLIENT ? lightLoadOf(scenario) : null;
    const order: ClientContinue = { kind: 'client.continue', bytes: ORDER_BYTES, workloads, added };
    if (health === 'up') tell(id, order, world);
  }
}
