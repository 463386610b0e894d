import { describe, expect, test } from 'vitest';
import { testMessage, ms, testViolation } from '../../../model/fork-testing.ts';
import type { ExplanationArrow, TimedViolation } from '../../../model/fork.ts';
import { fakeSearchResult } from '../testing.ts';
import { buildRaceDiagram } from './index.ts';

const STALE_READ = testViolation(1000, 'linearizability.read', 'a');
const OTHER = testViolation(1000, 'causality.earlier', 'a');

function history(
  trace: string,
  origin: TimedViolation = STALE_READ,
  saved = '',
  arrows: ExplanationArrow[] = [],
) {
  const search = fakeSearchResult(`${trace}\n1000 - check.violated check=${origin.check}`, saved);
  return buildRaceDiagram(search, { cards: search.cards, arrows, instead: [] }, origin);
}

const role = (time: number, store: number, to: string, region = 1) =>
  `${time} store-${store} raft.role-changed region=${region} role=${to}`;

describe('two leaders of one Region', () => {
  /** Store 2 is elected at 500 ms, and store 1 steps down at `until`. */
  const leaders = (until: number | null, region = 1) =>
    [
      role(100, 1, 'leader'),
      '! 400 store-1 raw.locked key=a region=1',
      `* ${role(500, 2, 'leader', region)}`,
      until === null ? '' : role(until, 1, 'follower'),
    ].join('\n');

  test('overlap from the second election until the first leader steps down', () => {
    expect(history(leaders(600))).toMatchObject({
      lanes: ['store-1', 'store-2'],
      bars: [
        { state: 'leads', lane: 'store-1', from: ms(100), to: ms(600) },
        { state: 'leads', lane: 'store-2', from: ms(500), to: null },
      ],
      overlaps: [{ bars: [0, 1], from: ms(500), to: ms(600) }],
      key: 'a',
    });
    expect(history(leaders(null))?.overlaps).toEqual([{ bars: [0, 1], from: ms(500), to: null }]);
  });

  test('are no race if the first learns of the second within 20 ms, or if they lead different Regions', () => {
    expect(history(leaders(515))).toBeNull();
    expect(history(leaders(null, 2))).toBeNull();
  });

  test('are drawn without an earlier term in which no card lies', () => {
    const earlier = [role(10, 3, 'leader'), role(90, 3, 'follower')].join('\n');
    expect(history(`${earlier}\n${leaders(600)}`)?.lanes).toEqual(['store-1', 'store-2']);
  });

  test('get a lane each, even without a card', () => {
    expect(history(`${role(50, 3, 'leader')}\n${leaders(600)}`)?.lanes).toEqual([
      'store-1',
      'store-2',
      'store-3',
    ]);
  });

  test('make no picture with more than six lanes', () => {
    const cards = (count: number) =>
      Array.from({ length: count }, (_, i) => `* 700 client-${i} client.acked`).join('\n');
    expect(history(`${leaders(600)}\n${cards(4)}`)?.lanes).toHaveLength(6);
    expect(history(`${leaders(600)}\n${cards(5)}`)).toBeNull();
  });
});

describe("the leader of a merge's target", () => {
  const merged = (before: string, after = '') =>
    history(
      [
        role(50, 1, 'leader', 2),
        role(60, 2, 'follower'),
        before,
        '* 200 store-2 region.merge-committed region=1 source=2',
        '! 300 store-1 raw.locked key=a',
        after,
      ].join('\n'),
    )?.overlaps.map(({ from, to }) => [from, to]);

  test("overlaps with the source's leader from the merge on, while it leads", () => {
    expect(merged(role(100, 2, 'leader'))).toEqual([[ms(200), null]]);
    const later = [
      role(350, 2, 'follower', 3),
      role(360, 3, 'follower'),
      role(400, 2, 'follower'),
      role(500, 2, 'candidate'),
    ].join('\n');
    expect(merged(role(100, 2, 'leader'), later)).toEqual([[ms(200), ms(400)]]);
    expect(
      merged(
        role(100, 2, 'leader'),
        '350 - process.crashed process=store-3\n400 - process.crashed process=store-2',
      ),
    ).toEqual([[ms(200), ms(400)]]);
  });

  test('is the only peer of the target that does so', () => {
    expect(merged('')).toBeUndefined();
  });
});

describe('a failure is also a race', () => {
  const REQUEST = '* 100 client-1 client.invoked request=7';
  const ANSWER = '300 client-1 client.acked request=7';

  test("if the rule's step, or a later card, falls inside a protocol", () => {
    expect(history(`${REQUEST}\n! 200 store-1 ts.flushed\n${ANSWER}`, OTHER)?.bars).toHaveLength(1);
    expect(
      history(`! 50 store-1 ts.flushed\n${REQUEST}\n* 200 store-1 ts.flushed\n${ANSWER}`, OTHER),
    ).not.toBeNull();
  });

  test.each([
    ['an earlier card', `${REQUEST}\n* 200 store-1 ts.flushed\n${ANSWER}\n! 400 store-1 ts.flushed`],
    ['the card that ends the protocol', `! 50 store-1 ts.flushed\n${REQUEST}\n* ${ANSWER}`],
    ['a freeze', `! 50 store-1 ts.flushed\n${REQUEST}\n* 200 - process.paused process=a\n${ANSWER}`],
  ])('but not if only %s does', (_, trace) => {
    expect(history(trace, OTHER)).toBeNull();
  });

  test('if a card lies between the sending and the arrival of a slow message', () => {
    const arrows = [{ from: 0, to: 1, messages: [testMessage('raft.batch', 'store-1>store-2', 100, 500)] }];
    const passed = (time: number) =>
      history(`* 100 store-1 ts.flushed\n* ${time} store-3 ts.flushed`, OTHER, '', arrows);
    expect(passed(300)).toMatchObject({
      lanes: ['store-1', 'store-3', 'store-2'],
      flights: [{ kind: 'raft.batch' }],
    });
    expect([passed(498), passed(600)]).toEqual([null, null]);
  });

  test('if the leadership of PD changes hands', () => {
    const elected = (second: string) =>
      history(
        `* 100 pd-1 pd.elected cluster=upstream\n200 pd-1 pd.stepped-down\n* 300 ${second} pd.elected cluster=upstream`,
        testViolation(1000, 'tso-window.not-saved'),
      );
    expect(elected('pd-2')?.bars).toHaveLength(2);
    expect(elected('pd-1')).toBeNull();
  });
});

test("a new leader's time before its first commit is drawn only around the rule's step", () => {
  const states = (stepAt: number) =>
    history(
      [
        `* ${role(100, 1, 'leader')} term=2`,
        `! ${stepAt} store-1 raw.locked`,
        '300 store-1 raft.committed region=1 term=2',
      ].join('\n'),
      testViolation(1000, 'read-your-writes.older', 'a'),
    )?.bars.map(({ state }) => state);
  expect([200, 400, 100].map(states)).toEqual([['leads', 'uncommitted'], undefined, undefined]);
});

test('every election of a peer that keeps losing is drawn, from the first card on', () => {
  const terms = [
    role(50, 1, 'candidate'),
    `! ${role(100, 1, 'follower')}`,
    role(200, 1, 'candidate'),
    role(300, 1, 'candidate'),
    `* ${role(400, 1, 'candidate')}`,
  ];
  const trace = [role(10, 1, 'candidate'), ...terms].join('\n');
  const bars = history(trace, testViolation(1000, 'leader-calm.lonely'))?.bars;
  expect(bars?.map(({ from }) => from)).toEqual([50, 200, 300, 400].map(ms));
});
