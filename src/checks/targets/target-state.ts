import type { ChangefeedId } from '../../model/ids.ts';
import type { WrongKeyCause } from '../../model/words/violations/targets.ts';
import { CopyOnWriteList, CopyOnWriteNumbers } from '../shared/copy-on-write.ts';

/** The last write to a row or file that is now missing or wrong in a changefeed's target: which changefeed wrote it, and why it is suspect. */
export interface LastTargetWrite {
  readonly changefeed: ChangefeedId;
  readonly culprit: WrongKeyCause;
}

/** What one topic, one prefix of a bucket or one database holds, whichever changefeed wrote it. Versions are numbered as in `history.ts`. */
export class TargetState {
  /** For each row version, how many queue messages or file lines contain it. */
  copies = new CopyOnWriteNumbers();
  /** By key, the version that was last decoded from the target. */
  lastRead = new CopyOnWriteNumbers();
  /** For each file path, the row versions that the file contains. */
  files = new Map<string, readonly number[]>();
  /** For each row version that was in a sink's file: the write that overwrote that file. */
  overwritten = new CopyOnWriteList<LastTargetWrite>();
  /** By key, the row in a database; its value is null after a delete. */
  rows = new CopyOnWriteList<LastTargetWrite & { readonly value: string | null }>();
  /** The row versions that the server had acknowledged, and forgot in a crash because its disk lied. The set is replaced, never mutated. */
  forgotten: ReadonlySet<number> = new Set();

  clone(): TargetState {
    const copy = new TargetState();
    copy.copies = this.copies.clone();
    copy.lastRead = this.lastRead.clone();
    copy.files = new Map(this.files);
    copy.overwritten = this.overwritten.clone();
    copy.rows = this.rows.clone();
    copy.forgotten = this.forgotten;
    return copy;
  }
}
