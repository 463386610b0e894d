import { describe, expect, test } from 'vitest';
import {
  testCard,
  parseTestEvent,
  testMessage,
  ms,
  parseTestTrace,
  testViolation,
} from '../../../model/fork-testing.ts';
import type { TimedViolation } from '../../../model/fork.ts';
import type { RegionId } from '../../../model/ids.ts';
import type { RaceStateId } from '../../../model/race-diagram.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { raceDiagramScopeOfTrace } from '../testing.ts';
import { buildStateBars, type RaceDiagramBarWithTrace } from './bars.ts';

const brief = ({ lane, from, to }: RaceDiagramBarWithTrace) =>
  `${lane} ${from / US_PER_MS}-${to === null ? '' : to / US_PER_MS}`;

/** The bars of one state, each like `store-1 10-20`. An open bar has no end. */
function barsIn(state: RaceStateId, text: string, origin: TimedViolation) {
  const trace = parseTestTrace(text);
  return buildStateBars(trace.records, [], origin.at, raceDiagramScopeOfTrace(trace, origin)).filter(
    (bar) => bar.state === state,
  );
}

const OTHER = testViolation(100, 'causality.earlier', 'a');
const STALE_READ = testViolation(100, 'read-your-writes.older', 'a');
const LOSS = testViolation(100, 'checkpoint-soundness.lacks', 'cf', 50, 'a');
const CRASH = '- process.crashed process=store-1';
const ELECTED = 'store-1 raft.role-changed region=1 role=leader term=2';
const ROLE_ENDS = [
  CRASH,
  'store-1 raft.role-changed region=1 role=follower',
  'store-1 region.destroyed region=1',
];
const OTHER_ROLES = [
  'store-2 raft.role-changed region=1 role=follower',
  'store-1 raft.role-changed region=2 role=follower',
  'store-1 ts.led region=1',
  '- process.crashed process=store-2',
  '- process.paused process=store-1',
];
const FEED_ENDS = [CRASH, 'store-1 cdc.error requestId=7', 'store-1 cdc.unsubscribed requestId=7'];
const OTHER_FEEDS = [
  'store-1 cdc.error requestId=8',
  'store-2 cdc.error requestId=7',
  'store-1 cdc.sent requestId=7',
];
const WRITE = 'store-1 raw.proposed key=a ts=40 sourceTs=0';
const RELEASES = ['commit-proposed', 'rollback-proposed', 'unlocked'].map(
  (kind) => `store-2 txn.${kind} key=a startTs=30`,
);
const OTHER_RELEASES = ['store-1 txn.unlocked key=b startTs=30', 'store-1 txn.unlocked key=a startTs=31'];

interface Life {
  /** The trace line that begins the state's bar. It is on one of the explanation's cards. */
  readonly begins: string;
  /** Trace lines that each end the state's bar. */
  readonly ends: readonly string[];
  /** Trace lines that neither end the state's bar nor begin another. */
  readonly ignores: readonly string[];
  readonly origin?: TimedViolation;
  /** The trace line of another card that must be present for the state's bar to be drawn. */
  readonly beside?: string;
  readonly lane?: string;
}

const LIVES: readonly (readonly [RaceStateId, Life])[] = [
  [
    'leads',
    {
      begins: ELECTED,
      ends: ROLE_ENDS,
      ignores: [...OTHER_ROLES, `r-${ELECTED}`, 'store-2 raft.role-changed region=2 role=leader'],
    },
  ],
  [
    'asks',
    {
      begins: 'store-1 raft.role-changed region=1 role=candidate',
      ends: ROLE_ENDS,
      ignores: [...OTHER_ROLES, 'store-2 raft.role-changed region=2 role=candidate'],
      origin: testViolation(100, 'leader-calm.lonely'),
    },
  ],
  [
    'uncommitted',
    {
      begins: ELECTED,
      ends: [...ROLE_ENDS.slice(0, 2), 'store-1 raft.committed region=1 term=2'],
      ignores: [
        ...OTHER_ROLES,
        'store-1 raft.committed region=1 term=1',
        'store-2 raft.committed region=1 term=2',
        ELECTED.replace('store-1', 'store-2'),
      ],
      origin: STALE_READ,
    },
  ],
  [
    'leads-pd',
    {
      begins: 'pd-1 pd.elected cluster=upstream',
      ends: ['pd-1 pd.stepped-down', '- process.crashed process=pd-1'],
      ignores: ['pd-2 pd.stepped-down', 'pd-1 tso.granted', 'r-pd-1 pd.elected cluster=recovery'],
      origin: testViolation(100, 'tso-window.not-saved'),
    },
  ],
  [
    'owner',
    {
      begins: 'capture-a owner.elected',
      ends: ['capture-a capture.session-lost', '- process.crashed process=capture-a'],
      ignores: ['capture-b capture.session-lost', 'capture-a sink.wrote'],
      origin: testViolation(100, 'owner-writes.former-owner'),
    },
  ],
  [
    'down',
    {
      begins: CRASH,
      lane: 'store-1',
      ends: ['- process.started process=store-1'],
      ignores: [
        '- process.started process=store-2',
        '- process.crashed process=store-2',
        '- process.resumed process=store-1',
      ],
    },
  ],
  [
    'frozen',
    {
      begins: '- process.paused process=store-1',
      lane: 'store-1',
      ends: ['- process.resumed process=store-1', CRASH],
      ignores: ['- process.resumed process=store-2', '- process.paused process=store-2'],
    },
  ],
  [
    'fault',
    {
      begins: '- fault.began id=f says=["fault.link-cut","store-1","store-2"]',
      beside: 'store-2 ts.flushed',
      lane: 'store-2',
      ends: ['- fault.healed id=f'],
      ignores: ['- fault.healed id=g', '- command.applied id=f'],
    },
  ],
  [
    'splitting',
    {
      begins: 'store-1 region.split-proposed region=1',
      ends: [CRASH, 'store-1 region.updated region=1 reason=split'],
      ignores: [
        'store-1 region.updated region=1 reason=conf-change',
        'store-2 region.updated region=1 reason=split',
      ],
    },
  ],
  [
    'merging',
    {
      begins: 'store-1 region.merge-prepared region=1',
      ends: ['store-1 region.merge-rolled-back region=1', 'store-1 region.destroyed region=1'],
      ignores: [CRASH, 'store-2 region.destroyed region=1', 'store-1 region.merge-prepared region=2'],
    },
  ],
  [
    'merged',
    {
      begins: 'store-1 region.merge-committed region=1 source=2',
      ends: ['store-1 region.destroyed region=1'],
      ignores: ['store-1 region.destroyed region=2', 'store-2 region.merge-committed region=1 source=2'],
    },
  ],
  [
    'no-replica',
    {
      begins: 'store-1 region.destroyed region=1',
      ends: ['store-1 region.updated region=1'],
      ignores: ['store-1 region.updated region=2'],
    },
  ],
  [
    'snapshot',
    {
      begins: 'store-2 raft.snapshot-sent region=1 to=1',
      lane: 'store-1',
      ends: [CRASH, 'store-1 raft.snapshot-applied region=1'],
      ignores: ['- process.crashed process=store-2', 'store-3 raft.snapshot-applied region=1'],
    },
  ],
  [
    'scans',
    {
      begins: 'store-1 cdc.subscribed region=1 requestId=7',
      ends: [...FEED_ENDS, 'store-1 cdc.initialized requestId=7'],
      ignores: [...OTHER_FEEDS, 'store-1 cdc.subscribed region=2 requestId=8'],
      origin: LOSS,
    },
  ],
  [
    'subscription',
    {
      begins: 'store-1 cdc.initialized region=1 requestId=7',
      ends: FEED_ENDS,
      ignores: [...OTHER_FEEDS, 'store-1 cdc.initialized region=2 requestId=8'],
      origin: LOSS,
    },
  ],
  ['closed', { begins: 'store-1 cdc.error', ends: [CRASH], ignores: ['store-1 cdc.error'] }],
  [
    'not-copied',
    {
      begins: WRITE,
      ends: ['r-store-1 raw.proposed key=a sourceTs=40', 'mysql sql.committed keys=["b","a"] tss=[30,40]'],
      ignores: [
        WRITE,
        'r-store-1 raw.proposed key=b sourceTs=40',
        'r-store-1 raw.proposed key=a sourceTs=30',
        'mysql sql.committed keys=["a","b"] tss=[30,40]',
      ],
      origin: LOSS,
    },
  ],
  [
    'not-sent',
    {
      begins: WRITE,
      beside: 'store-1 cdc.sent key=a ts=50',
      ends: ['store-2 cdc.sent key=a ts=40'],
      ignores: ['store-1 cdc.sent key=b ts=40', 'store-1 cdc.sent key=a ts=41', WRITE],
    },
  ],
  [
    'stamped',
    {
      begins: 'store-1 raw.stamped request=7',
      ends: [CRASH, 'store-1 raw.proposed request=7', 'store-1 raw.refused request=7'],
      ignores: [
        'store-1 raw.proposed request=8',
        'store-2 raw.proposed request=7',
        'store-1 raw.stamped request=8',
        'store-2 raw.stamped request=7',
        'store-1 raw.locked request=7',
      ],
      beside: 'store-1 ts.flushed',
    },
  ],
  [
    'request',
    {
      begins: 'client-1 client.invoked request=7',
      ends: ['acked', 'failed', 'unknown'].map((kind) => `client-1 client.${kind} request=7`),
      ignores: ['client-1 client.acked request=8', 'store-1 raw.proposed request=7'],
    },
  ],
  [
    'lock',
    {
      begins: 'store-1 txn.prewrite-proposed region=1 key=a startTs=30',
      ends: RELEASES,
      ignores: [
        ...OTHER_RELEASES,
        CRASH,
        'store-1 txn.locks-lost region=1',
        'client-1 txn.read key=a startTs=30',
      ],
    },
  ],
  [
    'lock',
    {
      begins: 'store-1 txn.locked region=1 key=a startTs=30 kept=memory',
      ends: [...RELEASES, CRASH, 'store-1 txn.locks-lost region=1'],
      ignores: [...OTHER_RELEASES, 'store-1 txn.locks-lost region=2'],
    },
  ],
];

test.each(LIVES)('a bar "%s" lasts from its event to the first that ends it (%#)', (state, life) => {
  const { begins, ends, ignores, origin = OTHER, beside, lane = begins.split(' ')[0] } = life;
  const before = [
    ...(beside === undefined ? [] : [`* 5 ${beside}`]),
    `* 10 ${begins}`,
    ...ignores.map((line) => `15 ${line}`),
  ].join('\n');
  expect(barsIn(state, before, origin).map(brief)).toEqual([`${lane} 10-`]);
  for (const end of ends)
    expect(barsIn(state, `${before}\n20 ${end}\n30 ${end}`, origin).map(brief), end).toEqual([
      `${lane} 10-20`,
    ]);
});

describe('a state is drawn only if it can explain the violation', () => {
  test.each<[RaceStateId, string, TimedViolation, boolean]>([
    ['leads', '* 20 store-1 raw.locked region=1 key=a', OTHER, false],
    ['leads', '* 20 store-1 raw.locked region=1 key=a', STALE_READ, true],
    ['leads', '* 20 store-1 region.merge-committed region=1 source=2', OTHER, false],
    ['leads', '* 20 store-1 region.merge-committed region=1 source=2\n* 21 a raw.locked key=a', OTHER, true],
    [
      'leads',
      '* 20 store-1 region.merge-committed region=1 source=2\n* 21 a txn.locked key=a',
      testViolation(100, 'lock-exclusive.taken'),
      false,
    ],
    ['merged', '* 100 store-1 region.merge-committed region=1 source=2', OTHER, false],
    ['scans', '* 20 store-1 cdc.subscribed region=1', OTHER, false],
    ['scans', '* 20 store-1 cdc.subscribed region=1\n* 30 r-store-1 raw.proposed sourceTs=40', LOSS, false],
    ['subscription', '* 20 store-1 cdc.initialized region=1', OTHER, false],
    ['not-copied', `* 20 ${WRITE}`, OTHER, false],
    ['not-copied', `* 20 ${WRITE.replace('key=a', 'key=b')}\n* 21 a raw.locked key=a`, LOSS, false],
    ['not-sent', `* 20 ${WRITE}`, OTHER, false],
    ['not-sent', `* 20 ${WRITE}\n* 30 store-1 cdc.sent`, LOSS, false],
    ['not-sent', `* 20 ${WRITE}\n* 30 store-1 cdc.sent\n* 31 store-1 cdc.error`, OTHER, false],
  ])('%s (%#)', (state, cards, origin, isDrawn) => {
    expect(barsIn(state, `10 ${ELECTED}\n${cards}`, origin)).toHaveLength(Number(isDrawn));
  });
});

describe('a capture', () => {
  const CARDS = '* 1 store-1 raw.locked key=m\n* 2 capture-c capture.gone';
  const state = (time: number, capture: string, span: string, to = 'Replicating', changefeed = 'cf') =>
    `${time} capture-${capture} span.table-state span="${span}" state=${to} changefeed=${changefeed}`;

  test('replicates the harmed key for as long as it holds its span', () => {
    const trace = [
      CARDS,
      state(10, 'a', '[−∞, n)'),
      state(11, 'b', '[n, +∞)'),
      state(12, 'c', '[k, +∞)'),
      state(13, 'b', '[−∞, n)', 'Preparing'),
      state(14, 'a', '[n, +∞)', 'Stopped'),
      state(15, 'a', '[−∞, n)', 'Stopped', 'other'),
      state(16, 'd', '[−∞, n)', 'Replicating', 'other'),
      state(17, 'e', 'schema'),
      state(20, 'a', '[−∞, n)', 'Stopped'),
      '30 - process.crashed process=capture-c',
    ].join('\n');
    expect(barsIn('replicates', trace, LOSS).map(brief)).toEqual(['capture-a 10-20', 'capture-c 12-30']);
    // This violation names no changefeed.
    expect(barsIn('replicates', trace, OTHER).map(brief)).toContain('capture-d 16-');
  });

  test('has a session on the picture only if that expires while the capture lives', () => {
    const trace = `${CARDS}
      10 capture-a capture.registered
      10 capture-b capture.registered
      10 capture-c capture.registered
      15 - process.crashed process=capture-b
      20 etcd etcd.lease-expired owner=capture-b
      30 etcd etcd.lease-expired owner=capture-a
      40 - process.crashed process=capture-a`;
    expect(barsIn('session', trace, LOSS).map(brief)).toEqual(['capture-a 10-30']);
  });

  test('names a scan, unless the Region has several changefeeds', () => {
    const scan = (time: number, fields: string) => `* ${time} store-1 cdc.subscribed region=1 ${fields}`;
    const subscribers = (second: string) =>
      barsIn(
        'scans',
        [scan(10, 'requestId=7 changefeed=cf capture=a'), scan(20, second)].join('\n'),
        LOSS,
      ).map((bar) => bar.subscriber);
    expect(subscribers('requestId=7 changefeed=cf capture=b')).toEqual(['a', 'b']);
    expect(subscribers('requestId=8 changefeed=other capture=a')).toEqual(['cf', 'other']);
  });
});

test('a lock that is lost from memory stays as a lost lock until its transaction ends', () => {
  const lost = (kept: string, end: string) =>
    barsIn(
      'lost-lock',
      `5 client-1 txn.aborted startTs=30
     * 10 store-1 txn.locked region=1 key=a startTs=30 kept=${kept}
       20 store-1 txn.locks-lost region=1
       25 client-2 txn.committed startTs=31
       30 ${end} key=a startTs=30`,
      OTHER,
    ).map(brief);
  expect(lost('memory', 'client-1 txn.committed')).toEqual(['store-1 20-30']);
  expect(lost('memory', 'store-2 txn.unlocked')).toEqual(['store-1 20-30']);
  expect(lost('memory', 'client-1 txn.read')).toEqual(['store-1 20-']);
  expect(lost('raft', 'store-2 txn.unlocked')).toEqual([]);
});

describe('a lease', () => {
  const TWO_LEASES = testViolation(100, 'lease-disjoint.later-term', 1, 1);
  const change = (at: number, until: number, by = 'store-1', region: RegionId = 1) => ({
    at: ms(at),
    until: ms(until),
    by,
    region,
    item: 0,
  });
  function leases(
    changes: ReturnType<typeof change>[],
    text = '',
    origin = TWO_LEASES,
    more = [testCard(0, '')],
  ) {
    const { records, cards } = parseTestTrace(`* 1 store-1 ts.flushed region=1\n${text}`);
    const scope = raceDiagramScopeOfTrace({ records, cards: [...cards, ...more] }, origin);
    return buildStateBars(records, changes, origin.at, scope).flatMap((bar) =>
      bar.state === 'lease' ? brief(bar) : [],
    );
  }

  test('is one bar while it is renewed in time, and another after a gap', () => {
    expect(leases([change(10, 30), change(20, 40), change(50, 60), change(70, 0)])).toEqual([
      'store-1 10-40',
      'store-1 50-60',
    ]);
  });

  test('ends when it is given up, or when its store crashes', () => {
    expect(leases([change(10, 30), change(20, 0)])).toEqual(['store-1 10-20']);
    const crashes = `5 ${CRASH}\n15 - process.crashed process=store-2\n20 ${CRASH}\n25 ${CRASH}\n70 ${CRASH}`;
    expect(leases([change(10, 30), change(50, 60)], crashes)).toEqual(['store-1 10-20', 'store-1 50-60']);
  });

  test('is open if it outlasts the violation', () => {
    expect(leases([change(90, 110), change(105, 0)])).toEqual(['store-1 90-']);
  });

  test('is left out for another store, Region or kind of violation', () => {
    expect(leases([change(10, 30, 'store-2'), change(10, 30, 'store-1', 2)])).toEqual([]);
    expect(leases([change(10, 30)], '', OTHER)).toEqual([]);
  });

  test("is drawn for the store that answered a card's read from it", () => {
    const answer = testMessage('raw.get-response', 'store-2>client-1', 20, 21);
    const drawn = (leaseRead: string, op = 'get') =>
      leases([change(10, 30, 'store-2')], `${leaseRead} raft.lease-read`, STALE_READ, [
        testCard(21, 'client-1', {
          events: [parseTestEvent(`client.acked op=${op}`) as never],
          messages: [answer],
        }),
      ]);
    expect(drawn('19.5 store-2')).toEqual(['store-2 10-30']);
    expect(
      [drawn('18 store-2'), drawn('21 store-2'), drawn('19.5 store-1'), drawn('19.5 store-2', 'put')].flat(),
    ).toEqual([]);
  });
});
