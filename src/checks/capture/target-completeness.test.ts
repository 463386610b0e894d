import { expect, test } from 'vitest';
import { targetCompletenessCheck } from './target-completeness.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

const changefeed = (sink?: string) =>
  new TraceBuilder().queued('cf-2', sink).subscribed(1, 1, 12, ['', ''], 5, 'cf-2');

test('accepts a checkpoint behind which every change is in the queue, whatever its order and however often', () => {
  const verdict = runCheck(
    targetCompletenessCheck,
    changefeed()
      .write('a', 10)
      .write('a', 20)
      .write('b', 30)
      .inQueue('cf-2', 'b@30 a@10 a@20 a@10')
      .checkpoint(30, 'cf-2'),
  );
  expect(verdict.words).toEqual([]);
  expect(verdict.evaluations).toBe(3);
});

test('reports each change that a checkpoint passed over', () => {
  const verdict = runCheck(
    targetCompletenessCheck,
    changefeed()
      .write('a', 10)
      .write('b', 20)
      .write('c', 40)
      .inQueue('cf-2', 'b@20')
      .checkpoint(30, 'cf-2')
      .checkpoint(40, 'cf-2'),
  );
  expect(verdict.words).toEqual([
    'Changefeed cf-2 published checkpoint 0 ms, logical 30, but its downstream is missing the change to a at 0 ms, logical 10',
    'Changefeed cf-2 published checkpoint 0 ms, logical 40, but its downstream is missing the change to c at 0 ms, logical 40',
  ]);
});

test('owes nothing from before the start, nor raw keys to a target of tables', () => {
  expect(runCheck(targetCompletenessCheck, changefeed().write('a', 5).checkpoint(30, 'cf-2')).words).toEqual(
    [],
  );
  const lacking = (sink: string) =>
    runCheck(targetCompletenessCheck, changefeed(sink).write('a', 10).checkpoint(30, 'cf-2')).words;
  expect(lacking('s3://b/p?protocol=csv')).toEqual([]);
  expect(lacking('blackhole://')).toHaveLength(1);
});
