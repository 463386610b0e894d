import { describe, expect, it } from 'vitest';
import { parseTestTrace } from '../../model/fork-testing.ts';
import type { ProcessRow } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import type { SpaceTimeDiagramData, SpaceTimeMessage } from '../../model/spacetime.ts';
import { namesOf } from '../strings/index.ts';
import { asSequenceDiagram } from './as-sequence.ts';
import { flowToMermaid } from './flow/mermaid.ts';
import { arrowAt, layoutSpaceTime } from './layout-spacetime.ts';

const row = (
  id: string,
  kind: ProcessRow['kind'],
  cluster: ProcessRow['cluster'] = 'upstream',
): ProcessRow => ({
  id,
  kind,
  cluster,
  az: 'az-1',
  health: 'up',
  clockOffsetUs: 0,
});
const PROCESSES = [
  row('r-store-101', 'store', 'recovery'),
  row('store-1', 'store'),
  row('client-1', 'client'),
  row('pd-1', 'pd'),
  row('pd-2', 'pd'),
];
const message = (seq: number, sentAt: number, dueAt: number): SpaceTimeMessage => ({
  seq,
  cause: 0,
  from: 'client-1',
  to: 'store-1',
  sentAt,
  dueAt,
  label: 'put',
  family: 'client',
  shape: 'request',
  region: 1,
  bytes: 10,
  dropped: false,
});
const diagram = (messages: readonly SpaceTimeMessage[]): SpaceTimeDiagramData => ({
  from: 0,
  to: 1_000,
  items: messages.map((one) => ({
    seq: one.seq,
    cause: 0,
    at: one.dueAt,
    process: one.to,
    type: 'message',
    label: '',
    message: one,
  })),
  pending: [],
  notes: [],
  cut: false,
});
const layout = (
  messages: readonly SpaceTimeMessage[],
  hidden: string[] = [],
  region: RegionId | null = null,
  showsPd = false,
) =>
  layoutSpaceTime({
    diagram: diagram(messages),
    processes: PROCESSES,
    filter: { region, process: null, hidden, familiesOff: [], showsPd },
    replicas: region === null ? [] : [{ process: 'store-1', role: 'leader', term: 7 }],
    cursor: 800,
    width: 900,
    height: 300,
  });

describe('layoutSpaceTime', () => {
  it('draws clients above stores, and the second cluster last', () => {
    expect(layout([]).lanes.map((lane) => lane.row.id)).toEqual([
      'client-1',
      'pd-1',
      'store-1',
      'r-store-101',
    ]);
  });

  it('draws equal durations equally wide', () => {
    const quiet = [message(1, 10, 20), message(2, 900, 910)];
    const width = (arrow: { from: { x: number }; to: { x: number } } | undefined) =>
      arrow === undefined ? 0 : arrow.to.x - arrow.from.x;
    const time = layout(quiet).arrows;
    expect(width(time[0])).toBeCloseTo(width(time[1]), 6);
  });

  it('gives PD one lane, until the messages between its members are asked for', () => {
    const sent = [
      { ...message(1, 10, 20), from: 'pd-1', to: 'pd-2' },
      { ...message(2, 30, 40), to: 'pd-2' },
    ];
    const [folded, apart] = [layout(sent), layout(sent, [], null, true)];
    expect(folded.arrows).toMatchObject([{ message: { seq: 2 }, to: { y: folded.lanes[1]?.y } }]);
    expect([apart.arrows.length, apart.lanes.length]).toEqual([2, 5]);
  });

  it('draws no message to or from a hidden process', () => {
    expect(layout([message(1, 10, 20)], ['store-1']).arrows).toEqual([]);
  });

  it('keeps the messages of the selected Region, the lines that they touch, and its leader as a bar', () => {
    const drawn = layout([message(1, 10, 20), { ...message(2, 30, 40), region: 2 }], [], 2);
    expect(drawn.arrows.map((arrow) => arrow.message.seq)).toEqual([2]);
    expect(drawn.lanes.map((lane) => lane.row.id)).toEqual(['client-1', 'store-1']);
    expect(drawn.bars).toMatchObject([
      { role: { name: 'leader', term: 7 }, left: drawn.x(0), right: drawn.x(800) },
    ]);
  });

  it('finds the message under the pointer and none far from all', () => {
    const drawn = layout([message(1, 100, 200), message(2, 600, 700)]);
    const [first] = drawn.arrows;
    if (first === undefined) throw new Error('nothing drawn');
    const middle = { x: (first.from.x + first.to.x) / 2, y: (first.from.y + first.to.y) / 2 };
    expect(arrowAt(drawn, middle)?.message.seq).toBe(1);
    expect(arrowAt(drawn, { x: middle.x + 200, y: middle.y })).toBeNull();
  });
});

it('is copied with the messages that pass the filter, in the order of sending, and with a new design’s events', () => {
  const { records } = parseTestTrace(`
    0.3 store-1 pd.network-score score=2
    0.4 store-1 raft.committed region=1`);
  const data = {
    ...diagram([
      { ...message(2, 200, 250), from: 'store-1', to: 'pd-2', label: 'pd.health-check', family: 'pd' },
      { ...message(1, 100, 600), from: 'pd-1', to: 'store-1', label: 'pd.late', family: 'pd', dropped: true },
      {
        ...message(3, 500, 550),
        from: 'pd-2',
        to: 'store-1',
        label: 'pd.health-check-response',
        family: 'pd',
      },
      message(4, 700, 710),
    ]),
    notes: records.map((record) => ({ ...record, process: record.by })),
  };
  const drawn = layoutSpaceTime({
    diagram: data,
    processes: PROCESSES,
    replicas: [],
    cursor: 800,
    width: 900,
    height: 300,
    filter: { region: null, process: null, hidden: [], familiesOff: ['client'], showsPd: false },
  });
  expect(flowToMermaid(asSequenceDiagram(data, drawn, namesOf(null)))).toBe(`sequenceDiagram
  participant pd_1 as PD
  participant store_1 as Store 1
  Note over pd_1,store_1: 0.000 s – 0.001 s
  pd_1--xstore_1: late
  store_1->>pd_1: health check
  Note over store_1: 1. pd.network-score score=2
  pd_1->>store_1: health check reply
`);
});
