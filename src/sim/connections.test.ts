import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NORMALISE_LAYOUT_METHOD } from '../base/normalise.ts';
import type { NetConfig } from '../model/config.ts';
import type { DeliveryForecast } from './delivery-forecast.ts';
import { runWorldUntil, sendNumbers, toyActorOf, toyWorld, type ToyMessage } from './toy-actor.ts';
import type { World } from './world.ts';

const MS = 1_000;

/**
 * Runs the world to `ms`, and counts how often `a` has lost its connection to `b`. The keepalive timeout is 50 ms, so data may wait for
 * 11.5 ms.
 */
function lossesBy(world: World, ms: number): number {
  runWorldUntil(world, ms * MS);
  return toyActorOf(world, 'a').happened.filter((line) => line === 'lost b').length;
}

/** Returns a world at 10 ms, in which `a` and `b` have an open connection and empty logs. A handshake is tried every 4 ms, for 20 ms. */
function connected(net: Partial<NetConfig> = {}): World {
  const world = toyWorld(2, 1, net);
  runWorldUntil(world, 0);
  sendNumbers(world, 'a', 'b', 0);
  runWorldUntil(world, 10 * MS);
  for (const id of ['a', 'b']) toyActorOf(world, id).log = [];
  return world;
}

const cut = (world: World, from = 'a', to = 'b') => world.beginFault(from, [{ type: 'link-cut', from, to }]);

function logBy(world: World, id: string, ms: number): string[] {
  runWorldUntil(world, ms * MS);
  return toyActorOf(world, id).happened;
}

test('messages wait behind a cut, and arrive in order when it heals', () => {
  const world = connected();
  cut(world);
  sendNumbers(world, 'a', 'b', 1, 2);
  expect(logBy(world, 'b', 20)).toEqual([]);
  const copy = world.clone();
  sendNumbers(world, 'a', 'b', 3);
  world.healFault('a');
  sendNumbers(world, 'a', 'b', 4);
  expect(logBy(world, 'b', 200)).toEqual([1, 2, 3, 4].map((n) => `${n} from a`));
  expect(copy.backlogs()).toHaveLength(2);
});

test('data that waits too long ends the connection for both ends, and a handshake that fails only for the sender', () => {
  const world = connected();
  cut(world);
  runWorldUntil(world, 50 * MS);
  sendNumbers(world, 'a', 'b', 1);
  expect([lossesBy(world, 62), lossesBy(world, 70)]).toEqual([0, 1]);
  sendNumbers(world, 'a', 'b', 2);
  expect([lossesBy(world, 90), lossesBy(world, 100)]).toEqual([1, 2]);
  sendNumbers(world, 'a', 'b', 3);
  runWorldUntil(world, 102.5 * MS);
  world.healFault('a');
  expect(logBy(world, 'b', 105)).toEqual(['lost a']);
  expect(logBy(world, 'b', 108)).toEqual(['lost a', '3 from a']);
});

test('a one-way cut lets the other direction pass, but no handshake', () => {
  const world = connected();
  cut(world);
  sendNumbers(world, 'a', 'b', 1);
  sendNumbers(world, 'b', 'a', 2);
  runWorldUntil(world, 70 * MS);
  sendNumbers(world, 'b', 'a', 3);
  expect(logBy(world, 'a', 200)).toEqual(['2 from b', 'lost b']);
});

test.each([
  ['stays', [], [0, 1]],
  ['heals in time', [18], [0, 0]],
])(
  'data whose acknowledgement is behind a cut that %s arrives, and times out like any other',
  (_, heals, losses) => {
    const world = connected();
    cut(world, 'b', 'a');
    sendNumbers(world, 'a', 'b', 1);
    expect(logBy(world, 'b', 15)).toEqual(['1 from a']);
    for (const ms of heals) {
      runWorldUntil(world, ms * MS);
      world.healFault('b');
    }
    expect([lossesBy(world, 22), lossesBy(world, 25)]).toEqual(losses);
  },
);

test('healing one direction does not restart the timeout', () => {
  const world = connected();
  cut(world);
  cut(world, 'b', 'a');
  sendNumbers(world, 'a', 'b', 1);
  runWorldUntil(world, 18 * MS);
  world.healFault('a');
  expect([lossesBy(world, 22), lossesBy(world, 25)]).toEqual([0, 1]);
});

test.each([
  ['its keepalive, while it is idle', null, 60],
  ['its data, from when that was sent', 30, 42.7],
])('a peer learns that a machine has no power from %s', (_, sendsAtMs, ms) => {
  const world = connected();
  world.powerOff('b');
  // An unrelated change of the faults makes all connections try again.
  runWorldUntil(world, 20 * MS);
  world.healFault('other');
  if (sendsAtMs !== null) {
    runWorldUntil(world, sendsAtMs * MS);
    sendNumbers(world, 'a', 'b', 1);
  }
  expect([lossesBy(world, ms - 1), lossesBy(world, ms + 1)]).toEqual([0, 1]);
});

test('a backlog that overflows is lost, and its connection is reset at the healing', () => {
  const world = connected({ backlogMessages: 2 });
  cut(world);
  sendNumbers(world, 'a', 'b', 1, 2, 3, 4);
  expect([lossesBy(world, 20), world.backlogs()]).toEqual([0, []]);
  world.healFault('a');
  expect(logBy(world, 'b', 22)).toEqual(['lost a']);
});

test.each([
  ['a packet that it had sent before', () => undefined, true, ['lost b']],
  ['its next packet', (world: World) => sendNumbers(world, 'a', 'b', 2), false, ['lost b']],
  [
    'the new process’s first message',
    (world: World) => sendNumbers(world, 'b', 'a', 3),
    false,
    ['lost b', '3 from b'],
  ],
  ['nothing, while both are silent', () => undefined, false, []],
])('a peer learns that a machine has restarted from %s', (_, act, hasSent, log) => {
  const world = connected();
  world.powerOff('b');
  if (hasSent) sendNumbers(world, 'a', 'b', 1);
  expect(lossesBy(world, 20)).toBe(0);
  world.restart('b');
  act(world);
  expect(logBy(world, 'a', 25)).toEqual(log);
  expect([lossesBy(world, 200), toyActorOf(world, 'b').happened]).toEqual([1, ['start with nothing']]);
});

test('under any faults, messages keep their order, are never lost unnoticed, and never reach a later process', async () => {
  const acts = [
    'send',
    'send',
    'send',
    'cut',
    'heal',
    'heal',
    'kill',
    'powerOff',
    'pause',
    'back',
    'back',
  ] as const;
  const step = fc.tuple(fc.constantFrom(...acts), fc.boolean(), fc.constantFrom(0, 0.5, 3, 3, 15, 40));
  await fc.assert(
    fc.property(fc.array(step, { minLength: 30, maxLength: 60 }), (steps) => {
      const world = connected({ backlogMessages: 4 });
      const b = world.process('b');
      const sent: { incarnation: number | null; breaks: number }[] = [];
      const outcomes = new Map<number, DeliveryForecast>();
      const received: number[] = [];
      let breaks = 0;
      world.observe({
        onDelivered: ({ to, message }, forecast) => {
          const { n } = message as ToyMessage;
          if (to !== 'b') return;
          outcomes.set(n, forecast);
          if (forecast !== 'arrives' || b.health !== 'up') return;
          expect(sent[n]?.incarnation ?? b.incarnation).toBe(b.incarnation);
          received.push(n);
        },
      });
      world.observe({
        onRecord: ({ by, event: { kind } }) => {
          if (by === 'a' && (kind === 'net.connection-lost' || kind === 'process.started')) breaks++;
        },
      });
      const act = (what: (typeof acts)[number], id: string, peer: string) => {
        const { health } = world.process(id);
        if (what === 'cut') return cut(world, id, peer);
        if (what === 'heal') return void world.healFault(id);
        if (what === 'back')
          return health === 'up' ? undefined : world[health === 'down' ? 'restart' : 'resume'](id);
        if (health !== 'up') return;
        if (what !== 'send') return world[what](id);
        sendNumbers(world, id, peer, sent.length);
        if (id === 'a') sent.push({ incarnation: b.health === 'down' ? null : b.incarnation, breaks });
      };
      const mends = (['heal', 'back'] as const).flatMap((what) =>
        [true, false].map((isA) => [what, isA, 200] as const),
      );
      for (const [what, isA, ms] of [...steps, ...mends]) {
        act(what, isA ? 'a' : 'b', isA ? 'b' : 'a');
        runWorldUntil(world, world.now + ms * MS);
      }
      expect(received).toEqual([...new Set(received)].sort((x, y) => x - y));
      expect(sent.filter((_, n) => (outcomes.get(n) ?? 'waits') === 'waits')).toEqual([]);
      expect(
        sent.filter((each, n) => !received.includes(n) && each.breaks === breaks),
        'lost unnoticed',
      ).toEqual([]);
    }),
    { numRuns: 500 },
  );
});

test('a lost packet breaks the connection at once, and what follows on it is lost too', () => {
  const world = connected();
  const reasons: unknown[] = [];
  world.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'net.dropped' && event.to !== '') reasons.push(...event.reason);
    },
  });
  world.external(() =>
    world.beginFault('loss', [{ type: 'link-lossy', from: 'a', to: 'b', lossPpm: 1_000_000 }]),
  );
  sendNumbers(world, 'a', 'b', 1);
  world.external(() => world.healFault('loss'));
  sendNumbers(world, 'a', 'b', 2, 3);
  runWorldUntil(world, 20 * MS);
  expect(reasons).toEqual(['loss.on-the-way', 'loss.connection-stalled', 'loss.connection-stalled']);
  expect(toyActorOf(world, 'a').happened).toContain('lost b');
  expect(toyActorOf(world, 'b').happened).toContain('lost a');
});

test('a message to a process that is down is refused and the sender is told', () => {
  const world = toyWorld(2);
  runWorldUntil(world, 0);
  world.external(() => world.kill('b'));
  sendNumbers(world, 'a', 'b', 1);
  runWorldUntil(world, 50 * MS);
  expect(toyActorOf(world, 'a').happened).toContain('lost b');
  expect(toyActorOf(world, 'b').happened).not.toContain('1 from a');
});

test.each([
  ['both ways', ['a', 'b']],
  ['on the way back', ['b']],
])('no reset crosses a link that is cut %s', (_, senders) => {
  const world = toyWorld(2);
  runWorldUntil(world, 0);
  sendNumbers(world, 'a', 'b', 1);
  runWorldUntil(world, 10 * MS);
  const cuts = senders.map((from) => ({ type: 'link-cut', from, to: from === 'a' ? 'b' : 'a' }) as const);
  world.external(() => world.beginFault('cut', cuts));
  world.external(() => world.kill('b'));
  expect([lossesBy(world, 59), lossesBy(world, 61)]).toEqual([0, 1]);
  sendNumbers(world, 'a', 'b', 2);
  expect([lossesBy(world, 81), lossesBy(world, 85)]).toEqual([1, 2]);
});

test('a pause beyond the keepalive breaks an idle connection, and answers no handshake', () => {
  const world = toyWorld(2);
  runWorldUntil(world, 0);
  sendNumbers(world, 'b', 'a', 1);
  runWorldUntil(world, 10 * MS);
  world.external(() => world.pause('b'));
  expect([lossesBy(world, 59), lossesBy(world, 61)]).toEqual([0, 1]);
  sendNumbers(world, 'a', 'b', 2);
  expect([lossesBy(world, 81), lossesBy(world, 120)]).toEqual([1, 2]);
  sendNumbers(world, 'a', 'b', 3);
  runWorldUntil(world, 130 * MS);
  world.external(() => world.resume('b'));
  sendNumbers(world, 'b', 'a', 4);
  expect(lossesBy(world, 300)).toBe(2);
  expect(toyActorOf(world, 'b').happened.slice(1)).toEqual(['lost a', '3 from a']);
  expect(toyActorOf(world, 'a').happened).not.toContain('4 from b');
});

test('each pause has the whole keepalive timeout, and a short one loses nothing', () => {
  const world = connected();
  world.external(() => world.pause('b'));
  sendNumbers(world, 'a', 'b', 1);
  runWorldUntil(world, 30 * MS);
  world.external(() => world.resume('b'));
  runWorldUntil(world, 40 * MS);
  expect(toyActorOf(world, 'b').happened).toContain('1 from a');
  world.external(() => world.pause('b'));
  expect([lossesBy(world, 89), lossesBy(world, 91)]).toEqual([0, 1]);
});

test('flights are listed in sending order, and one whose receiver died is doomed', () => {
  const world = toyWorld(3);
  runWorldUntil(world, 0);
  sendNumbers(world, 'a', 'b', 1, 2);
  sendNumbers(world, 'a', 'c', 3);
  expect(world.flights().map((flight) => (flight.message as { n?: number }).n)).toEqual([1, 2, 3]);
  world.external(() => world.kill('b'));
  expect(world.flights().map((flight) => world.forecast(flight) === 'arrives')).toEqual([false, false, true]);
});

test('traffic is counted by ordered pair of zones and by kind', () => {
  const world = toyWorld(4);
  runWorldUntil(world, 0);
  sendNumbers(world, 'a', 'b', 1, 2);
  sendNumbers(world, 'b', 'a', 3);
  sendNumbers(world, 'a', 'd', 4);
  expect(world.traffic.byLink()).toEqual([
    { from: 'z1', to: 'z2', bytes: 200, messages: 2 },
    { from: 'z1', to: 'z1', bytes: 100, messages: 1 },
    { from: 'z2', to: 'z1', bytes: 100, messages: 1 },
  ]);
  expect([...world.traffic.byKind()]).toEqual([['toy', 400]]);
});

test('a message counts as traffic once it has crossed, and never if it does not', () => {
  const world = connected();
  const counted = () => world.traffic.byLink()[0]?.messages;
  cut(world);
  sendNumbers(world, 'a', 'b', 1, 2);
  runWorldUntil(world, 15 * MS);
  expect(counted()).toBe(1);
  world.external(() => world.pause('b'));
  world.healFault('a');
  runWorldUntil(world, 20 * MS);
  world.external(() => world.resume('b'));
  runWorldUntil(world, 25 * MS);
  expect(counted()).toBe(3);
  world.external(() => world.kill('b'));
  sendNumbers(world, 'a', 'b', 3);
  runWorldUntil(world, 40 * MS);
  expect([counted(), world.process('b').crossZoneBytes]).toEqual([3, 300]);
});

test('times of a connection that have passed say nothing: a world that forgets them runs on as another', () => {
  const worlds = [toyWorld(2), toyWorld(2)] as const;
  const [settled, other] = worlds;
  for (let round = 0; round < 40; round++) {
    for (const world of worlds) {
      // Some messages are sent while those of the previous round are still in flight.
      runWorldUntil(world, round * 700);
      sendNumbers(world, 'a', 'b', round, round);
      sendNumbers(world, 'b', 'a', round);
    }
    settled[NORMALISE_LAYOUT_METHOD]();
  }
  for (const world of worlds) runWorldUntil(world, 100 * MS);
  expect(settled.fingerprint.hex()).toBe(other.fingerprint.hex());
  expect(toyActorOf(settled, 'b').happened).toEqual(toyActorOf(other, 'b').happened);
  expect(toyActorOf(other, 'b').happened.length).toBeGreaterThan(80);
  settled[NORMALISE_LAYOUT_METHOD]();
  const timesOf = ({
    lastDueAt,
    freeAt,
  }: {
    readonly lastDueAt: number;
    readonly freeAt: number;
  }): unknown => [lastDueAt, freeAt];
  expect([...settled.process('a').out.values()].map(timesOf)).toEqual([[0, 0]]);
  expect([...other.process('a').out.values()].map(timesOf)).not.toEqual([[0, 0]]);
});
