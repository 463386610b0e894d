import { expect, it } from 'vitest';
import { SharedCheckState } from '../shared/shared-state.ts';
import { noReplicationLoopCheck } from './no-loop.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

const changefeed = { id: 'cf-1', startKey: '', endKey: '', bdrMode: true };
const inBothDirections = () => new SharedCheckState(undefined, true, [changefeed]);

/** Builds a trace in which one sink commits key `a` downstream at ts 20, and the other sink then copies a commit of `key` at ts 20 upstream. */
const bringing = (key: string) =>
  new TraceBuilder()
    .region(1, 1, 'bootstrap', ['', ''], 1)
    .region(1001, 101, 'bootstrap', ['', ''], 1, { cluster: 'recovery' })
    .commitKey('a', 15, 20, 'v', { cluster: 'recovery', sourceTs: 10 })
    .commitKey(key, 25, 30, 'v', { sourceTs: 20 });

it('reports a copy that is carried back', () => {
  const { violations } = runCheck(noReplicationLoopCheck, bringing('a'), inBothDirections);
  expect(violations.map(({ says }) => says)).toEqual([['no-loop.came-back', 'a', 20, 30]]);
});

it('accepts an async commit of another key that shares its ts with a copy', () => {
  expect(runCheck(noReplicationLoopCheck, bringing('b'), inBothDirections)).toMatchObject({
    words: [],
    evaluations: 2,
  });
});
