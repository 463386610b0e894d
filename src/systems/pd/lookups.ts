import type {
  GetStoresResponse,
  ScanRegions,
  ScanRegionsResponse,
  ValidatePeer,
  ValidatePeerResponse,
} from './msg.ts';
import { ANSWER_BYTES, ROUTE_BYTES } from './msg.ts';
import { storesOf } from './region-service.ts';
import type { PdState } from './state.ts';

/** Responses to the requests that only read PD's state. */

export function getStores(state: PdState): GetStoresResponse {
  const stores = state.stores.all().map(({ store, zone }) => ({ store, zone }));
  stores.sort((a, b) => a.store - b.store);
  return { kind: 'pd.get-stores-response', bytes: ANSWER_BYTES + stores.length * ROUTE_BYTES, stores };
}

export function scanRegions(state: PdState, request: ScanRegions, withLabels: boolean): ScanRegionsResponse {
  const routes = state.regionService.routes(request.startKey, request.endKey, request.limit);
  const stores = [];
  for (const store of storesOf(routes)) {
    const process = state.processOf(store);
    const record = state.stores.get(store);
    const labels = withLabels && record !== null && { labels: { ...record.labels, zone: record.zone } };
    if (process !== null) stores.push({ store, process, address: record?.address, ...labels });
  }
  const { failed } = state.stores;
  return {
    kind: 'pd.scan-regions-response',
    bytes: ANSWER_BYTES + routes.length * ROUTE_BYTES,
    id: request.id,
    routes,
    stores,
    ...(failed.length > 0 ? { failed } : {}),
  };
}

/** Answers a leaderless peer that asks whether it is still a member of its Region (raftstore.max-leader-missing-duration). */
export function validatePeer(state: PdState, request: ValidatePeer): ValidatePeerResponse {
  return {
    kind: 'pd.validate-peer-response',
    bytes: ROUTE_BYTES,
    peer: request.peer,
    region: request.region,
    known: state.regionById(request.region)?.region ?? null,
  };
}
