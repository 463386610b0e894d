import { isMetaFile, redoFolder } from '../../../formats/redo-log.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import type { Message } from '../../../sim/actor.ts';
import type { ObjectRequest, ObjectResponse } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { REQUEST_BYTES, storeRequest } from './store.ts';

/**
 * The delay before the redo log's folder is listed again. A file that was being written when the changefeed was removed can arrive after
 * the first listing.
 */
const LIST_AGAIN_US = 1_000_000;

/**
 * Deletes the redo log of a removed changefeed (tiflow: cdc/redo/meta_manager.go, deleteAllLogs). The meta files go first, so that a
 * log that is half deleted cannot be applied.
 */
export class LogCleanup {
  /** True once a repeated listing has found the folder empty. */
  done = false;
  /** The files that are still to be deleted. The first is being deleted now. */
  private paths: readonly string[] = [];
  private listAtUs = 0;
  private request = storeRequest();

  constructor(private readonly changefeed: ChangefeedId) {}

  tick(context: CaptureContext): void {
    if (this.request.tick(context) && this.request.pending) return;
    const [path] = this.paths;
    if (path === undefined && context.ctx.monotonicUs() < this.listAtUs) return;
    const header = { bytes: REQUEST_BYTES, id: requestNumber(context) };
    const request: ObjectRequest =
      path === undefined
        ? { kind: 's3.list', ...header, prefix: redoFolder(this.changefeed) }
        : { kind: 's3.delete', ...header, path };
    this.request.send(request, context);
  }

  /** Handles a response from the object store. Returns false if the message is not for this cleanup. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (!this.request.takes(from, message)) return false;
    if (this.paths.length > 0) this.paths = this.paths.slice(1);
    else {
      const { paths } = message as ObjectResponse;
      this.done = paths.length === 0 && this.listAtUs > 0;
      this.paths = [...paths.filter(isMetaFile), ...paths.filter((path) => !isMetaFile(path))];
      this.listAtUs = context.ctx.monotonicUs() + LIST_AGAIN_US;
    }
    this.tick(context);
    return true;
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request.disconnected(peer, context);
  }

  clone(): LogCleanup {
    const copy = new LogCleanup(this.changefeed);
    copy.done = this.done;
    copy.paths = this.paths;
    copy.listAtUs = this.listAtUs;
    copy.request = this.request.clone();
    return copy;
  }
}
