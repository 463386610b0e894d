import type { FaultKind } from './fault.ts';
import { checkParams, durationParam, paramNumber } from './fault.ts';
import { linkParams, linkEndsAndDirection, linkEffectsPerDirection } from './link.ts';

/** The default delay of 20 ms one way is that of a leased line between two distant cities. */
const params = [...linkParams(), durationParam('addUs', 'extra latency of each message', 20_000)];

export const slowLinkFault: FaultKind = {
  id: 'slow-link',
  about: 'Adds latency to every message between two processes or zones.',
  source: 'jepsen: jepsen/src/jepsen/net.clj; TiDB, “Three Data Centers in Two Cities Deployment”',
  params,
  example: { from: 'az:az-1', to: 'az:az-2', addUs: 20_000 },
  check: (given) => checkParams('slow-link', params, given),
  says: (given) => ['fault.link-slow', ...linkEndsAndDirection(given), paramNumber(given, 'addUs')],
  effects: (given) =>
    linkEffectsPerDirection(given, (from, to) => ({
      type: 'link-slow',
      from,
      to,
      addUs: paramNumber(given, 'addUs'),
    })),
};
