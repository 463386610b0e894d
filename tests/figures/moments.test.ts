import { env } from 'node:process';
import { expect, test } from 'vitest';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS } from '../../src/model/time.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { writesRows } from '../../src/scenario/workloads/traits.ts';
import { clickRows } from '../../src/ui/narration/click-table.ts';
import { columnsOf, rowsOf } from '../../src/ui/narration/design-table.ts';
import { episodeAt, episodesOf } from '../../src/ui/narration/episode.ts';
import { toldOf } from '../../src/ui/narration/testing.ts';
import { designOf } from '../../src/scenario/library/design-of.ts';
import { drawMoment } from './moment.ts';
import { wrongPictures } from './pictures.ts';
import { read, recordsOf, recountWorstLagUs, recountWrites } from './recount.ts';

/** `MOMENTS=500 npx vitest run tests/figures/moments.test.ts` draws more. */
const DRAWN = Array.from({ length: Number(env['MOMENTS'] ?? 30) }, (_, i) => i + 1);
/** Verbs that were refused, and the steps of a cancelled transfer. */
const ONCE_FAILED = [31, 65, 201, 228];
const SEEDS = [...new Set([...DRAWN, ...ONCE_FAILED])];
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

type Moment = ReturnType<typeof drawMoment>;
type Told = ReturnType<typeof toldOf>;
type Cell = readonly [name: string, printed: string | undefined];

function wrongCells(
  { engine }: Moment,
  cells: readonly Cell[],
  records: readonly TraceRecord[],
  from: SimTime,
) {
  const { at, doc } = engine;
  const writes = recountWrites(records, from, at, engine.journal(at, at).waitsUs);
  const [changefeed] = doc.cluster.changefeeds;
  const hasPlainLag = changefeed?.atUs === 0 && doc.cluster.streaming === undefined;
  const counted: Record<string, number | null> = {
    ...(hasPlainLag && { 'Worst lag': recountWorstLagUs(records, changefeed.id, from, at) }),
    ...(!doc.workload.some(writesRows) && {
      'Slowest write': writes.slowestUs,
      'Write latency, p99': writes.p99Us,
      'Writes that waited': writes.waited,
      'Writes that failed': writes.failed,
      'Writes retried': writes.retried,
    }),
  };
  const wrong = cells.flatMap(([name, printed = '']) => {
    const [cell, right] = [read(printed), counted[name]];
    // PD's clock is off by a millisecond or so, and a quantile by a bin of its sketch.
    const error = { 'Worst lag': 5 * US_PER_MS, 'Write latency, p99': (right ?? 0) / 100 }[name] ?? 0;
    const isRight =
      right === undefined
        ? name !== 'Slowest write' || (cell?.value ?? 0) + (cell?.slack ?? 0) >= writes.slowestCommitUs
        : (cell === null) === (right === null) &&
          Math.abs((cell?.value ?? 0) - (right ?? 0)) <= (cell?.slack ?? 0) + error + 1e-6;
    return isRight ? [] : `${name}: ${printed}, but the trace has ${right}`;
  });
  const hidesFailures = writes.failed > 0 && cells.every(([name]) => name !== 'Writes that failed');
  return hidesFailures ? [...wrong, `${writes.failed} failed writes are not in the table`] : wrong;
}

function wrongTables(moment: Moment, told: Told, frame: Frame, records: readonly TraceRecord[]): string[] {
  const { engine, story } = moment;
  const { doc, at } = engine;
  const wrong: string[] = [];
  const episode = episodeAt(episodesOf(story, doc, doc.commands), at);
  const from = episode?.from ?? 0;
  const summary = engine.summary(from, at);
  if (episode !== null && told.experiment !== null && told.compares) {
    const rows = clickRows(told.experiment, doc.cluster.changefeeds[0]?.id ?? null);
    const column = (i: number) => rows.map(({ name, cells }): Cell => [name, cells[i]]);
    const commands = doc.commands.filter((_, i) => !episode.spec.commands.includes(i));
    wrong.push(
      ...wrongCells(moment, column(0), records, from),
      ...wrongCells(moment, column(1), recordsOf({ ...doc, commands }, at), from),
    );
    const { pair, latest } = told.experiment;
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
  const design = designOf(doc);
  if (design !== null) {
    const rows = rowsOf(
      design,
      columnsOf({ design, own: { scenario: doc, frame, summary }, baseline: null }),
    );
    wrong.push(
      ...wrongCells(
        moment,
        rows.map(({ name, cells }) => [name, cells[0]]),
        records,
        from,
      ),
    );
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
  { plain, stepsFrom }: Told,
  frame: Frame,
  records: readonly TraceRecord[],
) {
  const { at, doc } = engine;
  const { waitsUs } = engine.journal(at, at);
  const { failed } = recountWrites(records, stepsFrom, at, waitsUs);
  const [, of, region] = /votes? of (\w+) to lead Region (\d+)/.exec(plain) ?? [];
  const voters = frame.peers.filter((peer) => peer.region === Number(region) && !peer.learner).length;
  const recent = recountWrites(records, at - 100 * US_PER_MS, at, waitsUs);
  const { gaps } = frame.outcome.service;
  const firstAt = doc.commands[0]?.at ?? Infinity;
  // A write's gap begins with the write, and a transaction may have been backing off behind a lock by then.
  const underWayUs = doc.workload.some(writesRows) ? 4 * waitsUs : waitsUs;
  return [
    failed > 0 && /no write noticed/i.test(plain) && 'failed writes are called unnoticed',
    recent.failed > 0 &&
      !/fail/.test(plain) &&
      recent.waited === 0 &&
      'writes are refused, and the sentence does not say so',
    failed > 0 && gaps.length === 0 && 'failed writes left no gap',
    of !== undefined && of !== NUMBERS[voters] && `Region ${region} has ${voters} voters`,
    gaps.some(({ fromMs, zone }) => fromMs * US_PER_MS < firstAt - (zone === null ? 0 : underWayUs)) &&
      'a gap precedes its fault',
    plain.includes('store 101') && 'a store is named that is drawn nowhere',
  ].filter((each) => each !== false);
}

/** The steps of the visitor's write that the trace can tell by its key alone. */
function wrongWay({ engine }: Moment, { steps, followed }: Told, records: readonly TraceRecord[]): string[] {
  if (followed === null) return [];
  const own = records.filter(({ event }) => 'key' in event && event.key === followed.write.key);
  const answer = own.find(({ event }) => event.kind === 'client.acked');
  const ts = answer !== undefined && 'ts' in answer.event ? answer.event.ts : followed.ts;
  const copy = own.find(({ event }) => event.kind === 'sink.wrote' && event.ts === ts);
  return Object.entries({ answered: answer?.at, copied: copy?.at }).flatMap(([name, right]) => {
    const shown = steps.find(({ words, at }) => words === name && (at ?? Infinity) <= engine.at)?.at;
    return shown === right ? [] : `${name} at ${shown}, but the trace has ${right}`;
  });
}

/** Plays on without a click. */
function brokenPromises({ engine }: Moment, { steps }: Told): string[] {
  if (!steps.some(({ words, at }) => at === null && /the writes go on|it leads|it takes writes/.test(words)))
    return [];
  const { at: from, doc } = engine;
  const electionUs = doc.config.raft.electionTicks * doc.config.raft.tickUs;
  const awaited = steps.some(({ words, at }) => at === null && /writes/.test(words))
    ? /client\.acked|txn\.committed/
    : /raft\.role-changed/;
  const seen: SimTime[] = [];
  engine.onRecord = ({ at, event }) => void (awaited.test(event.kind) && seen.push(at));
  for (let i = 1; i <= 100 && seen.length === 0; i++) engine.advance(from + (i * electionUs) / 5);
  return seen.length > 0 ? [] : [`never came: ${steps.at(-1)?.words}`];
}

test.each(SEEDS)('what the page prints at random moment %i agrees with the trace', async (seed) => {
  const moment = drawMoment(seed, !ONCE_FAILED.includes(seed));
  const { engine, story, refused } = moment;
  const [told, frame] = [toldOf(engine, story, 0, Infinity), engine.frame()];
  const records = recordsOf(engine.doc, engine.at);
  const where = `${story.id} at ${engine.at} µs: ${told.plain}`;
  expect(
    [
      ...refused.map((action) => `offered, but refused: ${JSON.stringify(action)}`),
      ...wrongTables(moment, told, frame, records),
      ...wrongWords(moment, told, frame, records),
      ...wrongWay(moment, told, records),
      ...(await wrongPictures(engine, records)),
      ...brokenPromises(moment, told),
    ],
    where,
  ).toEqual([]);
});
