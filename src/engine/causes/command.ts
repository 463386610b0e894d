import { unreachable } from '../../base/assert.ts';
import type { ChangefeedId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { AdminOrder } from '../actions/plans.ts';
import type { Order as PdOrder, Step } from '../../systems/pd/index.ts';
import { FIRST_CLIENT_ID } from '../servers/clients.ts';
import { pdLeader } from '../servers/pd.ts';
import { storeProcess } from '../servers/stores.ts';
import { serverObstacle } from './awaited.ts';
import { captureEtcdObstacle, findCdcOwnerOrObstacle } from './captures.ts';
import { changefeedObstacle, spanPreparationObstacle } from './changefeed.ts';
import { slowRequests } from './clients.ts';
import { worstObstacle, prependCauseLink } from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { roundTripObstacle, processObstacle, workerObstacle } from './obstacles.ts';
import { pdObstacle } from './pd.ts';
import type { CauseSearchContext } from './search-context.ts';
import { applyObstacle, requestObstacle, writeObstacle } from './region.ts';
import { statementObstacle } from './statement.ts';

/** Returns what keeps an operator's request from being carried out. */
export function adminOrderObstacle(order: AdminOrder, ctx: CauseSearchContext): MaybeObstacle {
  switch (order[0]) {
    case 'operator':
      return worstObstacle(pdObstacle(ctx), ofOperator(order[1].id, order[2], ctx));
    case 'leave':
    case 'evict':
    case 'label':
    case 'scheduler':
    case 'leaders':
    case 'config':
    case 'rolling':
      return pdObstacle(ctx);
    case 'create':
    case 'begin':
      return ofOwner(order[1].id, null, ctx);
    case 'update':
    case 'pause':
    case 'resume':
    case 'remove':
      return ofOwner(order[1], null, ctx);
    case 'move':
      return worstObstacle(
        ofOwner(order[1], order[3], ctx),
        spanPreparationObstacle(order[1], order[3], ctx),
        changefeedObstacle(order[1], ctx),
      );
    case 'drain':
      return ofOwner('', order[1], ctx);
    case 'typed':
      return ofClient(order[3] ?? FIRST_CLIENT_ID, ctx);
    case 'ddl':
      return ofClient(FIRST_CLIENT_ID, ctx);
    case 'sql':
      return statementObstacle(order[1], ctx);
    default:
      return unreachable(order);
  }
}

function ofOwner(
  changefeed: ChangefeedId,
  capture: ProcessId | null,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const { owner, lost } = findCdcOwnerOrObstacle(changefeed, ctx);
  return owner === null
    ? lost
    : worstObstacle(
        captureEtcdObstacle(owner, changefeed, ctx),
        roundTripObstacle(owner, capture ?? owner, ctx),
      );
}

function ofClient(client: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  const commandText = () =>
    slowRequests(ctx.world.process(client), ctx).filter(({ isOfWorkload }) => !isOfWorkload);
  return processObstacle(client, ctx) ?? worstObstacle(...commandText().map(({ found }) => found));
}

/** Returns what delays a PD operator. PD sends each step to the Region's leader. */
function ofOperator(id: RegionId, step: Step | PdOrder, ctx: CauseSearchContext): MaybeObstacle {
  const region = ctx.regions('upstream').byId(id)?.region;
  if (region === undefined) return null;
  return requestObstacle(pdLeader(ctx.world), null, region, ctx, (leader) =>
    worstObstacle(ofStep(step, region, leader, ctx), writeObstacle(leader, region, ctx)),
  );
}

/**
 * Returns what delays an operator's step, apart from a missing majority: a merge needs every replica to have caught up, and a move needs
 * its destination store.
 */
function ofStep(
  step: Step | PdOrder,
  { id, peers }: Region,
  leader: ProcessId,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const ofStore = (store: StoreId) => serverObstacle(leader, storeProcess(store, ctx.world), ctx);
  switch (step.type) {
    case 'merge':
      return prependCauseLink(
        ['via.replicas', id],
        worstObstacle(...peers.map(({ storeId }) => ofStore(storeId))),
      );
    case 'transfer-leader':
      return worstObstacle(
        ofStore(step.toStore),
        applyObstacle(storeProcess(step.toStore, ctx.world), id, ctx),
      );
    case 'add-peer':
    case 'move-peer':
      return worstObstacle(
        ofStore(step.type === 'add-peer' ? step.store : step.to),
        workerObstacle(leader, 'snapshot', id, ctx),
      );
    default:
      return null;
  }
}
