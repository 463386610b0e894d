// @module-tag long

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { encodeRawKey } from '../../src/model/key.ts';
import { planVary } from '../../src/scenario/trade-off/plan.ts';
import { drawingAreaOf } from '../../src/ui/base/drawing-area.ts';
import { rect } from '../../src/ui/base/geometry.ts';
import type { Size } from '../../src/ui/base/geometry.ts';
import { upstreamRegions } from '../../src/ui/base/lookup.ts';
import { layoutHistory } from '../../src/ui/breaking/fork/history/layout.ts';
import { makeTestBar, makeTestMark, makeTestRaceHistory } from '../../src/ui/breaking/testing.ts';
import { placeCommandFlags } from '../../src/ui/builder/command-flags.ts';
import { recordingCanvas, TEST_PALETTE } from '../../src/ui/chart/testing.ts';
import thumbnails from '../../src/ui/course/gallery/thumbnails.json?raw';
import { readRecordings } from '../../src/ui/course/gallery/thumbnails.ts';
import { ENGLISH_TRACK_WORDS } from '../../src/tracks/testing.ts';
import { layoutTracks } from '../../src/tracks/layout.ts';
import { layoutFlow } from '../../src/ui/messages/flow/layout.ts';
import {
  makeArrowColumn,
  makeRoleColumn,
  makeStepColumn,
  testDiagram,
} from '../../src/ui/messages/flow/testing.ts';
import { layoutSpaceTime } from '../../src/ui/messages/layout-spacetime.ts';
import { narrate } from '../../src/ui/narration/narrate.ts';
import { layoutSorter } from '../../src/ui/pictures/layout-sorter.ts';
import { drawPicture } from '../../src/ui/pictures/draw-picture.tsx';
import { layoutReadClients } from '../../src/ui/reads/layout-readers.ts';
import * as reads from '../../src/ui/reads/part.ts';
import { readClientsAt } from '../../src/ui/reads/readers.ts';
import { keyAxisOf } from '../../src/ui/stage/key-axis.ts';
import { layoutArrows } from '../../src/ui/stage/layout-arrows.ts';
import { layoutLabels } from '../../src/ui/stage/layout-labels.ts';
import { layoutOverlays } from '../../src/ui/stage/layout-overlays.ts';
import { layoutStage } from '../../src/ui/stage/layout.ts';
import { PageContext } from '../../src/ui/state/context.ts';
import type { Page } from '../../src/ui/state/page.ts';
import { createUiStore } from '../../src/ui/state/store.ts';
import { chooseStoryViewContents } from '../../src/ui/state/story-view-contents.ts';
import { StagePainter } from '../../src/ui/story/painter.ts';
import { stageContentOptionsOf } from '../../src/ui/story/stage-content.ts';
import { RECORDED_RESULTS } from '../../src/ui/subjects/recorded.ts';
import { layoutCurves } from '../../src/ui/trade-off/layout-curves.ts';
import { layoutLocks } from '../../src/ui/transactions/layout-locks.ts';
import { layoutTxnPills } from '../../src/ui/transactions/layout-pills.ts';
import { layoutLockWaitArrows } from '../../src/ui/transactions/layout-waits.ts';
import * as txns from '../../src/ui/transactions/part.ts';
import { layoutStripFlags, stripAxis } from '../../src/ui/transport/layout-strip.ts';
import { engineOf } from '../figures/moment.ts';

/**
 * Every layout ends, and does not throw, for any size. While a window is resized, a pane is laid out for one frame with its old size and the
 * new window's margins, which can leave it less than nothing.
 */

const S = 1_000_000;
const LENGTH = fc.oneof(
  fc.constantFrom(0, 1, -1, 0.5),
  fc.integer({ min: -400, max: 400 }),
  fc.integer({ min: 0, max: 40_000 }).map((tenths) => tenths / 10),
);
/** A layout takes milliseconds. This limit only turns an endless loop into a failure with its size. */
const ENDLESS_MS = 30_000;

async function expectToEndForAnySize(
  layOut: (size: Size, isPhone: boolean) => unknown,
  numRuns = 100,
): Promise<void> {
  const property = fc.property(fc.record({ w: LENGTH, h: LENGTH }), fc.boolean(), (size, isPhone) => {
    const layout: unknown = runInNewContext(
      'go()',
      { go: () => layOut(size, isPhone) },
      { timeout: ENDLESS_MS },
    );
    expect(layout).toBeDefined();
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
}

function runOf(story: string, atS: number, ...commands: string[]) {
  const scenario = changedScenario(storyOf(story), commands);
  const engine = engineOf(scenario);
  engine.advance(atS * S, Infinity, true);
  return { scenario, engine, frame: engine.frame() };
}

/** Lays out and paints a run's cluster diagram and chart, as `story/stage.tsx` does. */
function stageOf({ scenario, engine, frame }: ReturnType<typeof runOf>) {
  const [journal, series] = [engine.journal(0, frame.at), engine.series(0, frame.at, 100)];
  const known = { scenario, frame, commands: scenario.commands, cursor: frame.at, journal, series };
  const state = createUiStore({ ...known, delivered: engine.delivered(0, 1) }).getState();
  const narrative = narrate(state, frame, frame.at);
  const regions = upstreamRegions(frame.regions);
  const cluster = { zones: frame.azs, stores: frame.stores.filter((store) => store.cluster === 'upstream') };
  const history = { firstKeys: scenario.cluster.splitKeys.map(encodeRawKey).sort(), splitKeys: [] };
  return (size: Size, isPhone: boolean) => {
    const contents = chooseStoryViewContents(scenario, frame, state, isPhone);
    const content = stageContentOptionsOf(scenario, frame, state, contents);
    const layout = layoutStage(cluster, size, isPhone, isPhone ? 0.8 : 1, content);
    const axis = keyAxisOf(
      regions,
      history,
      layout.header,
      1,
      isPhone ? null : { region: 1, isPinned: true },
    );
    const drawn = txns.txnRenderStateOf(state, frame, layout, axis);
    const scene = {
      ...contents,
      layout,
      axis,
      narrative,
      chosen: regions[0],
      isMarked: true,
      hasDetail: true,
    };
    const [painter, { ctx, calls }] = [new StagePainter(), recordingCanvas()];
    painter.paint(ctx, state, TEST_PALETTE, { ...scene, txns: drawn }, 0, {
      reads: frame.reads && reads,
      txns: frame.transactions && txns,
    });
    // A real canvas throws on a negative radius.
    const radii = calls.flatMap(({ name, args }) => ({ arc: [args[2]], roundRect: [args[4]] })[name] ?? []);
    expect(radii.flat().filter((radius) => Number(radius) < 0)).toEqual([]);
    expect(axis.columns.flatMap((column) => column.regions)).toHaveLength(regions.length);
    const locks = layoutLocks(drawn.drawn, frame, layout, axis);
    const pills = layoutTxnPills(drawn.drawn, locks, layout, axis, frame.at);
    return [
      layout.bands.map((band) => layoutLabels(layout, band)),
      layoutArrows(painter.messages, layout),
      layoutOverlays({ ...scene, txns: drawn, state, frame, scenario, lit: new Set(), previewed: undefined }),
      layoutLockWaitArrows(pills, drawn.drawn, locks, { layout, axis }),
      layoutReadClients(readClientsAt(frame, journal, frame.at), { layout, axis }),
      frame.changefeeds.map(({ id }) => layoutSorter(engine.sorter(id, ''), size, axis, layout.header, true)),
    ];
  };
}

test.each([
  ['a-store-dies', 4.6, []],
  ['txn-deadlock', 2.2, []],
  ['reads-three-ways', 2.5, ['1s fault id=cut fault=partition-az az=az-3']],
  ['large', 0.1, []],
  ['dr-undo', 1.5, []],
  ['ckpt-global-vs-partial', 1, []],
  ['fr-vs-leader', 0.7, []],
])('the stage and the chart of %s', async (story, atS, commands) => {
  await expectToEndForAnySize(stageOf(runOf(story, atS, ...commands)), 50);
});

test('the picture of any story', async () => {
  const pictures = Object.values(readRecordings(thumbnails)).map(({ picture }) => picture);
  const page = { store: createUiStore() } as Page;
  for (const is of new Set(pictures.map((picture) => picture.is))) {
    const ofKind = pictures.filter((picture) => picture.is === is);
    let turn = 0;
    await expectToEndForAnySize((size, isThumbnail) => {
      const picture = must(ofKind[turn++ % ofKind.length], 'a picture');
      const drawn = drawPicture(picture, drawingAreaOf(size, !isThumbnail));
      const markup = renderToStaticMarkup(createElement(PageContext.Provider, { value: page }, drawn));
      expect(markup).not.toMatch(/NaN|Infinity/);
      return markup;
    }, 30);
  }
});

test('all messages, and the Timeline', async () => {
  const { engine, frame } = runOf('a-store-dies', 0.5);
  const diagram = engine.spaceTime(0.45 * S, frame.at);
  const forms = (['tracks', 'map'] as const).map((form) =>
    engine.tracks({ from: 0, to: frame.at, columns: 50, form }),
  );
  const filter = { region: null, process: null, hidden: [], familiesOff: [], showsPd: true };
  const input = { diagram, filter, processes: frame.processes, replicas: [], cursor: frame.at };
  await expectToEndForAnySize(({ w, h }) => [
    layoutSpaceTime({ ...input, width: w, height: h }),
    forms.map((tracks) =>
      layoutTracks(tracks, { width: w, height: h, overflow: 'omit', words: ENGLISH_TRACK_WORDS }),
    ),
  ]);
});

test('a flow, and a race', async () => {
  const flow = testDiagram(
    makeStepColumn(0, null, 'it begins'),
    makeArrowColumn(100, 0, 1, 'vote?'),
    makeArrowColumn(90_000, 1, 0, 'yes'),
    makeRoleColumn(90_100, 0, 'leader'),
  );
  const race = makeTestRaceHistory({
    bars: [
      makeTestBar('store-1', 100, 250, { label: 'leader' }),
      makeTestBar('store-1', 200, null, { label: 'lease' }),
    ],
    marks: [0, 1, 2].map((card) => makeTestMark(card, { label: 'a step with a long label' })),
  });
  await expectToEndForAnySize((size) => [
    layoutFlow(flow, size, () => ''),
    layoutHistory(race, size.w, size.h),
  ]);
});

test('the flags of the run strip and of the builder', async () => {
  const flags = [0, 1, 1.01, 9].map(
    (s, command) => ({ at: s * S, words: 'kill store 1', kind: 'command', command, pending: false }) as const,
  );
  await expectToEndForAnySize(({ w, h }) => [
    layoutStripFlags(stripAxis(w, 10 * S), flags, (words) => 6 * words.length),
    placeCommandFlags(
      flags.map(({ at, words }) => ({ x: (w * at) / (10 * S), name: words })),
      w,
      h,
    ),
  ]);
});

test('the curves of a trade-off', async () => {
  const plan = orThrow(planVary(storyOf('dr-undo'), [], { over: [] }));
  const curves = {
    plan,
    answers: RECORDED_RESULTS.dials['dr-undo'].answers,
    chosen: must(plan.points[0], 'a point'),
  };
  await expectToEndForAnySize(({ w, h }) =>
    layoutCurves(curves, 'medianLagMs', rect(0, 0, w, h), 20, TEST_PALETTE),
  );
});

/** The layouts that the tests above reach through another function, and those that take no size. */
const NOT_CALLED_HERE = {
  layoutStage: 'layoutChart',
  StagePainter: 'layOutChart placeChartTexts placeDisruptionLabels',
  layoutOverlays: 'layoutStatusNotes',
  drawPicture:
    'layoutCommitHistories layoutDdlBarriers layoutMaxTsTag layoutReplicationRoutes layoutSink layoutSpans',
  layoutFlow: 'placeColumns',
  layoutHistory: 'layoutHorizontalExtents layoutLaneConnectors layoutLaneRows',
  layoutCurves: 'placePointLabels',
  withoutSize: 'layoutStreams layoutTitle',
};

test('no layout of the page is left out', () => {
  const sources = Object.values(
    import.meta.glob<string>('../../src/ui/**/*.{ts,tsx}', { query: '?raw', import: 'default', eager: true }),
  );
  const own = readFileSync(new URL('any-size.test.ts', import.meta.url), 'utf8');
  const layouts = sources.flatMap(
    (text) => text.match(/(?<=export function )(layout|layOut|place)[A-Z]\w*/g) ?? [],
  );
  const indirect = Object.values(NOT_CALLED_HERE).flatMap((names) => names.split(' '));
  expect(layouts.filter((name) => !own.includes(`${name}(`)).sort()).toEqual(indirect.sort());
});
