import { expect, test } from 'vitest';
import type { TraceEvent } from '../../model/trace.ts';
import { checkpointSoundnessCheck } from './checkpoint-soundness.ts';
import { targetCompletenessCheck } from './target-completeness.ts';
import { runCheck, TraceBuilder } from '../testing.ts';

const CHANGEFEED = { kind: 'changefeed.state-changed', changefeed: 'cf-1' } as const;
const REMOVED: TraceEvent = { ...CHANGEFEED, state: 'removed', reason: ['feed.set-by-operator', 'removed'] };
const CREATED: TraceEvent = { ...CHANGEFEED, state: 'normal', reason: ['feed.created'] };

const toCluster = (history: TraceBuilder) => history;
const toQueue = (history: TraceBuilder) => history.queued('cf-1');

test.each([
  ['cluster, then cluster', checkpointSoundnessCheck, toCluster, toCluster, ['early', 'late']],
  ['queue, then queue', targetCompletenessCheck, toQueue, toQueue, ['early', 'late']],
  ['queue, then cluster', checkpointSoundnessCheck, toQueue, toCluster, ['late']],
])(
  '%s: each changefeed of a name owes its own time, and neither owes the gap',
  (_, check, first, second, lost) => {
    const before = first(new TraceBuilder())
      .subscribed(1, 1, 11, ['', ''], 5)
      .write('early', 10)
      .checkpoint(10)
      .write('gap', 20)
      .add(REMOVED);
    const after = second(before)
      .add(CREATED)
      .subscribed(1, 1, 12, ['', ''], 25)
      .write('late', 30)
      .checkpoint(30);
    expect(runCheck(check, after).words.map((words) => /\b(early|gap|late)\b/.exec(words)?.[1])).toEqual(
      lost,
    );
  },
);
