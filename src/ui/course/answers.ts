import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { firstTrue } from '../base/first-true.ts';
import { count, unbrokenTs, usd } from '../strings/format.ts';
import { upstreamRegions } from '../base/lookup.ts';
import type { SpareEngine } from '../state/page.ts';
import { otherReplication } from '../state/twin.ts';
import { say } from '../strings/index.ts';
import { accountsAt } from '../subjects/accounts.ts';
import { keyAt } from '../subjects/key.ts';
import { CLIENT_KINDS, kindsFor } from '../subjects/kinds.ts';
import { tideAt } from '../subjects/outlines.ts';
import { recordsOf } from '../subjects/subject.ts';
import type { Chapter, ChapterId } from './chapters.ts';

/** What really happens: the options that are right, and a sentence with the run's figures. It is computed for the story's own script. */
export interface Answer {
  readonly right: readonly string[];
  readonly words: string;
}

/** A run from the question to its answer: a frame every `STEP_US`, and all records of some kinds since the beginning. */
interface Trial {
  readonly frames: readonly Frame[];
  readonly first: Frame;
  readonly last: Frame;
  readonly records: readonly TraceRecord[];
}

type Try = (kinds?: readonly TraceKind[], vary?: (scenario: ScenarioDoc) => ScenarioDoc) => Promise<Trial>;
type Engine = Pick<SpareEngine, 'load' | 'advance' | 'trace'>;

const STEP_US = 50_000;
const BUDGET_MS = 200;
/** A resolved ts or a view that is older than this has fallen behind. */
const LATE_MS = 1_500;

export function answerOf(chapter: Chapter, scenario: ScenarioDoc, engine: Engine): Promise<Answer> {
  return ANSWERS[chapter.id](async (kinds = [], vary = (same) => same) => {
    const loaded = await engine.load(vary(scenario), null, kinds);
    if (!loaded.ok) throw new Error(loaded.error);
    const frames: Frame[] = [];
    for (let at = chapter.askedAt; at < chapter.answeredAt; at += STEP_US)
      frames.push(await frameAt(engine, at));
    const last = await frameAt(engine, chapter.answeredAt);
    const records = await recordsOf((filter) => engine.trace(filter), last.at, kinds, null);
    return { frames, first: frames[0] ?? last, last, records };
  });
}

async function frameAt(engine: Engine, at: SimTime): Promise<Frame> {
  for (;;) {
    const { frame } = await engine.advance(at, BUDGET_MS);
    if (frame.at >= at || frame.run !== 'running') return frame;
  }
}

const ANSWERS: Readonly<Record<ChapterId, (run: Try) => Promise<Answer>>> = {
  async write(run) {
    const { first, last, records } = await run(['client.acked', 'client.failed']);
    // What was already on two disks is still answered in the first moments.
    const from = first.at + STEP_US;
    const among = (kind: TraceKind, start: SimTime) =>
      records.filter(
        ({ at, event }) =>
          at > start &&
          at <= start + last.at - from &&
          event.kind === kind &&
          'op' in event &&
          event.op !== 'get',
      ).length;
    const [during, before] = [
      among('client.acked', from),
      among('client.acked', first.at - (last.at - from)),
    ];
    const right = firstTrue({ one: during > 0, fail: among('client.failed', from) > 0 }, 'wait');
    return { right: [right], words: say.course.answers.write(during, before, last.at - from) };
  },
  async leader(run) {
    const { frames, first } = await run();
    const stopped = upstreamRegions(first.regions)
      .map(({ id }) => ({
        id,
        us:
          STEP_US *
          frames.filter(({ regions }) => regions.some((region) => region.id === id && region.leader === 0))
            .length,
      }))
      .filter(({ us }) => us > 0);
    return { right: stopped.map(({ id }) => String(id)), words: say.course.answers.leader(stopped) };
  },
  async split(run) {
    const { last, records } = await run(['client.acked']);
    const [, second] = upstreamRegions(last.regions);
    const reads = records.flatMap(({ event }) =>
      event.kind === 'client.acked' && event.op === 'get' ? [event.key] : [],
    );
    const percent = Math.round(
      (100 * reads.filter((key) => key < (second?.startWords ?? '')).length) / Math.max(1, reads.length),
    );
    const right = firstTrue({ never: second === undefined, reads: Math.abs(percent - 50) <= 20 }, 'edge');
    return { right: [right], words: say.course.answers.split(second?.startWords ?? null, percent) };
  },
  async clock(run) {
    const { last, records } = await run(CLIENT_KINDS);
    const [former, later] = keyAt(records, 'a', last.at).versions.toSorted((a, b) => a.at - b.at);
    if (former === undefined || later === undefined)
      return { right: ['refused'], words: say.course.answers.noWrite };
    return {
      right: [later.ts > former.ts ? 'after' : 'before'],
      words: say.course.answers.clock(unbrokenTs(former.ts), unbrokenTs(later.ts)),
    };
  },
  async resolved(run) {
    const { columns, checkpointAgeMs } = tideAt((await run()).last);
    const stuck = columns.filter(({ ageMs }) => (ageMs ?? 0) > LATE_MS).length;
    const right = firstTrue({ all: (checkpointAgeMs ?? 0) > LATE_MS, region: stuck > 0 }, 'nobody');
    return {
      right: [right],
      words: say.course.answers.resolved(stuck, columns.length, (checkpointAgeMs ?? 0) * 1_000),
    };
  },
  async capture(run) {
    const { first, records } = await run(['span.table-state']);
    const held = first.captures.at(-1)?.spans[0];
    const start = records.reduce(
      (found, { at, event }) =>
        found === TS_ZERO && at > first.at && event.kind === 'span.table-state' && event.span === held?.span
          ? maxTs(found, event.checkpoint)
          : found,
      TS_ZERO,
    );
    const right = firstTrue(
      {
        beginning: held === undefined || start === TS_ZERO,
        checkpoint: start <= (held?.checkpointTs ?? TS_ZERO),
      },
      'resolved',
    );
    return {
      right: [right],
      words: say.course.answers.capture(unbrokenTs(start), unbrokenTs(held?.resolvedTs ?? TS_ZERO)),
    };
  },
  async sink(run) {
    const { reader, difference } = (await run()).last.targets[0] ?? {};
    const [twice, lost] = [reader?.repeated ?? 0, (difference?.missing ?? 0) + (difference?.stale ?? 0)];
    return {
      right: [firstTrue({ twice: twice > 0, lost: lost > 0 }, 'once')],
      words: say.course.answers.sink(twice, lost),
    };
  },
  async disaster(run) {
    const { first, last, records } = await run(kindsFor({ is: 'accounts' }));
    const [before, after] = [accountsAt(records, first.at).sum, accountsAt(records, last.at).sum];
    const { lostTxns = 0, tornTxns = 0 } = last.recovery ?? {};
    const right = firstTrue({ wrong: after !== before, older: lostTxns > 0 }, 'same');
    return {
      right: [right],
      words: say.course.answers.disaster(count(after), count(before), lostTxns, tornTxns),
    };
  },
  async zones(run) {
    const relayed = (await run()).last.replication?.usdPerMonth ?? 0;
    const direct = (await run([], otherReplication)).last.replication?.usdPerMonth ?? 0;
    const percent = direct === 0 ? 0 : Math.round(100 * (1 - relayed / direct));
    const right = firstTrue({ little: percent < 25, half: percent < 70 }, 'most');
    return { right: [right], words: say.course.answers.zones(usd(direct), usd(relayed), percent) };
  },
  async views(run) {
    const [global = [], partial = []] = (await run()).last.streams.map(({ views }) => views);
    const late = (views: typeof global) => views.filter(({ ageUs }) => (ageUs ?? 0) > 2_000 * LATE_MS).length;
    const right = firstTrue({ none: late(global) === 0, all: late(global) === global.length }, 'one');
    return { right: [right], words: say.course.answers.views(late(global), late(partial), global.length) };
  },
};
