import { expect, test } from 'vitest';
import type { SpaceTimeMessage } from '../../model/spacetime.ts';
import type { StreamRow } from '../../model/streaming/rows.ts';
import { refTo } from '../base/refs.ts';
import { testFrame } from '../base/testing.ts';
import { fetchSpaceTimeDiagram } from './diagram.ts';
import { INITIAL_UI_STATE } from './store.ts';
import type { UiState } from './store.ts';

/** A Raft append that was sent 40 ms before the playhead. */
const APPEND: SpaceTimeMessage = {
  seq: 7,
  cause: 0,
  from: 'store-1',
  to: 'store-2',
  sentAt: 2_960_000,
  dueAt: 2_961_000,
  label: 'MsgApp',
  family: 'raft',
  shape: 'request',
  region: 4,
  bytes: 0,
  dropped: false,
};

/** The times, in ms, that are drawn with the playhead at 3 s in a run that has only these messages. */
async function drawn(state: Partial<UiState>, messages = [APPEND], cut = false) {
  const spaceTime = async (from: number, to: number) => {
    const pending = messages.filter(({ dueAt }) => dueAt >= from);
    return { from, to, items: [], pending, notes: [], cut };
  };
  const { from, to } = await fetchSpaceTimeDiagram(
    { spaceTime },
    { ...INITIAL_UI_STATE, cursor: 3_000_000, playing: false, ...state },
  );
  return [from / 1_000, to / 1_000];
}

/** A message so recent that it lies within the diagram's shortest time span. */
const RECENT = { ...APPEND, seq: 8, sentAt: 2_998_000, dueAt: 2_999_000 };
const [SHORTEST, WITH_APPEND] = [
  [2_991, 3_001],
  [2_946, 3_006],
];

test('a paused diagram holds the playhead, and widens until it has a Raft message of the upstream stores', async () => {
  expect(await drawn({}, [APPEND, RECENT])).toEqual(SHORTEST);
  expect(await drawn({}, [APPEND, { ...RECENT, from: 'r-store-1' }])).toEqual(WITH_APPEND);
  expect(await drawn({}, [APPEND, { ...RECENT, family: 'pd' }])).toEqual(WITH_APPEND);
  const narrowed = { focus: refTo.region(4), isFocused: true };
  expect(await drawn(narrowed, [APPEND, { ...RECENT, region: 5 }])).toEqual(WITH_APPEND);
});

test('without Raft messages it is the shortest span that has any message', async () => {
  expect(await drawn({}, [{ ...APPEND, family: 'pd' }])).toEqual(WITH_APPEND);
});

test('it stops widening at the selected message, or where the piece is cut', async () => {
  expect(await drawn({ selection: refTo.message(8) }, [APPEND, { ...RECENT, family: 'pd' }])).toEqual(
    SHORTEST,
  );
  expect(await drawn({}, [APPEND], true)).toEqual(SHORTEST);
});

test('with streaming clusters it shows the last barrier, unless a message arrives at the playhead', async () => {
  const frame = { ...testFrame(), streams: [{ id: 'global' } as StreamRow] };
  const sent = (label: string, atMs: number, from = 'node-1', to = 'node-2'): SpaceTimeMessage => ({
    ...APPEND,
    label,
    from,
    to,
    family: 'sink',
    sentAt: 1_000 * atMs,
    dueAt: 1_000 * (atMs + 1),
  });
  const barrier = [
    sent('stream.inject', 2_700, 'meta', 'node-1'),
    sent('stream.barrier', 2_705),
    sent('stream.collected', 2_729, 'node-2', 'meta'),
  ];
  expect(await drawn({ frame }, [...barrier, RECENT])).toEqual([2_697, 2_733]);
  expect(await drawn({ frame }, [...barrier, sent('stream.rows', 2_999)])).toEqual(SHORTEST);
});

test('the chart’s range or a chosen span is drawn as it is, and never before the run begins', async () => {
  expect(await drawn({ range: { from: 1_000, to: 5_000 } })).toEqual([1, 5]);
  expect(await drawn({ diagram: { ...INITIAL_UI_STATE.diagram, spanUs: 20_000 } })).toEqual([2_982, 3_002]);
  expect(await drawn({ playing: true, cursor: 1_000 })).toEqual([0, 60]);
});
