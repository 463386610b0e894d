import type { Frame } from '../../model/frame.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { count, unbrokenTs, usd } from '../strings/format.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { subjectFor } from '../subjects/for-story.ts';
import { CLIENT_KINDS } from '../subjects/kinds.ts';
import { pictureOf } from '../subjects/picture.ts';
import type { Picture } from '../subjects/picture.ts';
import { recordsFor, recordsOf } from '../subjects/subject.ts';
import type { Ask } from '../subjects/subject.ts';

/** What a story has come to at this frame, in one sentence with figures. */
export async function resultOf(scenario: ScenarioDoc, frame: Frame, ask: Ask): Promise<string> {
  const words = say.result;
  const subject = subjectFor(scenario);
  const isCounter = scenario.workload.some(({ kind }) => kind === 'counter');
  const own = isCounter
    ? ofCounter(await recordsOf(ask, frame.at, CLIENT_KINDS, null), frame)
    : ofPicture(pictureOf(subject, frame, await recordsFor(subject, frame.at, ask)), frame);
  const judged = frame.checks.filter(({ evaluations }) => evaluations > 0);
  const violated = judged.filter(({ violations }) => violations > 0).length;
  const held = frame.caveats.length > 0 ? words.withCaveat : words.held(judged.length);
  const verdict = violated > 0 ? words.violated(violated) : held;
  return words.sentence(own ?? ofLoad(frame), verdict);
}

/** A key holds v + 1 if it was put twice, and the read after that returned the second value. */
function ofCounter(records: readonly TraceRecord[], { downstream }: Frame): string {
  const puts = new Map<string, (string | null)[]>();
  const reads = new Map<string, string | null>();
  for (const { event } of records) {
    if (event.kind === 'client.invoked' && event.op === 'put')
      puts.set(event.key, [...(puts.get(event.key) ?? []), event.value]);
    if (event.kind === 'client.acked' && event.op === 'get') reads.set(event.key, event.value);
  }
  const holding = [...puts].filter(([key, values]) => values.length > 1 && reads.get(key) === values.at(-1));
  return say.result.counter(holding.length, puts.size, downstream?.equal ?? 0);
}

/** Null where the subject has no figure of its own. */
function ofPicture(picture: Picture, frame: Frame): string | null {
  const words = say.result;
  switch (picture.is) {
    case 'clocks': {
      const [former, last] = [picture.versions.at(-2), picture.versions.at(-1)];
      if (picture.key === null || last === undefined) return null;
      if (former === undefined) return words.stamped(picture.key, unbrokenTs(last.ts));
      return words.clocks(picture.key, unbrokenTs(former.ts), unbrokenTs(last.ts));
    }
    case 'sink': {
      const tapes = picture.targets.flatMap((target) => target.tapes);
      const sum = (of: 'rows' | 'repeated') => count(tapes.reduce((all, tape) => all + tape[of], 0));
      const [only, other] = picture.targets;
      const received = words.sink(picture.targets.length, sum('rows'), sum('repeated'));
      if (only === undefined || other !== undefined) return received;
      const { balances, backwards } = only;
      if (backwards > 0) return words.and(received, words.backwards(count(backwards)));
      return balances === null
        ? received
        : words.and(received, words.sum(count(balances.sum), count(balances.expected)));
    }
    case 'gate': {
      const jobs = frame.tables?.catalogue.jobs.length ?? 0;
      const arrived =
        jobs -
        picture.gates.filter(({ is }) => is === 'closed' || is === 'running' || is === 'skipped').length;
      const ddl = words.schemaChanges(arrived, jobs);
      const rows = (side: 'upstream' | 'downstream') =>
        count(picture.lanes.reduce((sum, lane) => sum + (lane[side]?.rows ?? 0), 0));
      return picture.target?.kind === 'sql-server'
        ? words.and(ddl, words.tableRows(rows('downstream'), rows('upstream')))
        : ddl;
    }
    case 'relay':
      return words.relay(picture.copies.filter(({ isPaid }) => isPaid).length, usd(picture.usdPerMonth));
    case 'accounts': {
      const sum = words.sum(count(picture.sum), picture.right === null ? null : count(picture.right));
      const { recovery } = frame;
      return words.and(
        recovery === null ? acknowledged(frame) : words.lost(recovery.lostTxns, recovery.tornTxns),
        sum,
      );
    }
    case 'views': {
      const ages = picture.clusters.flatMap(({ views }) => views.flatMap(({ ageUs }) => ageUs ?? []));
      return ages.length === 0 ? null : words.views(ages.length, Math.min(...ages), Math.max(...ages));
    }
    case 'key': {
      const read = picture.reads.at(-1);
      if (read === undefined) return null;
      return words.key(picture.key, read.value?.slice(0, 24) ?? null, read.at);
    }
    case 'log': {
      const up = picture.rows.filter(({ role }) => role !== 'down');
      return up.length === 0 ? null : words.log(up.length, Math.min(...up.map(({ applied }) => applied)));
    }
    default:
      return null;
  }
}

function acknowledged({ at, workloads }: Frame): string {
  const sum = (of: 'acked' | 'failed' | 'unknown') => workloads.reduce((all, row) => all + row[of], 0);
  return say.result.requests(at, count(sum('acked')), sum('failed') + sum('unknown'));
}

function ofLoad(frame: Frame): string {
  const words = say.result;
  const { downstream, workloads } = frame;
  const regions = upstreamRegions(frame.regions);
  const lagUs = frame.changefeeds[0]?.checkpointLagUs ?? null;
  const led = regions.filter(({ leader }) => leader !== 0).length;
  const isCopied = downstream !== null && downstream.keys > 0 && downstream.equal === downstream.keys;
  // Under load the second cluster is never equal, and how far it is behind says more.
  const standing = lagUs === null ? words.regions(led, regions.length) : words.behind(lagUs);
  const state = isCopied ? words.copied(count(downstream.keys)) : standing;
  return workloads.some(({ acked }) => acked > 0) ? words.and(acknowledged(frame), state) : state;
}
