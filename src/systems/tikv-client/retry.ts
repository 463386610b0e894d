import type { StoreId } from '../../model/ids.ts';
import { sameEpoch } from '../../model/region.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { RegionError } from '../tikv/msg.ts';
import type { Backoff } from './backoff.ts';
import type { Call } from './call.ts';
import type { Routes } from './routes.ts';

/**
 * Updates the routes for a Region error (client-go: internal/locate/region_request.go). Returns the kind of backoff before the next
 * attempt, or null to retry at once.
 */
export function onRegionError(call: Call, error: RegionError, routes: Routes): Backoff | null {
  switch (error.type) {
    case 'NotLeader':
      return onNotLeader(call, error.leaderStore, routes);
    case 'EpochNotMatch': {
      routes.updateFromEpochNotMatch(error.regions, call.store);
      const now = routes.locate(call.encodedKey);
      if (now !== null && (now.region.id !== call.region || !sameEpoch(now.region.epoch, call.epoch)))
        return null;
      routes.forget(call.region, call.epoch);
      return 'regionMiss';
    }
    case 'StoreNotMatch':
    case 'RegionNotFound':
    case 'KeyNotInRegion':
      routes.forget(call.region, call.epoch);
      return 'regionMiss';
    case 'StaleCommand':
    case 'ProposalDropped':
      // There will soon be a new leader, and the next replica may be that leader or know it.
      routes.tryNext(call.region, call.store);
      return null;
    case 'DataIsNotReady':
      return null;
    case 'ServerIsBusy':
    case 'TsoBatchUsedUp':
      return 'serverBusy';
    case 'MaxTimestampNotSynced':
      return 'maxTimestampNotSynced';
    case 'Fenced':
      return 'staleCommand';
    case 'FlashbackInProgress':
    case 'ProposalInMergingMode':
    case 'ReadIndexNotReady':
      return 'regionScheduling';
  }
}

function onNotLeader(call: Call, hint: StoreId, routes: Routes): Backoff | null {
  if (hint !== 0 && hint !== call.store && routes.setLeader(call.region, hint)) {
    // The hinted leader is unreachable: either the followers have not noticed its failure yet, or only this client is cut off from it.
    if (!routes.stores.isReachable(hint)) return 'regionScheduling';
    call.hints++;
    // Follow only the first hint without a backoff, or two stores that name each other as leader would be asked in turn without end.
    return call.hints === 1 ? null : 'regionScheduling';
  }
  if (hint !== 0 && hint !== call.store) {
    routes.forget(call.region, call.epoch);
    return 'regionMiss';
  }
  tryElsewhere(call, call.waitsOf('regionScheduling'), routes);
  return 'regionScheduling';
}

/** Updates the routes after a broken connection or a timeout, and returns the kind of backoff. A write's outcome is then unknown. */
export function onRpcFailed(call: Call, routes: Routes): Backoff {
  tryElsewhere(call, call.waitsOf('tikvRpc'), routes);
  return 'tikvRpc';
}

/** Moves the route to the next voter. After all voters were tried, drops the route, which may be outdated. */
function tryElsewhere(call: Call, before: number, routes: Routes): void {
  const voters = routes.voters(call.region);
  if (voters > 0 && (before + 1) % voters === 0) routes.forget(call.region, call.epoch);
  else routes.tryNext(call.region, call.store);
}

/** Converts a Region error, with its details, to a failure for display. */
export function failureOf(error: RegionError): ClientFailure {
  switch (error.type) {
    case 'NotLeader':
      return ['failure.not-leader', error.region, error.leaderStore];
    case 'EpochNotMatch':
      return [
        'failure.epoch-not-match',
        error.regions.map(({ id, epoch }) => ['region.at-version', id, epoch.version] as const),
      ];
    case 'RegionNotFound':
      return ['failure.region-not-found', error.region];
    case 'KeyNotInRegion':
      return ['failure.key-not-in-region', error.region];
    case 'ServerIsBusy':
      return ['failure.server-is-busy', error.reason];
    case 'TsoBatchUsedUp':
      return ['failure.no-timestamps', error.reason];
    case 'ProposalInMergingMode':
      return ['failure.merging', error.region];
    case 'Fenced':
      return ['failure.fenced', error.scope];
    case 'StaleCommand':
      return ['failure.stale-command'];
    case 'StoreNotMatch':
    case 'FlashbackInProgress':
      return ['failure.error', error.type];
    case 'ProposalDropped':
      return ['failure.proposal-dropped'];
    case 'MaxTimestampNotSynced':
      return ['failure.max-ts-not-synced'];
    case 'ReadIndexNotReady':
      return error.reason === 'merge' ? ['failure.read-index-not-ready'] : ['failure.error', error.type];
    case 'DataIsNotReady':
      return ['failure.data-is-not-ready', error.safeTs];
  }
}
