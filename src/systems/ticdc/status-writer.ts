import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { EtcdCompare, EtcdOp, EtcdTxnResponse } from '../etcd/msg.ts';
import type { EtcdClient } from './etcd-client.ts';
import { encodeInfo, encodeStatus, infoKey, statusKey, type ChangefeedStatus } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Mirror, StoredStatus } from './mirror.ts';
import type { ChangefeedSpec } from './msg.ts';

const R_OWNER_TXN_GUARD = 'R-OWNER-TXN-GUARD';

export interface StatusWrite {
  readonly status: ChangefeedStatus;
  /** The reason for the state change, or null if only progress is saved. */
  readonly reason: ChangefeedStateReason | null;
  /** The changefeed's new configuration, saved in the same transaction. */
  readonly info?: ChangefeedSpec;
}

/**
 * The owner's writes to etcd: one at a time per changefeed, guarded by the owner key and by the status that was read
 * (R-OWNER-TXN-GUARD).
 */
export class StatusWriter {
  private saving = new Set<ChangefeedId>();
  /** The etcd revision of the newest successful write. */
  private writtenRevision = 0;

  constructor(
    private readonly ownerKey: string,
    private readonly ownerRevision: number,
  ) {}

  isSaving(changefeed: ChangefeedId): boolean {
    return this.saving.has(changefeed);
  }

  /** True while any write of a changefeed's status to etcd is unanswered. */
  get isBusy(): boolean {
    return this.saving.size > 0;
  }

  /**
   * True if the capture's copy of etcd (`mirror`) lacks this owner's last write. No decision may be based on the copy until it has caught
   * up.
   */
  isAheadOf(mirror: Mirror): boolean {
    return mirror.revision < this.writtenRevision;
  }

  /** Saves a changefeed's status. Does nothing while another write for that changefeed is in flight. */
  save(
    { id: changefeed, modRevision }: Pick<StoredStatus, 'id' | 'modRevision'>,
    write: StatusWrite,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    if (this.saving.has(changefeed)) return;
    this.saving.add(changefeed);
    const compares: EtcdCompare[] = [];
    if (ruleOn(context.env.rules, R_OWNER_TXN_GUARD)) {
      compares.push({ target: 'create', key: this.ownerKey, op: '=', revision: this.ownerRevision });
      compares.push({ target: 'mod', key: statusKey(changefeed), op: '=', revision: modRevision });
    }
    const { status, reason } = write;
    etcd.txn({ for: 'status', changefeed, status, reason }, compares, opsOf(changefeed, write), context);
  }

  onAnswer(changefeed: ChangefeedId, answer: EtcdTxnResponse): void {
    this.saving.delete(changefeed);
    // Wait only for a successful write. A refused write's revision may belong to other keys, which the watch never reports
    // (tiflow: pkg/orchestrator/etcd_worker.go).
    if (answer.succeeded) this.writtenRevision = Math.max(this.writtenRevision, answer.revision);
  }

  clone(): StatusWriter {
    const copy = new StatusWriter(this.ownerKey, this.ownerRevision);
    copy.saving = new Set(this.saving);
    copy.writtenRevision = this.writtenRevision;
    return copy;
  }
}

function opsOf(changefeed: ChangefeedId, { status, info }: StatusWrite): EtcdOp[] {
  const key = statusKey(changefeed);
  if (status.state === 'removed')
    return [key, infoKey(changefeed)].map((gone) => ({ type: 'delete', key: gone, prefix: false }));
  const putOp: EtcdOp = { type: 'put', key, value: encodeStatus(status), lease: 0 };
  if (info === undefined) return [putOp];
  return [{ type: 'put', key: infoKey(changefeed), value: encodeInfo(info), lease: 0 }, putOp];
}
