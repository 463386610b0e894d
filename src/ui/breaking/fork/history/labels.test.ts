import { describe, expect, test } from 'vitest';
import { parseTestEvent, testMessage, ms, parseTestTrace } from '../../../../model/fork-testing.ts';
import type {
  RaceDiagramBar,
  DifferenceWithRuleOn,
  RaceDiagramData,
  RaceDiagramEvent,
  RaceStateId,
} from '../../../../model/race-diagram.ts';
import { makeTestBrokenRuleResult, makeTestFork } from '../../testing.ts';
import { describeFailureFork } from '../describe-fork.ts';
import { labelRaceHistory } from './labels.ts';

/** Labels a race diagram made from `trace`, with the violation at 1000 ms. */
function described(trace: string, more: Partial<RaceDiagramData> = {}) {
  const fork = makeTestFork(parseTestTrace(trace).cards);
  const history = { lanes: [], bars: [], flights: [], overlaps: [], differences: [], key: 'a', ...more };
  return labelRaceHistory(
    fork,
    history,
    describeFailureFork(makeTestFork([]), makeTestBrokenRuleResult()).names,
  );
}

const bar = (state: RaceStateId, lane: string, from: number, to: number | null, event = 'any') =>
  ({ state, lane, from: ms(from), to: to && ms(to), event: parseTestEvent(event) }) as RaceDiagramBar;

const ELECTED = 'raft.role-changed region=1 role=leader term=2';
const LEADS = bar('leads', 'store-1', 100, 300, ELECTED);
const cut = (other: string) => `fault.began says=["fault.link-cut","${other}","store-1","both"]`;
const CUTS = [
  bar('fault', 'store-1', 50, null, cut('store-2')),
  bar('fault', 'store-1', 50, null, cut('az:east')),
];

test('faults of one lane that begin and end together share a bar, and nothing else does', () => {
  const [first] = CUTS as [RaceDiagramBar, RaceDiagramBar];
  const others = [
    { ...first, lane: 'store-2' },
    { ...first, from: 0 },
    { ...first, to: ms(60) },
    bar('down', 'store-1', 50, null),
  ];
  const { bars } = described('', { bars: [...CUTS, ...others] });
  expect(bars.map(({ places }) => places)).toEqual([[0, 1], [2], [3], [4], [5]]);
  expect(bars.slice(0, 2)).toMatchObject([
    { look: 'fault', label: 'partitioned from store 2; partitioned from zone east' },
    { label: 'partitioned from store 1' },
  ]);
});

describe('a card', () => {
  const markFor = (card: string, bars: readonly RaceDiagramBar[]) => {
    const [mark] = described(card, { bars: [...CUTS, ...bars] }).marks;
    return [mark?.label, mark?.bar];
  };

  test('is a dot on the bar that its event begins', () => {
    expect(markFor(`* 100 store-1 ${ELECTED}`, [LEADS])).toEqual(['', 1]);
  });

  test.each([`* 100 store-2 ${ELECTED}`, `* 200 store-1 ${ELECTED}`, `* 100 store-1 ${ELECTED} lead=1`])(
    'has a label of its own beside that bar: %s',
    (card) => {
      expect(markFor(card, [LEADS])).toEqual(['leader, term 2', null]);
    },
  );

  test('keeps its label where it closes a subscription, since that says why', () => {
    const error = 'cdc.error error=NotLeader';
    expect(markFor(`* 100 store-1 ${error}`, [bar('closed', 'store-1', 100, null, error)])).toEqual([
      'notifies the capture: NotLeader',
      null,
    ]);
  });

  test('is a dot on the bar that it only ends', () => {
    const others = [bar('frozen', 'store-2', 100, 300), bar('frozen', 'store-1', 100, 200), LEADS];
    expect(markFor('* 300 store-1 process.resumed', [...others, bar('frozen', 'store-1', 250, 300)])).toEqual(
      ['', 4],
    );
    expect(markFor('* 300 store-1 process.resumed', others)).toEqual(['', null]);
  });

  test("looks like the violation if it is the last and within 100 ms of it, unless it is the rule's step", () => {
    const looks = (trace: string) => described(trace).marks.map(({ look }) => look);
    expect(looks('* 900 a any\n* 950 a any')).toEqual(['event', 'harm']);
    expect(looks('! 100 a any\n* 899 a any')).toEqual(['step', 'event']);
    expect(looks('! 1000 a any')).toEqual(['step']);
  });
});

test('only a slow message has a label, which names it as exactly as is known', () => {
  const flight = (kind: string, arrived: number, ...types: string[]) => ({
    ...testMessage(kind, 'a>b', 100, arrived),
    types,
  });
  const flights = [
    flight('raw.write', 101),
    flight('raft.batch', 600, 'MsgOther', 'MsgVote', 'MsgApp'),
    flight('kv.get-response', 600),
    flight('other', 600),
  ];
  expect(described('', { flights }).flights.map(({ label }) => label)).toEqual([
    '',
    ...['vote request', 'reply', 'message'].map((name) => `${name}: 500 ms in flight`),
  ]);
});

test.each<[string, RaceDiagramBar[]]>([
  [
    'two leaders for the keys of Region 1',
    [bar('merged', 'store-2', 0, null, 'any region=5 source=1'), LEADS],
  ],
  [
    'two captures replicate key a',
    [bar('replicates', 'capture-a', 0, null), bar('replicates', 'capture-b', 0, null)],
  ],
  ['two PD leaders', [bar('leads-pd', 'pd-1', 0, null), bar('leads-pd', 'pd-2', 0, null)]],
])('an overlap is labelled "%s", and follows its bars when faults are joined', (label, bars) => {
  const { overlaps } = described('', {
    bars: [...CUTS, ...bars],
    overlaps: [{ bars: [2, 3], from: 0, to: null }],
  });
  expect(overlaps).toMatchObject([{ label, bars: [1, 2] }]);
});

test.each<[DifferenceWithRuleOn, look: string, at: number, label: string]>([
  [
    { is: 'event', lane: 'store-2', at: ms(250), event: parseTestEvent('raw.refused') as RaceDiagramEvent },
    'saved',
    250,
    'Store 2: rejects the write',
  ],
  [{ is: 'no-event', card: 0 }, 'absent', 400, 'Store 3: leader, term 2'],
  [{ is: 'no-answer', card: 0 }, 'saved', 400, 'Store 3: gets no response'],
  [{ is: 'no-bar', bar: 0 }, 'absent', 100, 'Store 1: leader of Region 1, term 2'],
  [{ is: 'end', bar: 0, at: ms(150) }, 'saved', 150, 'Store 1: steps down'],
])('the green strip shows a difference %j', (difference, look, at, label) => {
  const { saved } = described(`* 400 store-3 ${ELECTED}`, { bars: [LEADS], differences: [difference] });
  expect(saved).toMatchObject([{ look, at: ms(at), label }]);
});

test('a difference that has no label is left out', () => {
  expect(described('* 400 store-3 any', { differences: [{ is: 'no-event', card: 0 }] }).saved).toEqual([]);
});
