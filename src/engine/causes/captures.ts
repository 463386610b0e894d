import { processOfCapture } from '../../model/ids.ts';
import type { CaptureId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { CaptureWaits } from '../../systems/ticdc/index.ts';
import { captureActor, captureProcesses, cdcOwner } from '../servers/captures.ts';
import { etcdLeases, etcdRow } from '../servers/etcd.ts';
import { serverObstacle } from './awaited.ts';
import {
  withExpectedRecovery,
  createObstacle,
  worstObstacle,
  keepIfLateOrBlocking,
  blocksAllProgress,
  mildestObstacle,
  allMembersObstacle,
  prependCauseLink,
  OBSTACLE_WEIGHT_US,
} from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { processObstacle } from './obstacles.ts';
import { etcdWriteObstacle, etcdObstacle, etcdPathObstacle } from './pd.ts';
import type { CauseSearchContext } from './search-context.ts';

export function whatCaptureWaitsFor(
  process: ProcessId,
  changefeed: ChangefeedId,
  ctx: CauseSearchContext,
): CaptureWaits {
  return ctx.once(`${process} ${changefeed}`, () =>
    captureActor(ctx.world.process(process)).waits(changefeed),
  );
}

/** Returns the owner of a changefeed's capture cluster, or else why there is no working owner. */
export function findCdcOwnerOrObstacle(
  changefeed: ChangefeedId,
  ctx: CauseSearchContext,
): { readonly owner: ProcessId | null; readonly lost: MaybeObstacle } {
  const noOwner = (obstacle: MaybeObstacle) => ({ owner: null, lost: obstacle });
  const captures = captureProcesses(ctx.world, changefeed);
  const absences = captures.map(({ id }) => ofAbsence(id, ctx));
  if (!absences.includes(null)) return noOwner(allMembersObstacle(absences));
  // The downstream cluster has a capture and an etcd of its own.
  const isUpstream = captures[0]?.cluster === 'upstream';
  const etcd = isUpstream ? prependCauseLink(['via.etcd'], etcdObstacle(ctx)) : null;
  if (blocksAllProgress(etcd)) return noOwner(etcd);
  const electedOwner = isUpstream ? (etcdRow(ctx.world)?.owner ?? null) : null;
  const sessionObstacle = electedOwner === null ? null : etcdSessionObstacle(electedOwner, changefeed, ctx);
  if (sessionObstacle !== null) return noOwner(prependCauseLink(['via.owner'], sessionObstacle));
  const owner = cdcOwner(ctx.world, changefeed);
  if (owner !== undefined && ofAbsence(owner, ctx) === null) return { owner, lost: null };
  const candidates = electedOwner === null ? captures.map(({ id }) => id) : [processOfCapture(electedOwner)];
  return noOwner(
    prependCauseLink(
      ['via.owner'],
      mildestObstacle(candidates.map((id) => processObstacle(id, ctx) ?? ofCampaign(id, changefeed, ctx))),
    ),
  );
}

/** Returns what keeps a capture from writing to its etcd. */
export function captureEtcdObstacle(
  process: ProcessId,
  changefeed: ChangefeedId,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const { etcd, ownerRequest } = whatCaptureWaitsFor(process, changefeed, ctx);
  const isUpstream = ctx.world.process(process).cluster === 'upstream';
  const ofMember = (member: ProcessId) =>
    isUpstream ? etcdWriteObstacle(process, member, ctx) : serverObstacle(process, member, ctx);
  const ofAnyUse = prependCauseLink(['via.etcd'], worstObstacle(...etcd.map(ofMember)));
  if (ownerRequest === null) return ofAnyUse;
  const ofRequest = ofMember(ownerRequest.member);
  if (ofRequest?.end !== 'timeout') return ofAnyUse;
  const hangingRequest = { ...ofRequest, endsAt: ownerRequest.failsAtUs };
  return worstObstacle(
    prependCauseLink(['via.owner-request', ownerRequest.member], hangingRequest),
    ofAnyUse,
  );
}

/**
 * Returns what keeps a capture from renewing its etcd session; null if the session is healthy. The other captures wait until the session
 * has expired.
 */
export function etcdSessionObstacle(
  capture: CaptureId,
  changefeed: ChangefeedId,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const process = processOfCapture(capture);
  const absence = ofAbsence(process, ctx);
  if (absence === null && whatCaptureWaitsFor(process, changefeed, ctx).capture === capture) return null;
  const obstacle =
    absence ??
    createObstacle(['cause.old-session', process], [process], { weightUs: OBSTACLE_WEIGHT_US.stop });
  const lease = etcdLeases(ctx.world).leases.find(({ owner }) => owner === process);
  return withExpectedRecovery(
    'lease',
    obstacle,
    lease !== undefined && lease.expiresAtUs > ctx.world.now ? lease.expiresAtUs : null,
  );
}

function ofAbsence(process: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  const isUpstream = ctx.world.process(process).cluster === 'upstream';
  return (
    processObstacle(process, ctx) ??
    (isUpstream ? keepIfLateOrBlocking(false, etcdPathObstacle(process, ctx)) : null)
  );
}

function ofCampaign(process: ProcessId, changefeed: ChangefeedId, ctx: CauseSearchContext): MaybeObstacle {
  if (captureActor(ctx.world.process(process)).isDrained)
    return createObstacle(['cause.drained', process], [process], {
      weightUs: OBSTACLE_WEIGHT_US.stop,
      end: 'restart',
    });
  const hasSession = whatCaptureWaitsFor(process, changefeed, ctx).capture !== null;
  return worstObstacle(
    captureEtcdObstacle(process, changefeed, ctx),
    createObstacle(hasSession ? ['cause.no-owner'] : ['cause.joining', process], [process]),
  );
}
