import { must } from '../../base/assert.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { type KeyRange, rangeContains } from '../../model/region.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { fallbackWorkloadOf, steadyWorkloadsOf } from '../../scenario/workloads/steady.ts';
import type { World } from '../../sim/world.ts';
import type { ClientBurst, ClientContinue } from '../../systems/client/index.ts';
import { FIRST_CLIENT_ID, clientProcesses } from '../servers/clients.ts';
import type { ActionHandlers } from './handler.ts';
import { ADMIN_MESSAGE_BYTES, tell } from './orders.ts';
import { whyProcessIsNotUp, whyPdIsUnavailable } from './refusals.ts';
import { regionKnownToPd } from './regions.ts';

export const RUN_ACTION_HANDLERS = {
  continueRun: {
    whyNot: (_, { standing }) => {
      if (standing.isContinued) return ['no.continued'];
      if (standing.lost) return ['no.upstream-left'];
      return standing.demand === null ? null : ['no.recovery-demanded'];
    },
    perform: (_, { scenario, world, standing, progress }) => {
      standing.isContinued = true;
      progress.makeEndless();
      continueWorkloadsForever(scenario, world);
    },
  },
  hotRegion: {
    whyNot: ({ region: id }, { world, standing }) => {
      if (standing.lost) return ['no.upstream-left'];
      if (standing.demand !== null) return ['no.recovery-demanded'];
      const down = whyProcessIsNotUp(FIRST_CLIENT_ID, world) ?? whyPdIsUnavailable(world);
      if (down !== null) return down;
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

/** Tells every running client to continue its load without end. A client that was told before ignores the message. */
export function continueWorkloadsForever(scenario: ScenarioDoc, world: World): void {
  const workloads = steadyWorkloadsOf(scenario);
  for (const { id, health } of clientProcesses(world)) {
    const added = id === FIRST_CLIENT_ID ? fallbackWorkloadOf(scenario) : null;
    const order: ClientContinue = { kind: 'client.continue', bytes: ADMIN_MESSAGE_BYTES, workloads, added };
    if (health === 'up') tell(id, order, world);
  }
}
