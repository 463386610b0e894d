import type { FaultKind } from './fault.ts';
import { checkParams, paramNumber, numberParam } from './fault.ts';
import { linkParams, linkEndsAndDirection, linkEffectsPerDirection } from './link.ts';

/** The default loss is one message in a hundred. Over TCP, a permanent loss shows as a reset of the connection. */
const params = [
  ...linkParams(),
  numberParam(
    'lossPpm',
    'lost messages per million',
    10_000,
    1,
    1_000_000,
    [10_000, 50_000, 200_000, 500_000],
  ),
];

export const lossyLinkFault: FaultKind = {
  id: 'lossy-link',
  about: 'Repeatedly resets the connection between two processes or zones, at random.',
  source: 'jepsen: jepsen/src/jepsen/net.clj',
  params,
  example: { from: 'store-1', to: 'store-2', lossPpm: 10_000 },
  check: (given) => checkParams('lossy-link', params, given),
  says: (given) => ['fault.link-lossy', ...linkEndsAndDirection(given), paramNumber(given, 'lossPpm')],
  effects: (given) =>
    linkEffectsPerDirection(given, (from, to) => ({
      type: 'link-lossy',
      from,
      to,
      lossPpm: paramNumber(given, 'lossPpm'),
    })),
};
