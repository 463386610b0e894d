import type { PdResign } from '../../systems/pd/msg.ts';
import type { ResignOwner } from '../../systems/ticdc/msg.ts';
import { cdcOwner } from '../servers/captures.ts';
import { pdLeader, pdMembers } from '../servers/pd.ts';
import type { ActionHandlers } from './handler.ts';
import { ADMIN_MESSAGE_BYTES, tell } from './orders.ts';
import { whyNoCapture, whyNoCdcOwner, whyPdIsUnavailable } from './refusals.ts';

/** Handlers of the actions that make an elected leader resign: the TiCDC owner or the PD leader. */
export const ELECTION_HANDLERS = {
  resignOwner: {
    whyNot: (_, { world }) => whyNoCapture(world),
    whyNotAnew: (_, { world }) => whyNoCdcOwner(world),
    perform: (_, { world }) => {
      const order: ResignOwner = { kind: 'ticdc.resign-owner', bytes: ADMIN_MESSAGE_BYTES };
      const owner = cdcOwner(world);
      if (owner !== undefined) tell(owner, order, world);
    },
  },
  resignPd: {
    whyNot: (_, { world }) =>
      pdMembers(world).length === 1 ? ['no.other-pd-member'] : whyPdIsUnavailable(world),
    perform: (_, { world }) => {
      const order: PdResign = { kind: 'pd.resign', bytes: ADMIN_MESSAGE_BYTES };
      tell(pdLeader(world), order, world);
    },
    says: (_, world) => ['do.resign-pd-member', pdLeader(world)],
  },
} satisfies Partial<ActionHandlers>;
