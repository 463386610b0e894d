// @module-tag long

import { expect, test } from 'vitest';
import type { MESSAGE_ACTIONS } from '../../model/actions/messages.ts';
import type { ActionOf } from '../../model/command.ts';
import type { InFlightMessageRow } from '../../model/frame.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Engine } from '../index.ts';
import { messageSeqOfRowId } from '../servers/in-flight-messages.ts';
import { engineOf, storyOf, refusalText } from '../testing.ts';

type MessageAction = ActionOf[keyof typeof MESSAGE_ACTIONS];

const AT_US = 3_000_000;

function start(commands: readonly MessageAction[] = [], at = AT_US): Engine {
  return engineOf(storyOf('first-light', { commands: commands.map((action) => ({ at, ...action })) }));
}

/** Advances to the first moment after `AT_US` at which a wanted message is in flight, and returns that message. */
function firstFlight(engine: Engine, wanted: (row: InFlightMessageRow) => boolean): InFlightMessageRow {
  engine.advance(AT_US);
  for (let i = 0; i < 50_000; i++) {
    // A command runs after everything else at its time, so finish this moment before choosing a message.
    engine.advance(engine.at);
    const found = engine.frame().flights.find((row) => !row.doomed && row.dueAt > engine.at && wanted(row));
    if (found !== undefined) return found;
    engine.step('message');
  }
  throw new Error('no such message');
}

const isAppend = (row: InFlightMessageRow): boolean => row.family === 'raft' && row.label === 'append';
const isAnswer = (row: InFlightMessageRow): boolean => row.family === 'client' && row.shape === 'accepted';

function dropsAfter(engine: Engine, us: number): readonly TraceEvent[] {
  const seen: TraceEvent[] = [];
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'net.dropped' || event.kind === 'net.connection-lost') seen.push(event);
    },
  });
  engine.advance(engine.at + us);
  return seen;
}

test('a raft message can be missing alone; any other one breaks its connection, as loss on a stream does', () => {
  const raft = start();
  const append = firstFlight(raft, isAppend);
  expect(raft.act({ do: 'dropMessage', message: messageSeqOfRowId(append.id) })).toMatchObject({ ok: true });
  expect(raft.frame().flights.find((row) => row.id === append.id)?.doomed).toBe(true);
  expect(raft.inspect(`message:${append.id}`)?.facts).toContainEqual(
    expect.objectContaining({ name: 'arrives', value: 'no: dropped in transit' }),
  );
  expect(dropsAfter(raft, 100_000)).toEqual([
    {
      kind: 'net.dropped',
      from: append.from,
      to: append.to,
      message: 'raft.batch',
      reason: ['loss.discarded'],
    },
  ]);

  const client = start();
  const answer = firstFlight(client, isAnswer);
  client.act({ do: 'dropMessage', message: messageSeqOfRowId(answer.id) });
  const events = dropsAfter(client, 100_000);
  expect(events[0]).toMatchObject({ kind: 'net.dropped', from: answer.from, reason: ['loss.on-the-way'] });
  expect(events).toContainEqual({ kind: 'net.connection-lost', from: answer.from, to: answer.to });
});

test('what was done to a message is a command: the same document does the same to the same message', () => {
  const by = start();
  const append = firstFlight(by, isAppend);
  const action: MessageAction = { do: 'delayMessage', message: messageSeqOfRowId(append.id), byUs: 40_000 };
  const at = by.at;
  by.act(action);
  expect(by.frame().flights.find((row) => row.id === append.id)?.dueAt).toBe(append.dueAt + 40_000);
  by.advance(at + 500_000);
  const again = start([action], at);
  again.advance(at + 500_000);
  expect(again.fingerprint).toBe(by.fingerprint);
  expect(again.refusals).toEqual([]);
  const without = start();
  without.advance(at + 500_000);
  expect(without.fingerprint).not.toBe(by.fingerprint);
});

test('what has arrived, was lost already or cannot come twice is refused with the reason', () => {
  const engine = start();
  const answer = firstFlight(engine, isAnswer);
  const message = messageSeqOfRowId(answer.id);
  expect(refusalText(engine.impossible({ do: 'duplicateMessage', message }))).toBe(
    `${answer.label} travels on a stream that delivers each message once; only Raft messages can be duplicated`,
  );
  engine.act({ do: 'dropMessage', message });
  expect(refusalText(engine.impossible({ do: 'delayMessage', message, byUs: 1 }))).toBe(
    `message ${message} will not arrive anyway`,
  );
  engine.advance(answer.dueAt);
  expect(engine.act({ do: 'dropMessage', message })).toEqual({
    ok: false,
    error: ['no.message', message],
  });
});

test('a raft message that comes twice, at once and late, harms nothing', () => {
  const engine = start();
  const append = firstFlight(engine, isAppend);
  const message = messageSeqOfRowId(append.id);
  const { flightsTotal } = engine.frame();
  engine.act({ do: 'duplicateMessage', message });
  engine.act({ do: 'duplicateMessage', message, byUs: 200_000 });
  expect(engine.frame().flightsTotal).toBe(flightsTotal + 2);
  engine.advance(engine.at + 1_000_000);
  expect(engine.violations).toEqual([]);
});
