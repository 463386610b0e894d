/**
 * One-line bugs that no rule covers, chosen by a reviewer who had not seen the nemesis. `right` occurs exactly once in `file`, and
 * `wrong` takes its place in the build.
 *
 * @typedef {{ id: number, words: string, story: string, file: string, right: string, wrong: string }} Bug
 * @type {readonly Bug[]}
 */
export const BUGS = [
  {
    id: 1,
    words: 'a leader keeps its lease after MsgTimeoutNow',
    story: 'nemesis-tikv',
    file: 'src/systems/tikv/raftstore/poll.ts',
    right: 'before it can.\n    peer.leaseUntilUs = 0;\n    peer.leaseSuspect = true;',
    wrong: 'before it can.',
  },
  {
    id: 2,
    words: 'a proposal is matched by index, not by term',
    story: 'nemesis-tikv',
    file: 'src/systems/tikv/raftstore/apply.ts',
    right: 'const mine = proposal.term === entry.term && proposal.index',
    wrong: 'const mine = proposal.index',
  },
  {
    id: 3,
    words: 'the epoch of a raw write is not checked at apply',
    story: 'nemesis-tikv',
    file: 'src/systems/tikv/raftstore/epoch.ts',
    right: 'write: { version: true',
    wrong: 'write: { version: false',
  },
  {
    id: 4,
    words: 'the newest lock is taken for the oldest',
    story: 'nemesis-tikv',
    file: 'src/systems/tikv/cdc/lock-tracker.ts',
    right: 'lock.startTs < oldest.startTs',
    wrong: 'lock.startTs > oldest.startTs',
  },
  {
    id: 6,
    words: 'a commit that comes before its prewrite is dropped',
    story: 'nemesis-tikv',
    file: 'src/systems/ticdc/matcher.ts',
    right: 'if (!initialized) this.early.push(row);',
    wrong: '',
  },
  {
    id: 8,
    words: 'the SQL sink ignores a conflict with two connections',
    story: 'sql-sink',
    file: 'src/systems/ticdc/sinks/sql/dispatch.ts',
    right: 'if (only !== null && only !== lane) return null;',
    wrong: '',
  },
  {
    id: 9,
    words: 'a new writer reuses the number of the newest file',
    story: 'storage-sink',
    file: 'src/systems/ticdc/sinks/storage/index.ts',
    right: 'body === null ? job.number - 1 : job.number',
    wrong: 'job.number - 1',
  },
  {
    id: 10,
    words: 'a sink’s checkpoint ignores rows under way',
    story: 'mq-consumer',
    file: 'src/systems/ticdc/sinks/server-sink.ts',
    right: 'this.underWay[0] ?? this.rows[0]',
    wrong: 'this.rows[0]',
  },
  {
    id: 11,
    words: 'a redo flush claims what was reached at its end',
    story: 'dr-store-outage',
    file: 'src/systems/ticdc/redo/writer.ts',
    right: 'of this.covers ?? [])',
    wrong: 'of this.reachedTs)',
  },
  {
    id: 12,
    words: 'the offsets of a changefeed reader pass rows that it still holds',
    story: 'nemesis-streaming',
    file: 'src/systems/streaming/compute/changefeed-reader.ts',
    right: 'Math.min(least, offset)',
    wrong: 'least',
  },
  {
    id: 13,
    words: 'sinks write the old row',
    story: 'sql-sink',
    file: 'src/formats/row-change.ts',
    right: 'after ?? before',
    wrong: 'before ?? after',
  },
  {
    id: 14,
    words: 'a snapshot does not clear its range',
    story: 'nemesis-tikv',
    file: 'src/systems/tikv/engine.ts',
    right: '    this.clearRange(range);\n    let entries',
    wrong: '    let entries',
  },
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
