import { must } from '../../../base/assert.ts';
import {
  isMetaFile,
  maxCommitTsOfFile,
  mergeMeta,
  metaFilePath,
  metaText,
  readMeta,
  redoFolder,
} from '../../../formats/redo-log.ts';
import type { RedoMeta } from '../../../formats/redo-log.ts';
import type { AwaitedReply } from '../../../model/awaited.ts';
import type { RuleSet } from '../../../model/config.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import type { RedoSpec } from '../../../model/recovery.ts';
import { TS_ZERO, type Ts } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import type { ObjectRequest, ObjectResponse } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { REQUEST_BYTES, storeRequest } from './store.ts';

/** The interval between searches for obsolete log files (TiCDC: DefaultGCIntervalInMs). */
const COLLECT_EVERY_US = 5_000_000;

type Job =
  | { readonly do: 'list' }
  | { readonly do: 'read' | 'delete'; readonly path: string }
  | { readonly do: 'put'; readonly path: string; readonly meta: RedoMeta };

/**
 * The owner's part of a redo log. It writes the log's checkpoint and resolved ts to a meta file, and deletes obsolete files
 * (tiflow: cdc/redo/meta_manager.go). A new owner first reads the meta files of earlier owners.
 *
 *     list, read ──▶ put the next meta file ──▶ durable ──in heartbeats──▶ captures let rows go downstream up to there
 *                            ▲      └──▶ delete the one before
 *                            └──────────── every metaFlushUs
 */
export class MetaLog {
  /** The contents of this owner's newest meta file, or null until it has written one. */
  private written: RedoMeta | null = null;
  private targetMeta: RedoMeta;
  /** The meta files of earlier owners that are still to be read, or null until they are listed. */
  private unread: readonly string[] | null = null;
  /** The files to delete, which this owner does only after it has written its own meta file. */
  private obsolete: readonly string[] = [];
  private newest = '';
  private job: Job | null = null;
  private putAtUs = -1;
  private listedAtUs = -1;
  private request = storeRequest();

  constructor(
    private readonly changefeed: ChangefeedId,
    private readonly spec: RedoSpec,
    start: Ts,
  ) {
    this.targetMeta = { checkpointTs: start, resolvedTs: start };
  }

  /** The resolved ts in this owner's newest meta file, or null before the first. No later row may go downstream. */
  get durable(): Ts | null {
    return this.written === null ? null : this.written.resolvedTs;
  }

  /** The checkpoint in this owner's newest meta file. A recovery applies no earlier rows. */
  get checkpoint(): Ts {
    return this.written?.checkpointTs ?? TS_ZERO;
  }

  /** The error with which the object store refused a file, or null. It restarts the changefeed. */
  get failure(): SinkError | null {
    return this.request.refusal;
  }

  get awaited(): readonly AwaitedReply[] {
    return this.request.awaited;
  }

  /**
   * Updates the values for the next meta file, and starts the next request. `resolved` is the ts up to which all spans' rows are in log
   * files.
   */
  tick(checkpoint: Ts, resolved: Ts, context: CaptureContext): void {
    this.targetMeta = mergeMeta(this.targetMeta, { checkpointTs: checkpoint, resolvedTs: resolved });
    if (!ruleOn(context.env.rules, 'R-REDO-MONOTONE'))
      this.targetMeta = { ...this.targetMeta, resolvedTs: resolved };
    // The owner keeps retrying. If the object store is unreachable for too long, the captures' redo writers fail, which restarts the
    // changefeed.
    if (!this.request.tick(context) && this.failure === null)
      this.begin(must(this.job, 'job under way'), context);
    this.next(context);
  }

  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (!this.request.takes(from, message)) return false;
    const job = must(this.job, 'job that was answered');
    this.job = null;
    this.onAnswer(job, message as ObjectResponse, context);
    this.next(context);
    return true;
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request.disconnected(peer, context);
  }

  clone(): MetaLog {
    const copy = new MetaLog(this.changefeed, this.spec, this.targetMeta.checkpointTs);
    copy.written = this.written;
    copy.targetMeta = this.targetMeta;
    copy.unread = this.unread;
    copy.obsolete = this.obsolete;
    copy.newest = this.newest;
    copy.job = this.job;
    copy.putAtUs = this.putAtUs;
    copy.listedAtUs = this.listedAtUs;
    copy.request = this.request.clone();
    return copy;
  }

  private next(context: CaptureContext): void {
    if (this.job !== null) return;
    const job = this.nextJob(context);
    if (job !== null) this.begin(job, context);
  }

  private nextJob(context: CaptureContext): Job | null {
    const nowUs = context.ctx.monotonicUs();
    const [unread] = this.unread ?? [];
    if (this.unread === null) return { do: 'list' };
    if (unread !== undefined) return { do: 'read', path: unread };
    if (this.hasChanges() && (this.putAtUs < 0 || nowUs >= this.putAtUs + this.spec.metaFlushUs)) {
      this.putAtUs = nowUs;
      const path = metaFilePath(context.env.capture, this.changefeed, requestNumber(context));
      return { do: 'put', path, meta: this.targetMeta };
    }
    const [obsolete] = this.obsolete;
    if (obsolete !== undefined) return { do: 'delete', path: obsolete };
    return nowUs >= this.listedAtUs + COLLECT_EVERY_US ? { do: 'list' } : null;
  }

  private hasChanges(): boolean {
    const { written, targetMeta } = this;
    return (
      written === null ||
      targetMeta.checkpointTs > written.checkpointTs ||
      targetMeta.resolvedTs !== written.resolvedTs
    );
  }

  private begin(job: Job, context: CaptureContext): void {
    this.job = job;
    if (job.do === 'list') this.listedAtUs = context.ctx.monotonicUs();
    this.request.send(this.requestFor(job, requestNumber(context)), context);
  }

  private requestFor(job: Job, id: number): ObjectRequest {
    const { changefeed } = this;
    switch (job.do) {
      case 'list':
        return { kind: 's3.list', bytes: REQUEST_BYTES, id, prefix: redoFolder(changefeed) };
      case 'read':
        return { kind: 's3.get', bytes: REQUEST_BYTES, id, path: job.path };
      case 'delete':
        return { kind: 's3.delete', bytes: REQUEST_BYTES, id, path: job.path };
      case 'put': {
        const body = metaText(job.meta);
        const bytes = REQUEST_BYTES + body.length;
        return { kind: 's3.put', bytes, id, changefeed, path: job.path, body, changes: [] };
      }
    }
  }

  private onAnswer(job: Job, { body, paths }: ObjectResponse, { ctx, env }: CaptureContext): void {
    switch (job.do) {
      case 'list':
        this.onListed(paths, env.rules);
        return;
      case 'read':
        ctx.sometimes('redo.meta-of-former-owner-read');
        // The file is gone because its owner is still alive and has replaced it, so list the folder again.
        if (body === null) this.unread = null;
        else {
          this.targetMeta = mergeMeta(this.targetMeta, readMeta(body));
          this.unread = (this.unread ?? []).slice(1);
          this.obsolete = [...this.obsolete, job.path];
        }
        return;
      case 'delete':
        ctx.sometimes('redo.file-deleted', !isMetaFile(job.path));
        this.obsolete = this.obsolete.slice(1);
        return;
      case 'put': {
        this.written = job.meta;
        if (this.newest !== '') this.obsolete = [...this.obsolete, this.newest];
        this.newest = job.path;
        const { checkpointTs: checkpoint, resolvedTs: resolved } = job.meta;
        ctx.trace({ kind: 'redo.durable', changefeed: this.changefeed, checkpoint, resolved });
      }
    }
  }

  private onListed(paths: readonly string[], rules: RuleSet): void {
    const { written } = this;
    if (written === null) {
      this.unread = paths.filter(isMetaFile);
      this.obsolete = [];
      return;
    }
    const keepFromTs = ruleOn(rules, 'R-REDO-KEEP') ? written.checkpointTs : written.resolvedTs;
    const obsoletePaths = paths.filter((path) => (maxCommitTsOfFile(path) ?? Infinity) < keepFromTs);
    this.obsolete = [...this.obsolete, ...obsoletePaths];
  }
}
