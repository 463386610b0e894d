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
  at: CauseSearchContext,
): CaptureWaits {
  return at.once(`${process} ${changefeed}`, () => captureActor(at.world.process(process)).waits(changefeed));
}

/** Returns the owner of a changefeed's capture cluster, or else why there is no working owner. */
export function findCdcOwnerOrObstacle(
  changefeed: ChangefeedId,
  at: CauseSearchContext,
): { readonly owner: ProcessId | null; readonly lost: MaybeObstacle } {
  const none = (lost: MaybeObstacle) => ({ owner: null, lost });
  const all = captureProcesses(at.world, changefeed);
  const away = all.map(({ id }) => ofAbsence(id, at));
  if (!away.includes(null)) return none(allMembersObstacle(away));
  // The downstream cluster has a capture and an etcd of its own.
  const isUpstream = all[0]?.cluster === 'upstream';
  const etcd = isUpstream ? prependCauseLink(['via.etcd'], etcdObstacle(at)) : null;
  if (blocksAllProgress(etcd)) return none(etcd);
  const elected = isUpstream ? (etcdRow(at.world)?.owner ?? null) : null;
  const lapsing = elected === null ? null : etcdSessionObstacle(elected, changefeed, at);
  if (lapsing !== null) return none(prependCauseLink(['via.owner'], lapsing));
  const owner = cdcOwner(at.world, changefeed);
  if (owner !== undefined && ofAbsence(owner, at) === null) return { owner, lost: null };
  const candidates = elected === null ? all.map(({ id }) => id) : [processOfCapture(elected)];
  return none(
    prependCauseLink(
      ['via.owner'],
      mildestObstacle(candidates.map((id) => processObstacle(id, at) ?? ofCampaign(id, changefeed, at))),
    ),
  );
}

/** Returns what keeps a capture from writing to its etcd. */
export function captureEtcdObstacle(
  process: ProcessId,
  changefeed: ChangefeedId,
  at: CauseSearchContext,
): MaybeObstacle {
  const { etcd } = whatCaptureWaitsFor(process, changefeed, at);
  const isUpstream = at.world.process(process).cluster === 'upstream';
  return prependCauseLink(
    ['via.etcd'],
    isUpstream ? etcdWriteObstacle(process, etcd, at) : serverObstacle(process, etcd, at),
  );
}

/**
 * Returns what keeps a capture from renewing its etcd session; null if the session is healthy. The other captures wait until the session
 * has expired.
 */
export function etcdSessionObstacle(
  capture: CaptureId,
  changefeed: ChangefeedId,
  at: CauseSearchContext,
): MaybeObstacle {
  const process = processOfCapture(capture);
  const absence = ofAbsence(process, at);
  if (absence === null && whatCaptureWaitsFor(process, changefeed, at).capture === capture) return null;
  const found =
    absence ??
    createObstacle(['cause.old-session', process], [process], { weightUs: OBSTACLE_WEIGHT_US.stop });
  const lease = etcdLeases(at.world).leases.find(({ owner }) => owner === process);
  return withExpectedRecovery(
    'lease',
    found,
    lease !== undefined && lease.expiresAtUs > at.world.now ? lease.expiresAtUs : null,
  );
}

function ofAbsence(process: ProcessId, at: CauseSearchContext): MaybeObstacle {
  const isUpstream = at.world.process(process).cluster === 'upstream';
  return (
    processObstacle(process, at) ??
    (isUpstream ? keepIfLateOrBlocking(false, etcdPathObstacle(process, at)) : null)
  );
}

function ofCampaign(process: ProcessId, changefeed: ChangefeedId, at: CauseSearchContext): MaybeObstacle {
  if (captureActor(at.world.process(process)).isDrained)
    return createObstacle(['cause.drained', process], [process], {
      weightUs: OBSTACLE_WEIGHT_US.stop,
      end: 'restart',
    });
  const hasSession = whatCaptureWaitsFor(process, changefeed, at).capture !== null;
  return worstObstacle(
    captureEtcdObstacle(process, changefeed, at),
    createObstacle(hasSession ? ['cause.no-owner'] : ['cause.joining', process], [process]),
  );
}
