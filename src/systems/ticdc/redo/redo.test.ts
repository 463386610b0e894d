import { describe, expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { maxCommitTsOfFile, metaText, readRows } from '../../../formats/redo-log.ts';
import { REDO_DEFAULTS, REDO_STORE } from '../../../model/recovery.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ObjectRequest, ObjectResponse } from '../../object-store/msg.ts';
import { CONFIG } from '../../testing/capture-cluster.ts';
import { FakeContext } from '../../testing/fake-context.ts';
import type { CdcRow } from '../../tikv/msg.ts';
import { testContext } from '../testing.ts';
import { MetaLog } from './meta-log.ts';
import { RedoWriter } from './writer.ts';

const SPEC = { ...REDO_DEFAULTS, fileBytesMax: 20 };
const MS = 1_000;
const S = 1_000_000;

function row(ts: number, value = 'x'): CdcRow {
  return { key: `t1_r${ts}`, value, ts: ts as Ts, startTs: (ts - 1) as Ts };
}

/** Drives a client of the object store, with responses that the test supplies. */
class Bench {
  readonly ctx = new FakeContext('capture-a');
  readonly context = testContext(this.ctx, CONFIG);

  get asked(): ObjectRequest {
    return must(this.ctx.sent.at(-1), 'request').message as ObjectRequest;
  }

  answer(part: RedoWriter | MetaLog, body: string | null = null, paths: readonly string[] = []): void {
    const response: ObjectResponse = { kind: 's3.response', bytes: 1, id: this.asked.id, body, paths };
    expect(part.receive(REDO_STORE, response, this.context)).toBe(true);
  }
}

describe('the writer of a redo log', () => {
  test('a table is durable up to where it was when the flush began, once every file is there', () => {
    const bench = new Bench();
    const writer = new RedoWriter('cf-1', SPEC);
    writer.tick(bench.context);
    for (const ts of [11, 12, 13]) writer.add(row(ts, 'a value'));
    writer.reached('one', 13 as Ts);
    bench.ctx.nowUs = SPEC.flushUs - 1;
    writer.tick(bench.context);
    expect(bench.ctx.sent).toEqual([]);

    bench.ctx.nowUs = SPEC.flushUs;
    writer.tick(bench.context);
    writer.add(row(14));
    writer.reached('one', 14 as Ts);
    writer.reached('two', 14 as Ts);
    // Each row has 12 bytes, and a file at most 20.
    for (const ts of [11, 12, 13]) {
      expect(writer.durable('one')).toBe(0);
      const put = bench.asked;
      if (put.kind !== 's3.put') throw new Error(put.kind);
      expect(maxCommitTsOfFile(put.path)).toBe(ts);
      expect(readRows(put.body).map(({ commitTs }) => commitTs)).toEqual([ts]);
      bench.answer(writer);
    }
    expect([writer.durable('one'), writer.durable('two')]).toEqual([13, 0]);
    expect(writer.bytes).toBeGreaterThan(0);
  });

  test('gives up after minutes, and is told apart from one that waits', () => {
    const bench = new Bench();
    const writer = new RedoWriter('cf-1', SPEC);
    writer.tick(bench.context);
    writer.add(row(11));
    for (let s = 2; s < 200; s++) {
      bench.ctx.nowUs = s * S;
      writer.tick(bench.context);
      writer.disconnected(REDO_STORE, bench.context);
    }
    expect(writer.failure).toBeNull();
    for (let s = 200; s < 400; s++) {
      bench.ctx.nowUs = s * S;
      writer.tick(bench.context);
      writer.disconnected(REDO_STORE, bench.context);
    }
    expect(writer.failure).toEqual(['sink.no-answer']);
  });
});

describe('the meta file of a redo log', () => {
  test('a new owner knows nothing before it has read what others left, and keeps the largest', () => {
    const bench = new Bench();
    const log = new MetaLog('cf-1', SPEC, 10 as Ts);
    log.tick(10 as Ts, 12 as Ts, bench.context);
    expect(bench.asked.kind).toBe('s3.list');
    bench.answer(log, null, [
      'redo/cf-1/a_cf-1_row_9_1.log',
      'redo/cf-1/a_meta_1.meta',
      'redo/cf-1/b_meta_2.meta',
    ]);
    bench.answer(log, metaText({ checkpointTs: 9 as Ts, resolvedTs: 20 as Ts }));
    // The file's writer is still alive, and has replaced it.
    bench.answer(log, null);
    expect(log.durable).toBeNull();
    bench.answer(log, null, ['redo/cf-1/a_meta_1.meta']);
    bench.answer(log, metaText({ checkpointTs: 9 as Ts, resolvedTs: 20 as Ts }));

    expect(bench.asked).toMatchObject({ kind: 's3.put', body: '{"checkpointTs":10,"resolvedTs":20}' });
    expect(log.durable).toBeNull();
    bench.answer(log);
    expect(log.durable).toBe(20);
    expect(bench.asked).toMatchObject({ kind: 's3.delete', path: 'redo/cf-1/a_meta_1.meta' });
  });

  test('only files whose rows are all downstream are deleted', () => {
    const bench = new Bench();
    const log = new MetaLog('cf-1', SPEC, 10 as Ts);
    log.tick(10 as Ts, 12 as Ts, bench.context);
    bench.answer(log);
    bench.answer(log);
    bench.ctx.nowUs = 5 * S + MS;
    log.tick(10 as Ts, 12 as Ts, bench.context);
    expect(bench.asked.kind).toBe('s3.list');
    const files = [9, 10, 11].map((ts) => `redo/cf-1/a_cf-1_row_${ts}_${ts}.log`);
    bench.answer(log, null, files);
    expect(bench.asked).toMatchObject({ kind: 's3.delete', path: files[0] });
    const before = bench.ctx.sent.length;
    bench.answer(log);
    expect(bench.ctx.sent.length).toBe(before);
  });
});
