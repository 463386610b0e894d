// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { DisasterDrill, runToCompletion } from '../../src/engine/drill/drill.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { physicalMs } from '../../src/model/ts.ts';
import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../../src/scenario/library/designs.ts';
import { actionButtonVerbsByPlace } from '../../src/ui/actions/action-button-verbs.ts';
import {
  comparisonSideName,
  designComparisonColumns,
  designComparisonRows,
} from '../../src/ui/narration/design-table.ts';
import { formatMetric } from '../../src/ui/narration/format-metric.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { narrate } from '../../src/ui/narration/narrate.ts';
import { isButtonDisabled, type ActionButtonVerbId } from '../../src/ui/narration/verbs.ts';
import { withAndWithoutActionRows } from '../../src/ui/narration/with-and-without-table.ts';
import { shownPictureOf } from '../../src/ui/pictures/shown-picture.ts';
import { targetBarWords } from '../../src/ui/stage/target-bar-words.ts';
import { chooseStoryViewContents } from '../../src/ui/state/story-view-contents.ts';
import { briefDuration, secondsWithTenths } from '../../src/ui/strings/format.ts';
import { drawsOf, partOf } from '../matrix.ts';
import { openTab, type TestTab } from '../page/tab.ts';

/** Presses the designs' buttons as a user would, and holds what the page says against the trace of the same document. */

const buttonsOf = (tab: TestTab) => actionButtonVerbsByPlace(tab.state, undefined).shown;
const sentenceOf = ({ state }: TestTab) => stripMarkup(narrate(state, state.frame, state.cursor).words);
const documentOf = ({ state }: TestTab) => ({
  ...must(state.scenario, 'a scenario'),
  commands: state.commands,
});

async function wait(tab: TestTab, ms: number): Promise<void> {
  await tab.controller.seekBy(ms * US_PER_MS);
  await tab.controller.idle();
}

/** Presses a button, and expects that it acts and that nothing refuses it. */
async function press(tab: TestTab, id: ActionButtonVerbId): Promise<void> {
  const before = tab.state.commands;
  tab.store.setState({ toasts: [] });
  await tab.click(id);
  tab.controller.pause();
  await tab.controller.idle();
  expect(JSON.stringify(tab.state.toasts), id).not.toMatch(/"problem"|not possible|is unavailable:/);
  expect(tab.state.commands, id).not.toBe(before);
}

function traceOf(tab: TestTab, until: number): TraceRecord[] {
  const engine = engineOf({ ...documentOf(tab), untilUs: Math.max(until, documentOf(tab).untilUs) }, false);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => void records.push(record) });
  engine.advance(until);
  expect(engine.refusals).toEqual([]);
  return records;
}

function tableOf({ state }: TestTab): Record<string, Record<string, string>> {
  const compared = must(state.comparison, 'a comparison');
  const sides = designComparisonColumns(compared);
  const rows = designComparisonRows(compared.design, sides);
  const columns = sides.map((side, i): [string, Record<string, string>] => [
    comparisonSideName(side, 'short'),
    Object.fromEntries(rows.map(({ id, name, cells }) => [id ?? name, cells[i] ?? ''])),
  ]);
  expect(new Set(columns.map(([name]) => name)).size).toBe(columns.length);
  return Object.fromEntries(columns);
}

/** Once a recovery has begun, every view gives the loss that the trace has at its end. */
function expectOneLoss(tab: TestTab): void {
  const frame = must(tab.state.frame, 'a frame');
  const records = traceOf(tab, frame.at + 3 * US_PER_S);
  const events = records.map(({ event }) => event);
  expect(
    events.filter(({ kind }) => kind === 'recovery.refused' || kind === 'recovery.failed').length === 0 ||
      !tab.state.episode?.isMine,
  ).toBe(true);
  const began = records.findLast(({ at, event }) => event.kind === 'recovery.began' && at <= frame.at)?.event;
  const disasterAt = tab.state.commands.find((each) => each.do === 'disaster')?.at;
  if (began?.kind !== 'recovery.began' || began.way === 'switchover' || disasterAt === undefined) return;
  const { way, claimedTs } = began;
  const lostUs = disasterAt - physicalMs(claimedTs) * US_PER_MS;
  const lost = records.filter(
    ({ event }) =>
      event.kind === 'txn.committed' &&
      event.client === 'client-1' &&
      event.keys.length > 0 &&
      event.commitTs > claimedTs,
  ).length;
  expect(targetBarWords({ frame, scenario: documentOf(tab), changefeed: null }, undefined).join('')).toBe(
    lost === 0
      ? 'nothing lost'
      : `${briefDuration(lostUs)} lost: ${lost} transaction${lost === 1 ? '' : 's'}`,
  );
  const table = tableOf(tab);
  const nameOf = { undo: 'undo', flashback: 'flashback', redo: 'redo log' } as const;
  expect(table[nameOf[way]]?.['atRiskMs']).toBe(formatMetric('atRiskMs', lostUs / US_PER_MS));
  if (tab.state.episode?.isMine === true && frame.recovery?.rtoMs !== null)
    expect(sentenceOf(tab)).toContain(
      lost === 0 ? 'No transactions were lost.' : `The last ${briefDuration(lostUs)}`,
    );
  const drill = DisasterDrill.of(documentOf(tab), []);
  const forecast = runToCompletion(must(drill.ok ? drill.value : null, 'a drill').survey()).findLast(
    ({ at }) => at <= disasterAt,
  );
  expect([forecast?.at, forecast?.losses[way]?.rpoMs]).toEqual([
    disasterAt,
    expect.closeTo(lostUs / US_PER_MS, 3),
  ]);
  // A column that has the name of a method in the Recovery tool has its figure too.
  for (const other of ['undo', 'flashback', 'redo'] as const) {
    const [cell, loss] = [table[nameOf[other]]?.['atRiskMs'], forecast?.losses[other] ?? null];
    if (cell !== undefined && loss !== null)
      expect([other, cell]).toEqual([other, formatMetric('atRiskMs', loss.rpoMs)]);
  }
}

/** Asserts that the headline's figure for a design names its end time, and equals the comparison table at that time. */
async function expectOneFigure(tab: TestTab): Promise<void> {
  const closedAt = tab.state.experiment?.closedAt ?? Infinity;
  if (
    closedAt > tab.state.cursor ||
    !/Cross-AZ traffic|Lag did not increase|Lag barely changed/.test(sentenceOf(tab))
  )
    return;
  const { cursor } = tab.state;
  expect(sentenceOf(tab)).toContain(`up to the ${secondsWithTenths(closedAt)} mark`);
  await tab.controller.seek(closedAt);
  await tab.controller.idle();
  const sentence = sentenceOf(tab);
  if (/Lag (did not increase|barely changed)/.test(sentence)) {
    const [own, without] = must(
      withAndWithoutActionRows(
        must(tab.state.experiment, 'an experiment'),
        tab.state.frame?.changefeeds[0]?.id ?? null,
      ).at(-1),
      'a row',
    ).cells;
    expect(sentence).toContain(
      Number.parseFloat(own) > Number.parseFloat(without)
        ? `barely changed: it peaked at ${own}`
        : `did not increase: it peaked at ${own}`,
    );
  } else if (sentence.includes('Cross-AZ traffic')) {
    expect(sentence).toContain(`${Object.values(tableOf(tab))[0]?.['crossZoneBytes']} per write`);
  }
  await tab.controller.seek(cursor);
}

function pictureOf({ state }: TestTab) {
  const frame = must(state.frame, 'a frame');
  const { subject, changefeed } = chooseStoryViewContents(must(state.scenario, 'a scenario'), frame, state);
  return shownPictureOf(state, subject, frame, changefeed);
}

/** Asserts that the diagram shows the Region that the buttons act on, and each server in its latest role in the trace. */
function expectRolesOfTrace(tab: TestTab): void {
  const picture = pictureOf(tab);
  const events = traceOf(tab, must(tab.state.frame, 'a frame').at).map(({ event }) => event);
  const isDown = (process: string) =>
    events.findLast(
      (event) =>
        (event.kind === 'process.crashed' || event.kind === 'process.started') && event.process === process,
    )?.kind === 'process.crashed';
  if (picture.is === 'relay') {
    for (const { action } of buttonsOf(tab))
      if (action !== null && 'region' in action) expect(action.region).toBe(picture.region);
    const changes = events.flatMap((event) =>
      event.kind === 'raft.role-changed' && event.region === picture.region ? event : [],
    );
    const stores = picture.zones.flatMap((zone) => zone.stores);
    const leads = (id: number) =>
      !isDown(`store-${id}`) && changes.findLast(({ store }) => store === id)?.role === 'leader';
    expect(stores.map(({ id, role, health }) => [id, role === 'leader', health === 'down'])).toEqual(
      stores.map(({ id }) => [id, leads(id), isDown(`store-${id}`)]),
    );
    expect(picture.copies.filter(({ from, isPaid }) => isPaid && !leads(from))).toEqual([]);
  } else if (picture.is === 'spans') {
    const { captures, columns } = picture;
    const owner = events.findLast((event) => event.kind === 'owner.elected');
    expect(captures.map(({ process, health, isOwner }) => [process, health === 'down', isOwner])).toEqual(
      captures.map(({ process }) => [
        process,
        isDown(process),
        !isDown(process) && owner?.process === process,
      ]),
    );
    for (const { holdings } of columns)
      expect(captures.filter(({ process }, i) => holdings[i] === 'writes' && isDown(process))).toEqual([]);
  } else if (picture.is === 'histories') {
    const began = events.findLast((event) => event.kind === 'recovery.began');
    expect([picture.isLost, picture.way === 'flashback', picture.way === null]).toEqual([
      isDown('store-1'),
      began?.way === 'flashback',
      began === undefined,
    ]);
  } else expect.unreachable(`no roles are known for the picture ${picture.is}`);
}

/**
 * All ordered pairs of the four action buttons. Without TEST_ALL only the first is pressed: Split, then Move leader, in follower
 * replication.
 */
const BUTTON_PAIRS = [3, 0, 1, 2].flatMap((first) => [0, 1, 2, 3].map((second) => [first, second] as const));

// The other two designs are not listed, since their diagrams show the frame's rows directly.
describe.each(['fr-vs-leader', 'capture-joins', 'dr-undo'])('the picture of %s', (story) => {
  const pairs = story === 'dr-undo' ? BUTTON_PAIRS.filter(([first]) => first === 0) : BUTTON_PAIRS;
  test.each(partOf(pairs, BUTTON_PAIRS.length))(
    'has the roles of the trace after the buttons %i and %i',
    async (...places) => {
      const tab = await openTab(`#/${story}?t=2s`);
      tab.controller.pause();
      for (const place of places) {
        const verb = must(buttonsOf(tab)[place], 'a button');
        if (!isButtonDisabled(verb)) await press(tab, verb.id);
        await wait(tab, 400);
      }
      expectRolesOfTrace(tab);
    },
    60_000,
  );
});

const CLICKS = fc.array(
  fc.record({
    afterMs: fc.oneof(fc.constantFrom(0, 1, 30), fc.integer({ min: 100, max: 2_500 })),
    which: fc.nat(),
  }),
  { minLength: 3, maxLength: 5 },
);

const STORIES = [
  ...PUBLISHED_DESIGN_IDS.map((design) => PUBLISHED_DESIGNS[design].stories[0]),
  'dr-redo',
  'dr-gc-too-short',
] as const;

describe.each(partOf(STORIES, 2))('in %s', (story) => {
  const isOfDisaster = story.startsWith('dr-');
  const seeds = Array.from({ length: drawsOf(isOfDisaster ? 6 : 3) }, (_, i) => i + 1);

  test.each(seeds)(
    'every enabled button works, and the page agrees with the trace: seed %i',
    async (seed) => {
      const tab = await openTab(`#/${story}?t=0.6s`);
      tab.controller.pause();
      for (const { afterMs, which } of must(
        (await fc.sample(fc.noBias(CLICKS), { seed, numRuns: 1 }))[0],
        'clicks',
      )) {
        await wait(tab, afterMs);
        if (isOfDisaster) expectOneLoss(tab);
        else await expectOneFigure(tab);
        const enabled = buttonsOf(tab).filter((verb) => !isButtonDisabled(verb));
        if (isOfDisaster) expect(enabled).not.toEqual([]);
        const verb = enabled[which % enabled.length];
        if (verb !== undefined) await press(tab, verb.id);
      }
      await wait(tab, isOfDisaster ? 150 : 3_000);
      if (isOfDisaster) expectOneLoss(tab);
      else await expectOneFigure(tab);
      expect(tab.state.frame?.outcome.safety.violated).toEqual([]);
    },
    120_000,
  );
});

describe('the undo design', () => {
  test('recovers from a first click that comes before any syncpoint', async () => {
    const tab = await openTab('#/dr-undo?t=1.2s');
    expect(buttonsOf(tab)[0]).toMatchObject({ target: 'after a syncpoint' });
    await press(tab, 'disaster');
    await press(tab, 'roll-back');
    await wait(tab, 2_000);
    expect(sentenceOf(tab)).toMatch(/^Recovered by undo/);
    await press(tab, 'flashback');
    await wait(tab, 2_000);
    expect(sentenceOf(tab)).toMatch(/^Recovered by flashback/);
  });

  test('names the wait for the command, and the wait for a lock', async () => {
    const tab = await openTab('#/dr-undo?t=4.9s');
    await press(tab, 'disaster');
    await wait(tab, 500);
    await press(tab, 'roll-back');
    await wait(tab, 1_000);
    expect(pictureOf(tab)).toMatchObject({ awaitsLock: true });
    await wait(tab, 4_000);
    expect(pictureOf(tab)).not.toHaveProperty('awaitsLock');
    expect(sentenceOf(tab)).toMatch(
      /^Recovered by undo after [\d.]+ s, 500 ms of it waiting for the command\./,
    );
  });

  test('says why nothing can be recovered after a disaster that was forced too early, and leads on', async () => {
    const tab = await openTab('#/dr-undo?t=1.2s');
    await tab.controller.act({ do: 'disaster' }, { keeps: 'nothing', continues: 'always' });
    await wait(tab, 500);
    expect(buttonsOf(tab).map((verb) => [isButtonDisabled(verb), verb.action === null && verb.why])).toEqual([
      [false, 'after a syncpoint'],
      [true, 'no syncpoint yet'],
      [true, 'no redo log'],
      [true, 'no syncpoint yet'],
    ]);
    const early = tab.state.commands;
    await press(tab, 'disaster');
    await tab.controller.undo();
    expect(tab.state.commands).toEqual(early);
    await tab.controller.redo();
    await wait(tab, 300);
    await press(tab, 'roll-back');
    await wait(tab, 2_000);
    expect(sentenceOf(tab)).toMatch(/^Recovered by undo/);
  });

  test('keeps the other column as it was when a failed recovery is tried again', async () => {
    const tab = await openTab('#/dr-undo?t=1.2s');
    const act = async (action: Parameters<typeof tab.controller.act>[0]) => {
      await tab.controller.act(action, { keeps: 'nothing', continues: 'always' });
      await wait(tab, 1_500);
    };
    await act({ do: 'disaster' });
    await act({ do: 'recover', way: 'undo' });
    const column = tableOf(tab)['redo log'];
    expect(column?.['rtoMs']).toMatch(/\d/);
    await act({ do: 'recover', way: 'flashback' });
    expect(tableOf(tab)['redo log']).toEqual(column);
  });
});

test.each([
  [
    'capture-joins',
    ['add-capture', 'move-span', 'move-span'],
    1_500,
    /Lag (did not increase|barely changed)/,
  ],
  ['fr-vs-leader', ['kill-agent', 'kill-agent', 'cut-agent'], 600, /^You partitioned .*Cross-AZ traffic/],
] as const)(
  'in %s, the sentence about the last of several clicks agrees with the table',
  async (story, ids, ms, words) => {
    const tab = await openTab(`#/${story}?t=2s`);
    for (const id of ids) {
      await press(tab, id);
      await wait(tab, ms);
    }
    await wait(tab, 5_000);
    expect(sentenceOf(tab)).toMatch(words);
    await expectOneFigure(tab);
  },
  60_000,
);

test('Add capture does not choose a zone that has no power', async () => {
  const tab = await openTab('#/capture-joins?t=1s');
  const offered = () => JSON.stringify(buttonsOf(tab).find(({ id }) => id === 'add-capture'));
  const az = must(/"az":"([^"]+)"/.exec(offered())?.[1], 'a zone');
  await tab.controller.act({ do: 'killAz', az });
  await wait(tab, 100);
  expect(offered()).toContain('addCapture');
  expect(offered()).not.toContain(`"${az}"`);
});
