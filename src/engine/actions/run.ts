import { must } from '../../base/assert.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { isReadClient } from '../../model/reads.ts';
import { type KeyRange, rangeContains } from '../../model/region.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { fallbackWorkloadOf, steadyWorkloadsOf } from '../../scenario/workloads/steady.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { ClientBurst, ClientContinue, ClientLoad } from '../../systems/client/index.ts';
import { FIRST_CLIENT_ID, clientActor, clientProcesses } from '../servers/clients.ts';
import type { ActionContext, ActionHandlers, ActionPreconditionState } from './handler.ts';
import { ADMIN_MESSAGE_BYTES, tell } from './orders.ts';
import { whyProcessIsNotUp, whyPdIsUnavailable } from './refusals.ts';
import { regionKnownToPd } from './regions.ts';

export const RUN_ACTION_HANDLERS = {
  continueRun: {
    whyNot: (_, { commandState }) => {
      if (commandState.isContinued) return ['no.continued'];
      if (commandState.lost) return ['no.upstream-left'];
      return commandState.recoveryCheck === null ? null : ['no.recovery-demanded'];
    },
    perform: (_, { scenario, world, commandState, progress }) => {
      commandState.isContinued = true;
      progress.makeEndless();
      tellClientsTheirLoad({ scenario, world, commandState });
    },
  },
  setLoad: {
    whyNot: ({ times }, { world, commandState }) => {
      if (commandState.lost) return ['no.upstream-left'];
      if (commandState.recoveryCheck !== null) return ['no.recovery-demanded'];
      const threads = writingClients(world).reduce(
        (sum, each) => sum + clientActor(each).threadsAt(times),
        0,
      );
      return times > 1 && threads > LIMITS.threads
        ? ['no.load-threads', times, threads, LIMITS.threads]
        : null;
    },
    perform: ({ times }, ctx) => setLoad(times, ctx),
  },
  hotRegion: {
    whyNot: ({ region: id }, { world, commandState }) => {
      if (commandState.lost) return ['no.upstream-left'];
      if (commandState.recoveryCheck !== null) return ['no.recovery-demanded'];
      const refusal = whyProcessIsNotUp(FIRST_CLIENT_ID, world) ?? whyPdIsUnavailable(world);
      if (refusal !== null) return refusal;
      const region = regionKnownToPd(id, world);
      if (region === null) return ['no.region', id];
      return prefixIn(region) === undefined ? ['no.raw-keys-in', id] : null;
    },
    perform: ({ region, perSecond, forUs }, { world, progress }) => {
      const prefix = must(prefixIn(must(regionKnownToPd(region, world), 'the hot Region')), 'a prefix');
      const order: ClientBurst = {
        kind: 'client.burst',
        bytes: ADMIN_MESSAGE_BYTES,
        prefix,
        perSecond,
        forUs,
      };
      progress.expectBurst();
      tell(FIRST_CLIENT_ID, order, world);
    },
  },
} satisfies Partial<ActionHandlers>;

/**
 * Returns a key prefix whose raw keys all lie in `range`; undefined if neither of the two prefixes tried fits. `a!hot` is tried first,
 * since changefeeds often begin at `a`.
 */
function prefixIn(range: KeyRange): string | undefined {
  return ['a!hot', `${decodeRawKey(range.startKey)}!hot`].find((prefix) =>
    [prefix, `${prefix}~`].every((key) => rangeContains(range, encodeRawKey(key))),
  );
}

export function setLoad(times: number, ctx: ActionContext): void {
  ctx.commandState.load = { times, since: ctx.world.now };
  tellClientsTheirLoad(ctx);
}

/** Tells every running client what the commands so far have made of its load. A client that was told before ignores that. */
export function tellClientsTheirLoad({ scenario, world, commandState }: ActionPreconditionState): void {
  if (commandState.isContinued) continueWorkloadsForever(scenario, world);
  if (commandState.load === null) return;
  const order: ClientLoad = {
    kind: 'client.load',
    bytes: ADMIN_MESSAGE_BYTES,
    times: commandState.load.times,
  };
  for (const { id, health } of writingClients(world)) if (health === 'up') tell(id, order, world);
}

function writingClients(world: World): Process[] {
  return clientProcesses(world).filter(({ id }) => !isReadClient(id));
}

function continueWorkloadsForever(scenario: ScenarioDoc, world: World): void {
  const workloads = steadyWorkloadsOf(scenario);
  for (const { id, health } of clientProcesses(world)) {
    const addedWorkload = id === FIRST_CLIENT_ID ? fallbackWorkloadOf(scenario) : null;
    const order: ClientContinue = {
      kind: 'client.continue',
      bytes: ADMIN_MESSAGE_BYTES,
      workloads,
      added: addedWorkload,
    };
    if (health === 'up') tell(id, order, world);
  }
}
