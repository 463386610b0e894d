import type { FaultKind } from './fault.ts';
import { checkParams } from './fault.ts';
import { linkParams, linkEndsAndDirection, linkEffectsPerDirection } from './link.ts';

const params = linkParams();

/** The fault that blocks all messages on a link. With `ways=one` it is an asymmetric partition. */
export const cutLinkFault: FaultKind = {
  id: 'cut-link',
  about: 'Creates a network partition between two processes or zones, in one direction or both.',
  source: 'jepsen: jepsen/src/jepsen/net.clj',
  params,
  example: { from: 'store-1', to: 'store-2' },
  check: (given) => checkParams('cut-link', params, given),
  says: (given) => ['fault.link-cut', ...linkEndsAndDirection(given)],
  effects: (given) => linkEffectsPerDirection(given, (from, to) => ({ type: 'link-cut', from, to })),
};
