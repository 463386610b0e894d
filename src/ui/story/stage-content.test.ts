import { expect, test } from 'vitest';
import type { Frame } from '../../model/frame.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { testFrame } from '../base/testing.ts';
import { fromPartial } from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { StoryViewContents } from '../state/story-view-contents.ts';
import { INITIAL_UI_STATE } from '../state/store.ts';
import type { UiState } from '../state/store.ts';
import { stageContentOptionsOf } from './stage-content.ts';

const SCENARIO = fromPartial<ScenarioDoc>({ cluster: { captures: [{}, {}] }, workload: [] });
const FRAME = testFrame();

function partsOf(
  composed: DeepPartial<StoryViewContents> = {},
  state: DeepPartial<UiState> = {},
  frame: Frame | null = FRAME,
) {
  const plain = { shown: 'plain', hidden: new Set([]), design: null, txnStrip: null, own: null } as const;
  return stageContentOptionsOf(
    SCENARIO,
    frame,
    fromPartial<UiState>({ ...(INITIAL_UI_STATE as object), ...state }),
    fromPartial({ ...plain, staging: {}, hasChangefeed: false, hasSwitch: true, ...composed }),
  );
}

test('the plain stage has PD, a switch and the chart of latency, and nothing else', () => {
  const content = partsOf();
  const present = Object.entries(content).flatMap(([name, value]) => (value === true ? name : []));
  expect(present).toEqual(['hasPd', 'isPdOptional']);
  expect(content).toMatchObject({ chart: 'latency', txnStripH: 0, only: null, switchLabels: ['Cluster'] });
});

test('a picture and the sorter take the subject’s row, and a board has its switch elsewhere', () => {
  expect(partsOf({ shown: 'sorter' }).hasSubject).toBe(true);
  expect(partsOf({ shown: 'reads' })).toMatchObject({ hasSubject: false, showsReads: true });
  expect(partsOf({ shown: 'board', own: 'board' })).toMatchObject({ hasBoard: true, switchLabels: [] });
});

test('a design has its own chart, and a table unless the chart is hidden', () => {
  expect(partsOf({ design: 'undo' })).toMatchObject({ chart: 'rpo', hasTable: true });
  expect(partsOf({ design: 'undo', hidden: new Set(['chart']) })).toMatchObject({
    only: 'present',
    hasTable: false,
  });
});

test('a range has a table wherever the chart of latency over time is shown', () => {
  const range = { from: 0, to: 1 };
  const states: DeepPartial<UiState>[] = [{}, { embed: 'latency' }, { embed: 'tide' }, { tradeOff: {} }];
  expect(states.map((state) => partsOf({}, { range, ...state }).hasRange)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test('an embed shrinks, and has PD only if the story is about it or an upstream member is stopped', () => {
  const embed = { embed: 'story' } as const;
  const stopped = (id: string) => ({
    ...FRAME,
    processes: FRAME.processes.map((each) => (each.id === id ? { ...each, health: 'down' as const } : each)),
  });
  expect(partsOf({}, embed)).toMatchObject({ hasPd: false, shrinks: true });
  expect(partsOf({ staging: { showsPd: true } }, embed)).toMatchObject({ hasPd: true, isPdOptional: false });
  const frames = [
    stopped('pd-1'),
    stopped('store-1'),
    fromPartial<Frame>({ ...stopped('pd-1'), recovery: {} }),
  ];
  expect(frames.map((frame) => partsOf({}, embed, frame).hasPd)).toEqual([true, false, false]);
});

test('each capture has a lane, unless the sorter stands for the only one or the cluster is lost', () => {
  expect([partsOf().captures, partsOf({}, {}, null).captures]).toEqual([1, 2]);
  expect([FRAME, null].map((frame) => partsOf({ shown: 'sorter' }, {}, frame).captures)).toEqual([0, 2]);
  expect(partsOf({ foldsUpstream: true }).captures).toBe(0);
});
