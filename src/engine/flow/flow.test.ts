import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { MessageFlowSpec } from '../../model/flow.ts';
import { fakeTraceRecord, stub } from '../journal/testing.ts';
import { buildMessageFlow, messageRecordingEndTime } from './flow.ts';
import type { RecordedQueueItem, MessageFlowRecording } from './recorder.ts';
import { fakeSentMessage, fakeFiredTimer } from './testing.ts';

const ACTION = { do: 'pause', process: 'store-3' } as const;
const PROCESSES = (
  [
    ['store', 'store-1'],
    ['store', 'store-2'],
    ['store', 'store-3'],
    ['pd', 'pd-1'],
    ['pd', 'pd-2'],
    ['capture', 'capture-a'],
  ] as const
).map(([kind, id]) => ({ id, kind, cluster: 'upstream', health: 'up' }) as const);

/**
 * Returns the flow of a command at 10 µs. Its only step happens while the last of `items` is handled, and similar records are traced in the
 * items `like`.
 */
function flowUpTo(
  items: readonly RecordedQueueItem[],
  like: readonly RecordedQueueItem[] = [],
  later: readonly RecordedQueueItem[] = [],
) {
  const last = must(items.at(-1), 'step');
  const records = [...like, last].map(({ at, seq, cause, process }) =>
    fakeTraceRecord(at, { kind: 'capture.registered' }, { by: process, item: seq, cause }),
  );
  const before = stub<MessageFlowRecording['before']>({
    stores: [],
    peers: [],
    regions: [],
    captures: [],
    processes: PROCESSES,
  });
  const recording = { before, processes: before.processes, items: [...like, ...items, ...later], records };
  const steps = [{ at: 10 }, { at: last.at, record: last.at }];
  return buildMessageFlow({ action: ACTION, from: 10, steps }, recording);
}

/** Builds messages numbered from 1, each of which causes the next. */
const chain = (...messages: (readonly [way: string, kind: string])[]) =>
  messages.map(([way, kind], i) => fakeSentMessage(i + 1, i, way, kind));

test('a recording must reach 20 ms beyond the last step, or beyond the command', () => {
  const until = (steps: MessageFlowSpec['steps']) =>
    messageRecordingEndTime({ action: ACTION, from: 10, steps });
  expect([until([{ at: 90 }, { at: 50 }]), until([])]).toEqual([20_090, 20_010]);
});

test('a flow has a mark for each step, the arrows that lead to it, and lanes only for those involved', () => {
  const flow = flowUpTo(chain(['store-2>pd-1', 'ask'], ['pd-1>store-1', 'answer']));
  expect(flow.marks).toMatchObject([
    { at: 10, process: 'store-3' },
    { at: 25, process: 'store-1' },
  ]);
  expect(flow.arrows).toMatchObject([
    { seq: 1, from: 'store-2', to: 'pd-1', at: 10, dueAt: 15, count: 1 },
    { seq: 2, content: { what: 'answer' } },
  ]);
  expect(flow.lanes.map(({ id, processes, roles }) => [id, processes.join(), roles.length])).toEqual([
    ['pd', 'pd-1,pd-2', 0],
    ...['store-1', 'store-2', 'store-3'].map((id) => [id, id, 1]),
  ]);
});

test('messages within a lane, of an unknown process or of a streaming cluster are not drawn', () => {
  const items = chain(
    ['gone>pd-1', 'a'],
    ['pd-1>pd-2', 'b'],
    ['pd-2>store-1', 'stream.c'],
    ['store-1>store-2', 'd'],
  );
  expect(flowUpTo(items).arrows.map(({ seq }) => seq)).toEqual([4]);
});

test('it counts the messages from the command to the end of its own recording', () => {
  const items = [
    fakeSentMessage(0, -1, 'store-1>store-2', 'before'),
    fakeFiredTimer(1, 0, 'store-1', 'tick'),
    fakeSentMessage(2, 1, 'store-1>store-2', 'own'),
  ];
  const later = [2_002, 2_003].map((seq) => fakeSentMessage(seq, -1, 'store-1>store-2', 'later'));
  expect(flowUpTo(items, [], later).sent).toBe(2);
});

test('an arrow names the timer that fired within 5 ms before it, and looks through a poll', () => {
  const timerAt = (seq: number) =>
    flowUpTo([
      fakeFiredTimer(1, 0, 'store-1', 'election'),
      fakeFiredTimer(2, 1, 'store-1', 'poll'),
      fakeSentMessage(seq, 2, 'store-1>store-2', 'vote'),
    ]).arrows[0]?.timer;
  expect([timerAt(500), timerAt(501)]).toEqual(['election', '']);
});

test('a message that is sent more than three times is drawn once, with its count', () => {
  const counts = (times: number) => {
    const like = Array.from({ length: times - 1 }, (_, i) =>
      fakeSentMessage(i + 1, 0, 'store-1>store-2', 'again'),
    );
    return flowUpTo([fakeSentMessage(9, 0, 'store-1>store-2', 'again')], like).arrows.map(
      ({ seq, count }) => [seq, count],
    );
  };
  expect([counts(3), counts(4)]).toEqual([
    [
      [1, 1],
      [2, 1],
      [9, 1],
    ],
    [[1, 4]],
  ]);
});

test('above 32 arrows it follows only each step’s own record', () => {
  const arrows = (count: number) => {
    const like = Array.from({ length: count - 1 }, (_, i) =>
      fakeSentMessage(i + 1, 0, 'store-1>store-2', `kind-${i}`),
    );
    return flowUpTo([fakeSentMessage(99, 0, 'store-1>store-2', 'own')], like).arrows.length;
  };
  expect([arrows(32), arrows(33)]).toEqual([32, 1]);
});
