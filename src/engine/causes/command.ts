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
export function adminOrderObstacle(order: AdminOrder, at: CauseSearchContext): MaybeObstacle {
  switch (order[0]) {
    case 'operator':
      return worstObstacle(pdObstacle(at), ofOperator(order[1].id, order[2], at));
    case 'leave':
    case 'evict':
    case 'label':
    case 'scheduler':
    case 'config':
    case 'rolling':
      return pdObstacle(at);
    case 'create':
    case 'begin':
      return ofOwner(order[1].id, null, at);
    case 'update':
    case 'pause':
    case 'resume':
    case 'remove':
      return ofOwner(order[1], null, at);
    case 'move':
      return worstObstacle(
        ofOwner(order[1], order[3], at),
        spanPreparationObstacle(order[1], order[3], at),
        changefeedObstacle(order[1], at),
      );
    case 'drain':
      return ofOwner('', order[1], at);
    case 'typed':
      return ofClient(order[3] ?? FIRST_CLIENT_ID, at);
    case 'ddl':
      return ofClient(FIRST_CLIENT_ID, at);
    case 'sql':
      return statementObstacle(order[1], at);
    default:
      return unreachable(order);
  }
}

function ofOwner(changefeed: ChangefeedId, capture: ProcessId | null, at: CauseSearchContext): MaybeObstacle {
  const { owner, lost } = findCdcOwnerOrObstacle(changefeed, at);
  return owner === null
    ? lost
    : worstObstacle(
        captureEtcdObstacle(owner, changefeed, at),
        roundTripObstacle(owner, capture ?? owner, at),
      );
}

function ofClient(client: ProcessId, at: CauseSearchContext): MaybeObstacle {
  const typed = () => slowRequests(at.world.process(client), at).filter(({ isOfWorkload }) => !isOfWorkload);
  return processObstacle(client, at) ?? worstObstacle(...typed().map(({ found }) => found));
}

/** Returns what delays a PD operator. PD sends each step to the Region's leader. */
function ofOperator(id: RegionId, step: Step | PdOrder, at: CauseSearchContext): MaybeObstacle {
  const region = at.regions('upstream').byId(id)?.region;
  if (region === undefined) return null;
  return requestObstacle(pdLeader(at.world), null, region, at, (leader) =>
    worstObstacle(ofStep(step, region, leader, at), writeObstacle(leader, region, at)),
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
  at: CauseSearchContext,
): MaybeObstacle {
  const ofStore = (store: StoreId) => serverObstacle(leader, storeProcess(store), at);
  switch (step.type) {
    case 'merge':
      return prependCauseLink(
        ['via.replicas', id],
        worstObstacle(...peers.map(({ storeId }) => ofStore(storeId))),
      );
    case 'transfer-leader':
      return worstObstacle(ofStore(step.toStore), applyObstacle(storeProcess(step.toStore), id, at));
    case 'add-peer':
    case 'move-peer':
      return worstObstacle(
        ofStore(step.type === 'add-peer' ? step.store : step.to),
        workerObstacle(leader, 'snapshot', id, at),
      );
    default:
      return null;
  }
}
