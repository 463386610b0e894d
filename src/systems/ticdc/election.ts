import type { EtcdClient } from './etcd-client.ts';
import type { CaptureContext } from './capture-context.ts';
import { ownerKey } from './keys.ts';
import type { Mirror } from './mirror.ts';

/** TiCDC campaigns at most once per second (tiflow: cdc/capture/capture.go). */
export const CAMPAIGN_EVERY_US = 1_000_000;

/**
 * Campaigns for ownership by creating a key under the session's lease. The candidate whose key has the lowest create revision is the owner,
 * and the others wait until that key is deleted. The create revision is the owner's revision.
 */
export function campaign(lease: number, etcd: EtcdClient, context: CaptureContext): void {
  const key = ownerKey(lease);
  const keyAbsentCompare = { target: 'create', key, op: '=', revision: 0 } as const;
  etcd.txn(
    { for: 'campaign' },
    [keyAbsentCompare],
    [{ type: 'put', key, value: context.env.capture, lease }],
    context,
  );
}

export function resign(lease: number, etcd: EtcdClient, context: CaptureContext): void {
  etcd.txn({ for: 'resign' }, [], [{ type: 'delete', key: ownerKey(lease), prefix: false }], context);
}

/** Returns the owner revision if the session with `lease` is the owner, or else 0. */
export function ownedRevision(lease: number, mirror: Mirror): number {
  const { winner } = mirror;
  return lease !== 0 && winner !== null && winner.key === ownerKey(lease) ? winner.createRevision : 0;
}
