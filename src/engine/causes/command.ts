import { unreachable } from '../../base/assert.ts';
import type { ChangefeedId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { Order } from '../actions/plans.ts';
import type { Order as PdOrder, Step } from '../../systems/pd/index.ts';
import { CLIENT } from '../servers/clients.ts';
import { pdLeader } from '../servers/pd.ts';
import { storeProcess } from '../servers/stores.ts';
import { ofServer } from './awaited.ts';
import { ofItsEtcd, ownership } from './captures.ts';
import { ofChangefeed, ofPreparing } from './changefeed.ts';
import { slowRequests } from './clients.ts';
import { heaviest, via } from './finding.ts';
import type { Found } from './finding.ts';
import { between, ofProcess, ofWorker } from './obstacles.ts';
import { ofPdItself } from './pd.ts';
import type { Present } from './present.ts';
import { ofApplying, ofRequest, ofWriting } from './region.ts';
import { ofStatement } from './statement.ts';

/** Returns what keeps an order from being carried out. */
export function ofOrder(order: Order, at: Present): Found {
  switch (order[0]) {
    case 'operator':
      return heaviest(ofPdItself(at), ofOperator(order[1].id, order[2], at));
    case 'leave':
    case 'evict':
    case 'label':
    case 'scheduler':
    case 'config':
    case 'rolling':
      return ofPdItself(at);
    case 'create':
    case 'begin':
      return ofOwner(order[1].id, null, at);
    case 'update':
    case 'pause':
    case 'resume':
    case 'remove':
      return ofOwner(order[1], null, at);
    case 'move':
      return heaviest(
        ofOwner(order[1], order[3], at),
        ofPreparing(order[1], order[3], at),
        ofChangefeed(order[1], at),
      );
    case 'drain':
      return ofOwner('', order[1], at);
    case 'typed':
      return ofClient(order[3] ?? CLIENT, at);
    case 'ddl':
      return ofClient(CLIENT, at);
    case 'sql':
      return ofStatement(order[1], at);
    default:
      return unreachable(order);
  }
}

function ofOwner(changefeed: ChangefeedId, capture: ProcessId | null, at: Present): Found {
  const { owner, lost } = ownership(changefeed, at);
  return owner === null
    ? lost
    : heaviest(ofItsEtcd(owner, changefeed, at), between(owner, capture ?? owner, at));
}

function ofClient(client: ProcessId, at: Present): Found {
  const typed = () => slowRequests(at.world.process(client), at).filter(({ isOfWorkload }) => !isOfWorkload);
  return ofProcess(client, at) ?? heaviest(...typed().map(({ found }) => found));
}

/** Returns what delays a PD operator. PD sends each step to the Region's leader. */
function ofOperator(id: RegionId, step: Step | PdOrder, at: Present): Found {
  const region = at.regions('upstream').byId(id)?.region;
  if (region === undefined) return null;
  return ofRequest(pdLeader(at.world), null, region, at, (leader) =>
    heaviest(ofStep(step, region, leader, at), ofWriting(leader, region, at)),
  );
}

/**
 * Returns what delays an operator's step, apart from a missing majority: a merge needs every replica to have caught up, and a move needs
 * its destination store.
 */
function ofStep(step: Step | PdOrder, { id, peers }: Region, leader: ProcessId, at: Present): Found {
  const ofStore = (store: StoreId) => ofServer(leader, storeProcess(store), at);
  switch (step.type) {
    case 'merge':
      return via(['via.replicas', id], heaviest(...peers.map(({ storeId }) => ofStore(storeId))));
    case 'transfer-leader':
      return heaviest(ofStore(step.toStore), ofApplying(storeProcess(step.toStore), id, at));
    case 'add-peer':
    case 'move-peer':
      return heaviest(
        ofStore(step.type === 'add-peer' ? step.store : step.to),
        ofWorker(leader, 'snapshot', id, at),
      );
    default:
      return null;
  }
}
