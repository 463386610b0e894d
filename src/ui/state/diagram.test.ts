import { expect, test } from 'vitest';
import type { SpaceTimeMessage } from '../../model/spacetime.ts';
import { refTo } from '../base/refs.ts';
import { askDiagram } from './diagram.ts';
import { INITIAL } from './store.ts';
import type { UiState } from './store.ts';

/** Sent 40 ms before the playhead. */
const APPEND: SpaceTimeMessage = {
  ...{ seq: 7, cause: 0, from: 'store-1', to: 'store-2', sentAt: 2_960_000, dueAt: 2_961_000 },
  ...{ label: 'MsgApp', family: 'raft', shape: 'append', region: 4, bytes: 0, dropped: false },
};

/** The times, in ms, that are drawn with the playhead at 3 s in a run that has only this message. */
async function drawn(state: Partial<UiState>, message = APPEND, cut = false) {
  const spaceTime = async (from: number, to: number) => {
    const pending = message.dueAt >= from ? [message] : [];
    return { from, to, items: [], pending, notes: [], cut };
  };
  const { from, to } = await askDiagram(
    { spaceTime },
    { ...INITIAL, cursor: 3_000_000, playing: false, ...state },
  );
  return [from / 1_000, to / 1_000];
}

test('a paused diagram holds the playhead, and widens until it has a Raft message of the upstream stores', async () => {
  expect(await drawn({})).toEqual([2_946, 3_006]);
  expect(await drawn({}, { ...APPEND, from: 'r-store-1' })).toEqual([750, 3_250]);
  expect(await drawn({}, { ...APPEND, family: 'pd' })).toEqual([750, 3_250]);
  expect(await drawn({ focus: refTo.region(5), isFocused: true })).toEqual([750, 3_250]);
});

test('it stops widening at the selected message, or where the piece is cut', async () => {
  expect(await drawn({ selection: refTo.message(7) }, { ...APPEND, family: 'pd' })).toEqual([2_946, 3_006]);
  expect(await drawn({}, APPEND, true)).toEqual([2_991, 3_001]);
});

test('the chart’s range or a chosen span is drawn as it is, and never before the run begins', async () => {
  expect(await drawn({ range: { from: 1_000, to: 5_000 } })).toEqual([1, 5]);
  expect(await drawn({ diagram: { ...INITIAL.diagram, spanUs: 20_000 } })).toEqual([2_982, 3_002]);
  expect(await drawn({ playing: true, cursor: 1_000 })).toEqual([0, 60]);
});
