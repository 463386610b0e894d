import { DOZEN_1 } from './dozen-1.mjs';
import { DOZEN_2 } from './dozen-2.mjs';
import { DOZEN_3 } from './dozen-3.mjs';

/**
 * One-line bugs that no rule covers. `right` occurs exactly once in `file`, and
 * `wrong` takes its place in the build.
 *
 * @typedef {{ id: number, words: string, file: string, right: string, wrong: string }} Bug
 * @type {readonly Bug[]}
 */
export const BUGS = [
  {
    id: 1,
    words: 'a leader keeps its lease after MsgTimeoutNow',
    file: 'src/systems/tikv/raftstore/poll.ts',
    right: 'peer.leaseUntilUs = 0;\n    peer.leaseSuspect = true;',
    wrong: '',
  },
  {
    id: 2,
    words: 'a proposal is matched by index, not by term',
    file: 'src/systems/tikv/raftstore/apply.ts',
    right: 'const isOwnEntry = proposal.term === entry.term && proposal.index',
    wrong: 'const isOwnEntry = proposal.index',
  },
  {
    id: 3,
    words: 'the epoch of a raw write is not checked at apply',
    file: 'src/systems/tikv/raftstore/epoch.ts',
    right: 'write: { version: true',
    wrong: 'write: { version: false',
  },
  {
    id: 4,
    words: 'the newest lock is taken for the oldest',
    file: 'src/systems/tikv/resolved-ts/lock-tracker.ts',
    right: 'lock.startTs < oldestLock.startTs',
    wrong: 'lock.startTs > oldestLock.startTs',
  },
  {
    id: 6,
    words: 'a commit that comes before its prewrite is dropped',
    file: 'src/systems/ticdc/matcher.ts',
    right: 'if (!initialized) this.earlyRows.push(row);',
    wrong: '',
  },
  {
    id: 8,
    words: 'the SQL sink ignores a conflict with two connections',
    file: 'src/systems/ticdc/sinks/sql/dispatch.ts',
    right: 'if (onlyLane !== null && onlyLane !== lane) return null;',
    wrong: '',
  },
  {
    id: 9,
    words: 'a new writer reuses the number of the newest file',
    file: 'src/systems/ticdc/sinks/storage/index.ts',
    right: 'body === null ? job.number - 1 : job.number',
    wrong: 'job.number - 1',
  },
  {
    id: 10,
    words: 'a sink’s checkpoint ignores rows under way',
    file: 'src/systems/ticdc/sinks/server-sink.ts',
    right: 'this.inFlightRows[0] ?? this.rows[0]',
    wrong: 'this.rows[0]',
  },
  {
    id: 11,
    words: 'a redo flush claims what was reached at its end',
    file: 'src/systems/ticdc/redo/writer.ts',
    right: 'of this.flushingTs ?? [])',
    wrong: 'of this.reachedTs)',
  },
  {
    id: 12,
    words: 'the offsets of a changefeed reader pass rows that it still holds',
    file: 'src/systems/streaming/compute/changefeed-reader.ts',
    right: 'Math.min(least, offset)',
    wrong: 'least',
  },
  {
    id: 13,
    words: 'sinks write the old row',
    file: 'src/formats/row-change.ts',
    right: 'after ?? before',
    wrong: 'before ?? after',
  },
  {
    id: 14,
    words: 'a snapshot does not clear its range',
    file: 'src/systems/tikv/engine.ts',
    right: '    this.clearRange(range);\n    let entries',
    wrong: '    let entries',
  },
  {
    id: 15,
    words: 'garbage collection takes a rollback record for the newest version',
    file: 'src/systems/tikv/gc.ts',
    right: "if (record.type === 'put' || record.type === 'delete') hasSeenNewest = true;",
    wrong: 'hasSeenNewest = true;',
  },
  {
    id: 16,
    words: 'the incremental scan skips a record between two chunks',
    file: 'src/systems/tikv/cdc/scan.ts',
    right: 'if (isFull(entries, bytes)) {\n      next = storageKey;',
    wrong: "if (isFull(entries, bytes)) {\n      next = storageKey + '\\0';",
  },
  {
    id: 17,
    words: 'a snapshot leaves the peer’s merge state',
    file: 'src/systems/tikv/raftstore/snapshot.ts',
    right: 'peer.mergeState = null;',
    wrong: '',
  },
  ...DOZEN_1,
  ...DOZEN_2,
  ...DOZEN_3,
];

/**
 * The text of the bug's file with the bug in it.
 *
 * @param {Bug} bug
 * @param {string} source
 */
export function plant({ id, file, right, wrong }, source) {
  const parts = source.replaceAll('\r\n', '\n').split(right);
  if (parts.length !== 2)
    throw new Error(
      `bug ${id}: expected ${JSON.stringify(right)} once in ${file}, found it ${parts.length - 1} times`,
    );
  return parts.join(wrong);
}
