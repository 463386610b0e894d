// @module-tag long

import { env } from 'node:process';
import { expect, test } from 'vitest';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { writesRows } from '../../src/scenario/workloads/traits.ts';
import { withAndWithoutActionRows } from '../../src/ui/narration/with-and-without-table.ts';
import { designComparisonColumns, designComparisonRows } from '../../src/ui/narration/design-table.ts';
import { commandEpisodeAt, groupCommandsIntoEpisodes } from '../../src/ui/narration/episode.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { baselineScenarioOf, publishedDesignOf } from '../../src/scenario/library/design-of.ts';
import { drawMoment, engineOf, measured } from './moment.ts';
import { wrongPictures } from './pictures.ts';
import { recordsOf, recountWrites } from './recount.ts';
import { wrongCells, type Cell } from './rows.ts';
import { brokenPromises, wrongSteps } from './steps.ts';

/** `MOMENTS=500 npx vitest run tests/figures/moments.test.ts` draws more. */
const DRAWN = Array.from({ length: Number(env['MOMENTS'] ?? 28) }, (_, i) => i + 1);
/** A reverse changefeed, a recovery into a dead store, verbs that were refused, and the steps of a cancelled transfer. */
const ONCE_FAILED = new Map([
  [24, 'both-directions'],
  [26, 'dr-undo'],
  [31, 'merge-meets-transfer'],
  [65, 'ckpt-global-vs-partial'],
  [201, 'fr-vs-leader'],
  [228, 'hlc-transfer'],
]);
const SEEDS = [...new Set([...DRAWN, ...ONCE_FAILED.keys()])];
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

type Moment = Awaited<ReturnType<typeof drawMoment>>;
type Narration = ReturnType<typeof narrateRun>;

function wrongTables(
  moment: Moment,
  description: Narration,
  frame: Frame,
  records: readonly TraceRecord[],
): string[] {
  const { engine, story } = moment;
  const { doc, at } = engine;
  const wrong: string[] = [];
  const episode = commandEpisodeAt(groupCommandsIntoEpisodes(story, doc, doc.commands), at);
  const from = episode?.from ?? 0;
  const summary = engine.summary(from, at);
  const own = { doc, records, from, to: at, waitsUs: engine.journal(at, at).waitsUs };
  if (episode !== null && description.experiment !== null && description.compares) {
    const rows = withAndWithoutActionRows(description.experiment, doc.cluster.changefeeds[0]?.id ?? null);
    const column = (i: number) => rows.map(({ name, cells }): Cell => [name, cells[i]]);
    const commands = doc.commands.filter((_, i) => !episode.spec.commands.includes(i));
    wrong.push(
      ...wrongCells(column(0), own),
      ...wrongCells(column(1), { ...own, records: recordsOf({ ...doc, commands }, at) }),
    );
    const { pair, latest } = description.experiment;
    for (const id of [
      'waitedWrites',
      'failedWrites',
      'retriedWrites',
      'slowestWriteMs',
      'worstLagMs',
    ] as const) {
      if ((latest.with[id] ?? 0) < (pair.with[id] ?? 0)) wrong.push(`${id} has fallen`);
      if (latest.with[id] !== summary.figures[id])
        wrong.push(`${id} is ${latest.with[id]} and ${summary.figures[id]}`);
    }
  }
  const design = publishedDesignOf(doc);
  if (design !== null) {
    const other = baselineScenarioOf(design, doc);
    const baseline = other && measured(other, from, at);
    const sides = designComparisonColumns({ design, own: { scenario: doc, frame, summary }, baseline });
    const rows = designComparisonRows(design, sides);
    for (const [i, side] of sides.entries()) {
      const run =
        side.isBaseline && baseline
          ? { ...own, doc: side.scenario, records: baseline.records, to: side.summary.to }
          : own;
      const cells = rows.map((row): Cell => [row.name, row.cells[i]]);
      wrong.push(
        ...wrongCells(cells, { ...run, stream: side.stream?.id }).map((each) => `${side.id}: ${each}`),
      );
    }
  }
  const views = summary.streams.flatMap((stream) => stream.views.map(({ worstUs }) => worstUs / US_PER_MS));
  for (const { id, kind, lagMs, starting } of frame.outcome.delivery) {
    const worstMs = kind === 'view' ? Math.max(...views) : (summary.figures.worstLagMs ?? 0);
    if (lagMs !== null && lagMs > worstMs + 1 && !(starting && kind === 'view'))
      wrong.push(`${id} lags by ${lagMs}, more than its worst`);
  }
  return wrong;
}

function wrongWords(
  { engine }: Moment,
  { plain, stepsFrom }: Narration,
  frame: Frame,
  records: readonly TraceRecord[],
) {
  const { at, doc } = engine;
  const { waitsUs } = engine.journal(at, at);
  const { failed } = recountWrites(records, stepsFrom, at, waitsUs);
  const [, of, region] = /of (\w+) votes? to become leader of Region (\d+)/.exec(plain) ?? [];
  const voters = frame.peers.filter((peer) => peer.region === Number(region) && !peer.learner).length;
  const recent = recountWrites(records, at - 100 * US_PER_MS, at, waitsUs);
  const { gaps } = frame.outcome.service;
  const firstAt = doc.commands[0]?.at ?? Infinity;
  // A write's gap begins with the write, and a transaction may have been backing off behind a lock by then.
  const underWayUs = doc.workload.some(writesRows) ? 4 * waitsUs : waitsUs;
  return [
    failed > 0 && /writes were unaffected/i.test(plain) && 'failed writes are called unnoticed',
    recent.failed > 0 &&
      !/fail/.test(plain) &&
      recent.waited === 0 &&
      'writes are refused, and the sentence does not say so',
    failed > 0 && gaps.length === 0 && 'failed writes left no gap',
    of !== undefined && of !== NUMBERS[voters] && `Region ${region} has ${voters} voters`,
    gaps.some(({ fromMs, zone }) => fromMs * US_PER_MS < firstAt - (zone === null ? 0 : underWayUs)) &&
      'a gap precedes its fault',
    /(?<![\d.])(\d[\d.]*\s\w+)(?: instead of|, compared with| versus) \1\b|\b(\w+) writes? (?:stalled|failed or timed out,) instead of \2\b/i.test(
      plain,
    ) && 'a figure is set against itself',
    plain.includes('store 101') && 'a store is named that is drawn nowhere',
  ].filter((each) => each !== false);
}

/** The steps of the visitor's write that the trace can tell by its key alone. */
function wrongWay(
  { engine }: Moment,
  { steps, followed }: Narration,
  records: readonly TraceRecord[],
): string[] {
  if (followed === null) return [];
  const own = records.filter(({ event }) => 'key' in event && event.key === followed.write.key);
  const answer = own.find(({ event }) => event.kind === 'client.acked');
  const ts = answer !== undefined && 'ts' in answer.event ? answer.event.ts : followed.ts;
  const copy = own.find(({ event }) => event.kind === 'sink.wrote' && event.ts === ts);
  return Object.entries({ acknowledged: answer?.at, replicated: copy?.at }).flatMap(([name, right]) => {
    const shown = steps.find(({ words, at }) => words === name && (at ?? Infinity) <= engine.at)?.at;
    return shown === right ? [] : `${name} at ${shown}, but the trace has ${right}`;
  });
}

/** A disk gets slower by a microsecond. That one run is told twice: with the fault as the script's, and as a click. */
test.each([
  ['1s kill process=store-3', 1.2, 2.5],
  ['1s kill process=store-3', 0.8, 2.3],
  ['1s killAz az=az-3', 1.2, 2.5],
  ['1s kill process=capture-b', 2.5, 3.5],
])('the steps of %s keep their times beside a harmless click at %f s', (click, extraAt, seconds) => {
  const story = storyOf('a-store-dies', { commands: [] });
  const slowed = changedScenario(story, [`${extraAt}s fault id=f fault=slow-disk process=store-1 addUs=1us`]);
  const engine = engineOf(changedScenario(slowed, [click]));
  engine.advance(seconds * US_PER_S);
  // A later fault of the script would take over the sentence, so it is left out.
  const alone = extraAt < 1 ? engine : engineOf(changedScenario(story, [click]));
  alone.advance(engine.at);
  const description = [narrateRun(alone, slowed, 0), narrateRun(engine, story, 0)];
  const [plain = [], clicked = []] = description.map(({ steps, stepsFrom }) => {
    return steps.flatMap(({ words, at }) =>
      at === null || at > engine.at ? [] : `${words} +${at - stepsFrom}`,
    );
  });
  expect(engine.marks().map(({ kind }) => kind)).not.toContain('refused');
  expect(plain.length).toBeGreaterThan(1);
  expect(clicked).toEqual(extraAt < 1 ? plain : []);
});

test('a row or a promised step that the judge does not know is wrong', () => {
  const doc = storyOf('one-write');
  expect(wrongCells([['Best write', '1 ms']], { doc, records: [], from: 0, to: 0, waitsUs: 0 })).toHaveLength(
    1,
  );
  expect(brokenPromises(engineOf(doc), [{ words: 'all is well', at: null }])).toHaveLength(1);
});

test.each(SEEDS)('what the page prints at random moment %i agrees with the trace', async (seed) => {
  const moment = await drawMoment(seed, !ONCE_FAILED.has(seed), ONCE_FAILED.get(seed));
  const { engine, story, refused } = moment;
  const [description, frame] = [narrateRun(engine, story, 0, Infinity), engine.frame()];
  const records = recordsOf(engine.doc, engine.at);
  const where = `${story.id} at ${engine.at} µs: ${description.plain}`;
  expect(
    [
      ...refused.map((action) => `offered, but refused: ${JSON.stringify(action)}`),
      ...wrongTables(moment, description, frame, records),
      ...wrongWords(moment, description, frame, records),
      ...wrongWay(moment, description, records),
      ...(await wrongPictures(engine, records)),
      ...wrongSteps(description.steps, records, engine.at),
      ...brokenPromises(engine, description.steps),
    ],
    where,
  ).toEqual([]);
});
