// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { Action } from '../../model/command.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { engineOf, storyOf, refusalText } from '../testing.ts';

const S = 1_000_000;

function typed(text: string): Action {
  const action = parseAction(text);
  if (!action.ok) throw new Error(action.error);
  return action.value;
}

test('a stopped changefeed gets another sink and goes on there from its checkpoint', () => {
  const engine = engineOf(storyOf('mq-consumer', { commands: [], stopWhenDrained: false }), false);
  const arrived = new Map<string, Set<number>>();
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind !== 'queue.appended' && event.kind !== 'sql.committed') return;
      const tss = arrived.get(event.kind) ?? new Set();
      arrived.set(event.kind, tss);
      for (const ts of event.tss) tss.add(ts);
    },
  });
  const update = typed('updateChangefeed changefeed=cf-1 sink=mysql://mysql-1/');
  engine.advance(3 * S);
  expect(refusalText(engine.impossible(update))).toBe('cf-1 is not stopped');
  expect(engine.act(typed('pauseChangefeed changefeed=cf-1')).ok).toBe(true);
  engine.advance(4 * S);
  expect(refusalText(engine.impossible(typed('updateChangefeed changefeed=cf-1')))).toBe(
    'specify what to change',
  );
  expect(
    refusalText(engine.impossible(typed('updateChangefeed changefeed=cf-1 sink=mysql://kafka-1/'))),
  ).toBe('kafka-1 is a message queue');
  expect(engine.act(update).ok).toBe(true);
  engine.advance(5 * S);
  expect(engine.act(typed('resumeChangefeed changefeed=cf-1')).ok).toBe(true);
  engine.advance(20 * S);
  expect(engine.violations).toEqual([]);
  expect(engine.drained).toBe(true);
  const [queue, database] = ['queue.appended', 'sql.committed'].map((kind) => must(arrived.get(kind), kind));
  // The queue and the database together have every change; what the queue had beyond the checkpoint was sent again.
  expect(Math.min(...(database ?? []))).toBeLessThanOrEqual(Math.max(...(queue ?? [])));
  expect(engine.frame().changefeeds[0]?.state).toBe('normal');
});

test('a changefeed ends when everything up to its target ts has arrived, and nothing later has', () => {
  const story = storyOf('mq-consumer', { commands: [] });
  const [changefeed] = story.cluster.changefeeds;
  const changefeeds = [{ ...must(changefeed, 'changefeed'), targetTs: 4 * S }];
  const engine = engineOf({ ...story, cluster: { ...story.cluster, changefeeds } }, false);
  const reasons: string[] = [];
  let newest = 0;
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'changefeed.state-changed')
        reasons.push(`${event.state}: ${formatStatement(event.reason, english)}`);
      if (event.kind === 'queue.appended') newest = Math.max(newest, ...event.tss);
    },
  });
  engine.advance(20 * S);
  expect(reasons).toEqual([
    'normal: created',
    expect.stringMatching(/^finished: its checkpoint has reached 4.000 ms, logical 0$/),
  ]);
  expect(newest / 262_144).toBeGreaterThan(3_800);
  expect(newest / 262_144).toBeLessThanOrEqual(4_000);
  expect(engine.violations).toEqual([]);
  expect(engine.drained).toBe(true);
});

test('whole tables are not divided', () => {
  const engine = engineOf(storyOf('sql-sink'), false);
  engine.advance(2 * S);
  expect(refusalText(engine.impossible(typed('splitSpans changefeed=cf-1')))).toContain('needs whole tables');
});

test('a new changefeed needs a name that TiCDC accepts, and a saved one keeps its own', () => {
  const saved = { at: S, ...typed('createChangefeed changefeed=old_feed') };
  const engine = engineOf(storyOf('first-light', { commands: [saved] }), false);
  engine.advance(S + 1);
  const isRefused = (name: string) =>
    engine.impossible(typed(`createChangefeed changefeed=${name}`)) !== null;
  expect(['my-feed-2', 'my_feed', 'my--feed', 'feed-'].map(isRefused)).toEqual([false, true, true, true]);
  expect(engine.refusals).toEqual([]);
});
