import { describe, expect, test } from 'vitest';
import { encodeJob, initialTables } from '../../model/catalogue.ts';
import { REDO_DEFAULTS } from '../../model/recovery.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckSpec } from '../check.ts';
import { checkpointSoundnessCheck } from './checkpoint-soundness.ts';
import { downstreamEqualityCheck } from './downstream-equality.ts';
import { pointInTimeConsistencyCheck } from './point-in-time.ts';
import { redoCoverageCheck } from './redo-coverage.ts';
import { TraceBuilder } from '../testing.ts';
import { watermarkOrderCheck } from './watermark-order.ts';

const CHANGEFEED = { id: 'cf-1', startKey: '', endKey: '', syncpointIntervalUs: 1, redo: REDO_DEFAULTS };
const changefeed = CHANGEFEED.id;
const TABLES = initialTables([{ name: 'journal' }]);
const ts = (n: number) => n as Ts;

/** Returns the violations that a check finds in a trace. The check is cloned before each record, to test `clone` too. */
function said(spec: CheckSpec, { records }: TraceBuilder): readonly string[] {
  let shared = new SharedCheckState(0, true, [CHANGEFEED], 0, { initial: TABLES, jobs: [] });
  let check = spec.create(shared);
  const found: string[] = [];
  for (const record of records) {
    shared = shared.clone();
    check = check.clone(shared);
    if (shared.writes.tookEffect(record) || check.waits === true || check.kinds.includes(record.event.kind))
      check.observe(record, ({ says }) => found.push(says[0]));
  }
  return found;
}

const durable = (checkpoint: number, resolved: number): TraceEvent => ({
  kind: 'redo.durable',
  changefeed,
  checkpoint: ts(checkpoint),
  resolved: ts(resolved),
});
const point = (primary: number, secondary: number): TraceEvent => ({
  kind: 'syncpoint.written',
  changefeed,
  primaryTs: ts(primary),
  secondaryTs: ts(secondary),
});

describe('point-in-time', () => {
  /** Builds a trace of two accounts that change twice upstream; downstream has only the first change. */
  const copied = () =>
    new TraceBuilder()
      .write('t1_r1', 10, '1')
      .write('t1_r2', 10, '1')
      .mirrored('t1_r1', 20, 10, '1')
      .mirrored('t1_r2', 20, 10, '1')
      .write('t1_r1', 30, '2')
      .write('t1_r2', 30, '2');
  const torn = () => copied().mirrored('t1_r1', 40, 30, '2');
  const ended: TraceEvent = { kind: 'recovery.ended', process: 'tool-1', way: 'undo', claimedTs: ts(15) };

  test.each([
    ['a syncpoint, whatever came later', 0, torn().add(point(15, 25))],
    ['a syncpoint with too little', 1, copied().add(point(35, 45))],
    ['a syncpoint with too much', 1, torn().add(point(15, 45))],
    ['a late write below the secondary ts', 1, copied().add(point(15, 25)).mirrored('t1_r1', 22, 30, '2')],
    ['a late write below the primary ts', 1, copied().add(point(15, 25)).write('t1_r1', 12, '3')],
    ['a recovery that is right', 0, torn().mirrored('t1_r1', 50, 0, '1').add(ended)],
    ['half a transaction left over', 1, torn().add(ended)],
    ['a lock that commits after the recovery', 1, copied().add(ended).mirrored('t1_r1', 40, 30, '2')],
  ])('%s', (_, wrong, history) =>
    expect(said(pointInTimeConsistencyCheck, history.drained())).toHaveLength(wrong),
  );
});

describe('redo-coverage', () => {
  const written = () => new TraceBuilder().write('t1_r1', 10, '1');
  const logged = () =>
    written().add({
      kind: 'storage.put',
      process: 's3',
      changefeed,
      path: 'a.log',
      bytes: 1,
      keys: ['t1_r1'],
      tss: [ts(10)],
    });
  const deleted: TraceEvent = { kind: 'storage.deleted', process: 's3', path: 'a.log' };

  test.each([
    [[], logged().add(durable(1, 10)).mirrored('t1_r1', 20, 10, '1').add(durable(11, 11)).add(deleted)],
    [['redo-coverage.outrun'], logged().add(durable(1, 9)).mirrored('t1_r1', 20, 10, '1')],
    [['redo-coverage.lacks'], written().add(durable(1, 10))],
    [['redo-coverage.deleted'], logged().add(durable(9, 12)).add(deleted)],
  ])('%j', (says, history) => expect(said(redoCoverageCheck, history.drained())).toEqual(says));
});

describe('a table that is dropped at 10, and a row that is committed to it at 11', () => {
  const dropped = () =>
    new TraceBuilder()
      .write('t3_r1', 11, '1')
      .write(
        't998_r1',
        10,
        encodeJob({ version: 1, op: 'dropTable', before: TABLES[1] ?? null, after: null }),
      );
  const job = { changefeed, version: 1, verb: 'DROP TABLE', table: 'bank.journal', ts: ts(10), process: 'p' };
  const file = { process: 's3', changefeed, path: 'a.log', bytes: 1, keys: ['t998_r1'], tss: [ts(10)] };
  const logged = () => dropped().add({ kind: 'storage.put', ...file });
  const sent: TraceEvent = { kind: 'ddl.sent', ...job };
  const executed = () => dropped().add({ kind: 'ddl.applied', ...job, error: null });
  const recovered = (history: TraceBuilder, way: 'redo' | 'undo', to: number) => {
    const claim = { process: 'tool-1', way, claimedTs: ts(to) };
    return history
      .add({ kind: 'recovery.began', changefeed, ...claim })
      .add({ kind: 'recovery.ended', ...claim });
  };

  test.each([
    [[], logged().add(durable(1, 12)).add(durable(10, 12)).add(sent)],
    [['redo-coverage.lacks'], dropped().add(durable(1, 12))],
    [['redo-coverage.ddl-early'], logged().add(durable(9, 12)).add(sent)],
  ])('in the redo log: %j', (says, history) =>
    expect(said(redoCoverageCheck, history.drained())).toEqual(says),
  );

  test.each([
    ['redo that has executed it', [], recovered(executed(), 'redo', 12)],
    ['redo that has not', ['point-in-time.schema'], recovered(dropped(), 'redo', 12)],
    ['undo that has left it', ['point-in-time.schema'], recovered(executed(), 'undo', 9)],
  ])('%s', (_, says, history) => expect(said(pointInTimeConsistencyCheck, history.drained())).toEqual(says));
});

describe('watermark-order', () => {
  const span = (kind: 'puller.resolved' | 'sink.flushed', at: number): TraceEvent => ({
    kind,
    capture: 'c',
    changefeed,
    span: 's',
    ts: ts(at),
  });
  const stored = (revision: number, checkpoint: number, resolved: number): TraceEvent => ({
    kind: 'changefeed.persisted',
    changefeed,
    process: 'c',
    checkpoint: ts(checkpoint),
    resolved: ts(resolved),
    state: 'normal',
    fresh: false,
    revision,
  });

  test.each([
    [
      [],
      [
        span('puller.resolved', 9),
        span('sink.flushed', 9),
        stored(1, 5, 9),
        stored(2, 9, 10),
        stored(1, 5, 9),
        durable(5, 9),
        durable(9, 9),
      ],
    ],
    [['watermark-order.ahead'], [span('puller.resolved', 9), span('sink.flushed', 10)]],
    [['watermark-order.ahead'], [stored(1, 10, 9)]],
    [['watermark-order.went-back'], [stored(1, 5, 9), stored(2, 5, 8)]],
    [['watermark-order.went-back'], [durable(5, 9), durable(5, 8)]],
    [['watermark-order.went-back'], [point(20, 25), point(10, 30)]],
  ])('%j', (says, events) =>
    expect(
      said(
        watermarkOrderCheck,
        events.reduce((history, event) => history.add(event), new TraceBuilder()),
      ),
    ).toEqual(says),
  );
});

test('a restore owes what is older than its backup ts', () => {
  const restored = (backupTs: number) =>
    new TraceBuilder().write('a', 10).add({
      kind: 'backup.restored',
      process: 'tool-1',
      backupTs: ts(backupTs),
      keys: 0,
      startKey: '',
      endKey: '',
    });
  expect(said(downstreamEqualityCheck, restored(9))).toEqual([]);
  expect(said(downstreamEqualityCheck, restored(10))).toEqual(['downstream-equality.not-restored']);
});

test('an overwritten checkpoint excuses the gap and nothing after it', () => {
  const skipped = (to: number) =>
    new TraceBuilder()
      .subscribed(1, 1, 11)
      .write('a', 10)
      .add({ kind: 'changefeed.overwritten', changefeed, checkpoint: ts(to) })
      .checkpoint(20);
  expect(said(checkpointSoundnessCheck, skipped(10))).toEqual([]);
  expect(said(checkpointSoundnessCheck, skipped(9))).toEqual(['checkpoint-soundness.lacks']);
});

test('after a switchover the first cluster is owed the changes of the second', () => {
  const history = new TraceBuilder()
    .add({ kind: 'recovery.reversed', changefeed })
    .subscribed(1001, 101, 11)
    .mirrored('t1_r1', 10, 0, '1')
    .checkpoint(20)
    .drained();
  expect(said(checkpointSoundnessCheck, history)).toEqual(['checkpoint-soundness.lacks']);
  expect(said(downstreamEqualityCheck, history)).toEqual(['downstream-equality.differs']);
});
