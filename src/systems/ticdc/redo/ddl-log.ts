import { ddlLogFilePath, ddlJobText } from '../../../formats/redo-log.ts';
import type { AwaitedReply } from '../../../model/awaited.ts';
import type { CommittedDdlJob } from '../../../model/catalogue.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import { ddlJobKey } from '../../../model/record-key.ts';
import { TS_MAX, type Ts } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import type { PutObject } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { REQUEST_BYTES, storeRequest } from './store.ts';

/** Writes the schema changes that the owner pulls into the redo log, in their order (tiflow: cdc/owner/ddl_manager.go). */
export class DdlLog {
  /** The jobs that are still to be written. The first is being written now. */
  private jobs: readonly CommittedDdlJob[] = [];
  private request = storeRequest();

  constructor(private readonly changefeed: ChangefeedId) {}

  /** The ts up to which every added job is in a log file. */
  get durable(): Ts {
    const [job] = this.jobs;
    return job === undefined ? TS_MAX : ((job.ts - 1) as Ts);
  }

  /** The error with which the object store refused a file, or null. It restarts the changefeed. */
  get failure(): SinkError | null {
    return this.request.refusal;
  }

  add(job: CommittedDdlJob): void {
    this.jobs = [...this.jobs, job];
  }

  get awaited(): readonly AwaitedReply[] {
    return this.request.awaited;
  }

  /**
   * Writes the next job. An unanswered write is retried without limit. If the object store stays unreachable, the captures' redo writers
   * fail, which restarts the changefeed.
   */
  tick(context: CaptureContext): void {
    const [job] = this.jobs;
    if (job === undefined || this.failure !== null || (this.request.tick(context) && this.request.pending))
      return;
    const { changefeed } = this;
    const id = requestNumber(context);
    const body = ddlJobText(job);
    const putRequest: PutObject = {
      kind: 's3.put',
      bytes: REQUEST_BYTES + body.length,
      id,
      changefeed,
      body,
      path: ddlLogFilePath(context.env.capture, changefeed, job.ts, id),
      changes: [{ key: ddlJobKey(job.version), ts: job.ts }],
    };
    this.request.send(putRequest, context);
  }

  /** Handles a response from the object store. Returns false if the message is not for this log. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (!this.request.takes(from, message)) return false;
    this.jobs = this.jobs.slice(1);
    this.tick(context);
    return true;
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request.disconnected(peer, context);
  }

  clone(): DdlLog {
    const copy = new DdlLog(this.changefeed);
    copy.jobs = this.jobs;
    copy.request = this.request.clone();
    return copy;
  }
}
