import type { EtcdClient } from './etcd-client.ts';
import type { CaptureContext } from './capture-context.ts';
import { captureKey, ownerKey } from './keys.ts';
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

/** Deletes the owner key only if it was created at `revision`, so that a delayed duplicate cannot delete the next owner's key. */
export function resign(
  purpose: 'resign' | 'give-up',
  { lease, revision }: { readonly lease: number; readonly revision: number },
  etcd: EtcdClient,
  context: CaptureContext,
): void {
  const key = ownerKey(lease);
  const sameKeyCompare = { target: 'create', key, op: '=', revision } as const;
  etcd.txn({ for: purpose }, [sameKeyCompare], [{ type: 'delete', key, prefix: false }], context);
}

/** Deletes a capture's key and, unless `keepsOwnerKey` is set, its candidacy, so that a successor does not wait for this capture. */
export function leave(
  lease: number,
  keepsOwnerKey: boolean,
  etcd: EtcdClient,
  context: CaptureContext,
): void {
  const keys = [...(keepsOwnerKey ? [] : [ownerKey(lease)]), captureKey(context.env.capture)];
  const deletions = keys.map((key) => ({ type: 'delete', key, prefix: false }) as const);
  etcd.txn({ for: 'leave' }, [], deletions, context);
}

/** Returns the owner revision if the session with `lease` is the owner, or else 0. */
export function ownedRevision(lease: number, mirror: Mirror): number {
  const { winner } = mirror;
  return lease !== 0 && winner !== null && winner.key === ownerKey(lease) ? winner.createRevision : 0;
}
