import type { Frame } from '../../model/frame.ts';
import { isStuck, lengthMs } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { maxTs, physicalMs, TS_ZERO } from '../../model/ts.ts';
import { otherReplication } from '../../scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { firstTrue } from '../base/first-true.ts';
import { bytes, count, ms, unbrokenTs } from '../strings/format.ts';
import { upstreamRegions } from '../base/lookup.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import { accountsAt } from '../subjects/accounts.ts';
import { kindsFor } from '../subjects/kinds.ts';
import { recordsOf } from '../subjects/subject.ts';
import type { Chapter, ChapterId } from '../../scenario/library/chapters.ts';

/** What really happens: the option that is right, and a sentence with the run's figures. It is computed for the story's own script. */
export interface Answer {
  readonly right: string;
  readonly words: string;
}

/** A run from the question to its answer: a frame every `STEP_US`, and all records of some kinds since the beginning. */
interface Trial {
  readonly scenario: ScenarioDoc;
  readonly frames: readonly Frame[];
  readonly first: Frame;
  /** The frame that the reader sees under the answer. */
  readonly shown: Frame;
  readonly last: Frame;
  readonly records: readonly TraceRecord[];
}

interface Wanted {
  readonly kinds?: readonly TraceKind[];
  readonly vary?: (scenario: ScenarioDoc) => ScenarioDoc;
  /** How far to run on after the moment at which the reader is shown the answer. */
  readonly furtherUs?: number;
}

type Try = (wanted?: Wanted) => Promise<Trial>;
type Engine = Pick<SpareEngine, 'load' | 'advance' | 'trace'>;

const STEP_US = 50_000;
const BUDGET_MS = 200;
/** The Region that chapter 2 asks about. */
const ORPHANED_REGION = 6;

export function answerOf(chapter: Chapter, story: ScenarioDoc, engine: Engine): Promise<Answer> {
  return ANSWERS[chapter.id](async ({ kinds = [], vary, furtherUs = 0 } = {}) => {
    const scenario = vary?.(story) ?? story;
    const loaded = await engine.load(scenario, null, kinds);
    if (!loaded.ok) throw new Error(loaded.error);
    const { askedAt, answeredAt } = chapter;
    const frames: Frame[] = [];
    const play = async (from: SimTime, to: SimTime) => {
      for (let at = from; at < to; at += STEP_US) frames.push(await frameAt(engine, at));
      return frameAt(engine, to);
    };
    const shown = await play(askedAt, answeredAt);
    const last = await play(answeredAt, answeredAt + furtherUs);
    const records = await recordsOf((filter) => engine.trace(filter), last.at, kinds, null);
    return { scenario, frames, first: frames[0] ?? last, shown, last, records };
  });
}

async function frameAt(engine: Engine, at: SimTime): Promise<Frame> {
  for (;;) {
    const { frame } = await engine.advance(at, BUDGET_MS);
    if (frame.at >= at || frame.run !== 'running') return frame;
  }
}

/** The puts that were acknowledged after `from`. */
function putsAfter(records: readonly TraceRecord[], from: SimTime) {
  return records.flatMap(({ at, event }) =>
    at > from && event.kind === 'client.acked' && event.op === 'put' ? [{ ...event, at }] : [],
  );
}

const ANSWERS: Readonly<Record<ChapterId, (run: Try) => Promise<Answer>>> = {
  async write(run) {
    const { first, last, records } = await run({ kinds: ['client.acked', 'raft.persisted'] });
    const [put] = putsAfter(records, first.at);
    const isReplaced = last.regions[0]?.leader !== first.regions[0]?.leader;
    if (put === undefined)
      return { right: isReplaced ? 'election' : 'disk', words: say.course.answers.noWrite };
    const disks = records.flatMap(({ at, event }) =>
      event.kind === 'raft.persisted' && at > put.at - put.latencyUs && at <= put.at ? [event.store] : [],
    );
    return {
      right: isReplaced ? 'election' : 'answered',
      words: say.course.answers.write(put.latencyUs, new Set(disks).size),
    };
  },
  async leader(run) {
    const { scenario, first, last } = await run();
    const { service, atMs } = last.outcome;
    const gap = service.gaps.findLast(
      ({ zone, regions, untilMs }) =>
        zone === null && regions.includes(ORPHANED_REGION) && (untilMs ?? atMs) > first.outcome.atMs,
    );
    const us = gap === undefined ? 0 : lengthMs(gap, atMs) * US_PER_MS;
    const { tickUs, heartbeatTicks, electionTicks } = scenario.config.raft;
    const heartbeatUs = heartbeatTicks * tickUs;
    return {
      right: firstTrue(
        { back: gap?.untilMs === null, trip: us < heartbeatUs / 2, heartbeat: us < 2 * heartbeatUs },
        'timeout',
      ),
      words: say.course.answers.leader(us, heartbeatUs, electionTicks * tickUs),
    };
  },
  async split(run) {
    const { first, last } = await run();
    const regions = upstreamRegions(last.regions);
    const led = regions.filter(({ leader }) => leader === first.regions[0]?.leader);
    const loadOf = (rows: typeof regions) => rows.reduce((sum, row) => sum + row.readQps + row.writeQps, 0);
    const percent = Math.round((100 * loadOf(led)) / Math.max(1, loadOf(regions)));
    return {
      right: firstTrue({ all: percent > 75, half: percent > 41 }, 'third'),
      words: say.course.answers.split(led.length, regions.length, percent),
    };
  },
  async clock(run) {
    const [former, later] = putsAfter((await run({ kinds: ['client.acked'] })).records, 0);
    if (former === undefined || later === undefined)
      return { right: 'refused', words: say.course.answers.noWrite };
    const [formerMs, laterMs] = [physicalMs(former.ts), physicalMs(later.ts)];
    const isNearer = laterMs - formerMs < later.at / US_PER_MS - laterMs;
    return {
      right: firstTrue({ own: later.ts < former.ts, above: isNearer }, 'now'),
      words: say.course.answers.clock(unbrokenTs(former.ts), unbrokenTs(later.ts)),
    };
  },
  async resolved(run) {
    const { first, records } = await run({ kinds: ['client.acked', 'sink.wrote'] });
    const end = upstreamRegions(first.regions)[0]?.endWords ?? '';
    // A write from the first moments may still be older than everything that the stalled Region holds.
    const puts = putsAfter(records, first.at + STEP_US).filter(({ key }) => key < end);
    const written = new Set(records.flatMap(({ event }) => (event.kind === 'sink.wrote' ? [event.ts] : [])));
    const copied = puts.filter(({ ts }) => written.has(ts)).length;
    return {
      right: firstTrue({ unanswered: puts.length === 0, held: copied < puts.length / 4 }, 'copied'),
      words: say.course.answers.resolved(puts.length, copied),
    };
  },
  async capture(run) {
    const { first, last, records } = await run({ kinds: ['span.table-state', 'raw.proposed'] });
    const {
      span,
      startWords = '',
      checkpointTs = TS_ZERO,
      resolvedTs = TS_ZERO,
    } = first.captures.at(-1)?.spans[0] ?? {};
    let [start, arrived] = [TS_ZERO, TS_ZERO];
    for (const { at, event } of records) {
      if (start !== TS_ZERO) break;
      // Only the second cluster's writes have a source, and the dying capture has the last span.
      if (event.kind === 'raw.proposed' && event.key >= startWords) arrived = maxTs(arrived, event.sourceTs);
      if (event.kind === 'span.table-state' && at > first.at && event.span === span) start = event.checkpoint;
    }
    const [startUs = 0, arrivedUs = 0, receivedUs = 0] = [start, arrived, resolvedTs].map(
      (ts) => physicalMs(ts) * US_PER_MS,
    );
    return {
      right: firstTrue({ checkpoint: start <= checkpointTs, arrived: start <= arrived }, 'received'),
      words: say.course.answers.capture(last.at - startUs, arrivedUs - startUs, receivedUs - arrivedUs),
    };
  },
  async sink(run) {
    // The reader is shown the wrong sum. Whether it stays wrong is known only later.
    const { frames, shown, last } = await run({ furtherUs: 3 * US_PER_S });
    const { sum, expected = 0 } = last.targets[0]?.balances ?? {};
    const wrong = frames
      .map(({ targets }) => targets[0]?.balances?.sum ?? expected)
      .filter((each) => each !== expected);
    if (wrong.length === 0) return { right: 'atomic', words: say.course.answers.rightSum(count(expected)) };
    return {
      right: sum === expected ? 'passing' : 'forever',
      words: say.course.answers.sink(
        count(shown.targets[0]?.balances?.sum ?? expected),
        count(expected),
        wrong.length * STEP_US,
      ),
    };
  },
  async disaster(run) {
    const { first, last, records } = await run({ kinds: kindsFor({ is: 'accounts' }) });
    const [before, after] = [accountsAt(records, first.at).sum, accountsAt(records, last.at).sum];
    const { lostTxns = 0, tornTxns = 0 } = last.recovery ?? {};
    const right = firstTrue({ wrong: after !== before, older: lostTxns > 0 }, 'same');
    return {
      right,
      words: say.course.answers.disaster(String(after), String(before), lostTxns, tornTxns),
    };
  },
  async zones(run) {
    const { scenario, last: relayed } = await run();
    const { last: direct } = await run({ vary: otherReplication });
    const [withMs = 0, withoutMs = 0] = [relayed, direct].map(
      ({ outcome }) => outcome.service.latency?.p50Ms,
    );
    const [bill = 0, fullBill = 0] = [relayed, direct].map(({ replication }) => replication?.usdPerMonth);
    const hopMs = scenario.config.net.intraAzUs / US_PER_MS;
    const percent = fullBill === 0 ? 0 : Math.round(100 * (1 - bill / fullBill));
    return {
      right: firstTrue({ none: withMs - withoutMs < hopMs / 2, hop: withMs < 1.5 * withoutMs }, 'twice'),
      words: say.course.answers.zones(ms(withMs), ms(withoutMs), percent),
    };
  },
  async views(run) {
    const { streams, outcome } = (await run()).last;
    const { id, views = [] } = streams.at(-1) ?? {};
    const join = views.find(({ inputs }) => inputs.length > 1);
    const read = views.filter(({ name }) => join?.inputs.some(({ from }) => from === name));
    const fresh = read.filter(
      ({ name }) => !outcome.delivery.some((each) => each.id === `${id}/${name}` && isStuck(each)),
    );
    // A reader that keeps up is owed some log too, for a moment of every epoch.
    const owes = join?.cause !== undefined && read.some(({ logBytes }) => logBytes > 0);
    return {
      right: firstTrue({ stale: fresh.length < read.length, log: owes }, 'nothing'),
      words: say.course.answers.views(
        fresh.length,
        read.map(({ logBytes }) => bytes(logBytes)),
      ),
    };
  },
};
