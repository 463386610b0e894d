import type { Frame } from '../../model/frame.ts';
import { furthestBehind, isStuck, lengthMs } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { firstTrue } from '../base/first-true.ts';
import { count, unbrokenTs, usd } from '../strings/format.ts';
import { deliveryOf, upstreamRegions } from '../base/lookup.ts';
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
  /** As long before the question as the answer comes after the second frame. */
  readonly earlier: Frame;
  readonly first: Frame;
  readonly last: Frame;
  readonly records: readonly TraceRecord[];
}

type Try = (kinds?: readonly TraceKind[], vary?: (scenario: ScenarioDoc) => ScenarioDoc) => Promise<Trial>;
type Engine = Pick<SpareEngine, 'load' | 'advance' | 'trace'>;

const STEP_US = 50_000;
const BUDGET_MS = 200;
/** A resolved ts or a checkpoint that is older than this has fallen behind. */
const LATE_MS = 1_500;

export function answerOf(chapter: Chapter, scenario: ScenarioDoc, engine: Engine): Promise<Answer> {
  return ANSWERS[chapter.id](async (kinds = [], vary = (same) => same) => {
    const loaded = await engine.load(vary(scenario), null, kinds);
    if (!loaded.ok) throw new Error(loaded.error);
    const earlier = await frameAt(engine, Math.max(0, 2 * chapter.askedAt + STEP_US - chapter.answeredAt));
    const frames: Frame[] = [];
    for (let at = chapter.askedAt; at < chapter.answeredAt; at += STEP_US)
      frames.push(await frameAt(engine, at));
    const last = await frameAt(engine, chapter.answeredAt);
    const records = await recordsOf((filter) => engine.trace(filter), last.at, kinds, null);
    return { frames, earlier, first: frames[0] ?? last, last, records };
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
    const { earlier, first, frames, last } = await run();
    // What was already on two disks is still answered in the first moments.
    const from = frames[1] ?? first;
    const between = (start: Frame, end: Frame, how: 'answered' | 'failed') =>
      end.outcome.service[how] - start.outcome.service[how];
    const [during, before] = [between(from, last, 'answered'), between(earlier, first, 'answered')];
    const right = firstTrue({ one: during > 0, fail: between(from, last, 'failed') > 0 }, 'wait');
    return { right: [right], words: say.course.answers.write(during, before, last.at - from.at) };
  },
  async leader(run) {
    const { first, last } = await run();
    const { service, atMs } = last.outcome;
    const gaps = service.gaps.filter(
      ({ zone, untilMs }) => zone === null && (untilMs ?? atMs) > first.outcome.atMs,
    );
    const stopped = upstreamRegions(first.regions).flatMap(({ id }) => {
      const lengths = gaps.flatMap((gap) => (gap.regions.includes(id) ? [lengthMs(gap, atMs)] : []));
      return lengths.length === 0 ? [] : [{ id, us: Math.max(...lengths) * US_PER_MS }];
    });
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
    const { last } = await run();
    const { columns } = tideAt(last);
    const lagMs = furthestBehind(last.outcome.delivery, 'changefeed')?.lagMs ?? 0;
    const stuck = columns.filter(({ ageMs }) => (ageMs ?? 0) > LATE_MS).length;
    const right = firstTrue({ all: lagMs > LATE_MS, region: stuck > 0 }, 'nobody');
    return {
      right: [right],
      words: say.course.answers.resolved(stuck, columns.length, lagMs * US_PER_MS),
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
    const { last } = await run();
    const [target] = last.targets;
    const delivery = deliveryOf(last, target?.changefeed);
    const twice = target?.reader?.repeated ?? 0;
    const lost = (delivery?.lacking ?? 0) + (delivery?.wrong ?? 0);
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
    const { streams, outcome } = (await run()).last;
    const [global = [], partial = []] = streams.map((stream) =>
      outcome.delivery.filter(({ kind, id }) => kind === 'view' && id.startsWith(`${stream.id}/`)),
    );
    const late = (views: typeof global) => views.filter(isStuck).length;
    const right = firstTrue({ none: late(global) === 0, all: late(global) === global.length }, 'one');
    return { right: [right], words: say.course.answers.views(late(global), late(partial), global.length) };
  },
};
