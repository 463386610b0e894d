import { processOfCapture } from '../../model/ids.ts';
import type { CaptureId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { CaptureWaits } from '../../systems/ticdc/index.ts';
import { captureActor, captures, cdcOwner } from '../servers/captures.ts';
import { etcdLeases, etcdRow } from '../servers/etcd.ts';
import { ofServer } from './awaited.ts';
import { endedBy, finding, heaviest, ifStopOr, isStop, lightest, ofAll, via, WEIGHT_US } from './finding.ts';
import type { Found } from './finding.ts';
import { ofProcess } from './obstacles.ts';
import { ofEtcd, ofEtcdItself, ofReachingEtcd } from './pd.ts';
import type { Present } from './present.ts';

export function captureWaits(process: ProcessId, changefeed: ChangefeedId, at: Present): CaptureWaits {
  return at.once(`${process} ${changefeed}`, () => captureActor(at.world.process(process)).waits(changefeed));
}

/** Returns the owner of a changefeed's capture cluster, or else why there is no working owner. */
export function ownership(
  changefeed: ChangefeedId,
  at: Present,
): { readonly owner: ProcessId | null; readonly lost: Found } {
  const none = (lost: Found) => ({ owner: null, lost });
  const all = captures(at.world, changefeed);
  const away = all.map(({ id }) => ofAbsence(id, at));
  if (!away.includes(null)) return none(ofAll(away));
  // The downstream cluster has a capture and an etcd of its own.
  const isUpstream = all[0]?.cluster === 'upstream';
  const etcd = isUpstream ? via(['via.etcd'], ofEtcdItself(at)) : null;
  if (isStop(etcd)) return none(etcd);
  const elected = isUpstream ? (etcdRow(at.world)?.owner ?? null) : null;
  const lapsing = elected === null ? null : ofSession(elected, changefeed, at);
  if (lapsing !== null) return none(via(['via.owner'], lapsing));
  const owner = cdcOwner(at.world, changefeed);
  if (owner !== undefined && ofAbsence(owner, at) === null) return { owner, lost: null };
  const candidates = elected === null ? all.map(({ id }) => id) : [processOfCapture(elected)];
  return none(
    via(['via.owner'], lightest(candidates.map((id) => ofProcess(id, at) ?? ofCampaign(id, changefeed, at)))),
  );
}

/** Returns what keeps a capture from writing to its etcd. */
export function ofItsEtcd(process: ProcessId, changefeed: ChangefeedId, at: Present): Found {
  const { etcd } = captureWaits(process, changefeed, at);
  const isUpstream = at.world.process(process).cluster === 'upstream';
  return via(['via.etcd'], isUpstream ? ofEtcd(process, etcd, at) : ofServer(process, etcd, at));
}

/**
 * Returns what keeps a capture from renewing its etcd session; null if the session is healthy. The other captures wait until the session
 * has expired.
 */
export function ofSession(capture: CaptureId, changefeed: ChangefeedId, at: Present): Found {
  const process = processOfCapture(capture);
  const absence = ofAbsence(process, at);
  if (absence === null && captureWaits(process, changefeed, at).capture === capture) return null;
  const found = absence ?? finding(['cause.old-session', process], [process], { weightUs: WEIGHT_US.stop });
  const lease = etcdLeases(at.world).leases.find(({ owner }) => owner === process);
  return endedBy(
    'lease',
    found,
    lease !== undefined && lease.expiresAtUs > at.world.now ? lease.expiresAtUs : null,
  );
}

function ofAbsence(process: ProcessId, at: Present): Found {
  const isUpstream = at.world.process(process).cluster === 'upstream';
  return ofProcess(process, at) ?? (isUpstream ? ifStopOr(false, ofReachingEtcd(process, at)) : null);
}

function ofCampaign(process: ProcessId, changefeed: ChangefeedId, at: Present): Found {
  if (captureActor(at.world.process(process)).isDrained)
    return finding(['cause.drained', process], [process], { weightUs: WEIGHT_US.stop, end: 'restart' });
  const hasSession = captureWaits(process, changefeed, at).capture !== null;
  return heaviest(
    ofItsEtcd(process, changefeed, at),
    finding(hasSession ? ['cause.no-owner'] : ['cause.joining', process], [process]),
  );
}
