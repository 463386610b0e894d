import { US_PER_MS } from '../../model/time.ts';
import { say } from '../strings/index.ts';
import { sidesOf, troubledViews, worstOfOthers } from '../subjects/sides.ts';
import type { Compared, Side } from '../subjects/sides.ts';
import { nameOfSide, rpoUsOf } from './design-table.ts';

/** What a design came to beside its baseline, as the first sentences of an ending; null where nothing was measured. */
export function designResult(compared: Compared): string | null {
  const sides = sidesOf(compared);
  const [own, baseline] = sides;
  if (compared.design === 'partial-checkpoints') return ofViews(sides);
  if (own === undefined) return null;
  if (compared.design === 'undo') return ofRecovery(own, baseline);
  if (baseline === undefined) return null;
  const tell = { 'rawkv-cdc': ofOverhead, ticdc: ofLag, 'follower-replication': ofTraffic };
  return tell[compared.design](own, baseline);
}

/** The overhead is the worse of what p99 gains and throughput loses. CDC cannot make writes faster, so less than none is chance. */
function ofOverhead({ summary: own }: Side, { summary: baseline }: Side): string | null {
  if (
    own.opsPerS === null ||
    own.writeP99Us === null ||
    baseline.opsPerS === null ||
    baseline.writeP99Us === null
  )
    return null;
  const share = Math.max(own.writeP99Us / baseline.writeP99Us - 1, 1 - own.opsPerS / baseline.opsPerS);
  return say.designs.results.overhead(
    [Math.round(own.opsPerS), Math.round(baseline.opsPerS)],
    [own.writeP99Us, baseline.writeP99Us],
    Math.max(0, Math.round(100 * share)),
  );
}

function ofLag({ summary: { lag } }: Side, { summary: baseline }: Side): string | null {
  if (lag === null || baseline.lag === null) return null;
  return say.designs.results.lag(lag.worstUs, lag.recoveredInUs, baseline.lag.worstUs);
}

function ofRecovery(own: Side, baseline: Side | undefined): string | null {
  const words = say.designs.results;
  const { recovery } = own.frame;
  if (recovery === null || recovery.way === 'switchover') return null;
  const [loss, otherLoss] = [own, baseline].map((side) => {
    const us = side === undefined ? null : rpoUsOf(side);
    return side === undefined || us === null ? undefined : { name: nameOfSide(side, 'inSentence'), us };
  });
  if (loss === undefined) return null;
  if (recovery.rtoMs === null) {
    const isUntried = own.id !== 'unprepared' && !own.scenario.commands.some((each) => each.do === 'recover');
    return otherLoss === undefined ? null : words.unrecovered([...(isUntried ? [loss] : []), otherLoss]);
  }
  const otherRtoMs = baseline?.frame.recovery?.rtoMs ?? null;
  return words.recovered(
    { name: loss.name, rpoUs: loss.us, rtoUs: recovery.rtoMs * US_PER_MS },
    otherLoss === undefined || otherRtoMs === null
      ? null
      : { name: otherLoss.name, rpoUs: otherLoss.us, rtoUs: otherRtoMs * US_PER_MS },
  );
}

function ofTraffic(...sides: [Side, Side]): string | null {
  const bytesOf = (id: Side['id']) => sides.find((side) => side.id === id)?.summary.crossZoneBytes ?? null;
  const [agents, leader] = [bytesOf('agents'), bytesOf('leader')];
  return agents === null || leader === null
    ? null
    : say.designs.results.traffic(agents, leader, Math.round(100 * (1 - agents / leader)));
}

function ofViews(sides: readonly Side[]): string | null {
  const named = sides.map((side) => ({ side, name: nameOfSide(side, 'inSentence') }));
  const ages = named.flatMap(({ side, name }) => {
    const us = worstOfOthers(side);
    return us === null ? [] : { name, us };
  });
  const words = say.designs;
  const restarts = named.map(({ side, name }) => ({ name, count: side.stream?.restartedFirst ?? 0 }));
  const hasMore = sides.some(({ stream }) => stream?.restarted.length !== stream?.restartedFirst);
  const counts = new Set(restarts.map(({ count }) => count));
  const restarted = words.effects.restarted(restarts, hasMore);
  // Where a failure tells the sides apart, that is the result.
  if (counts.size > 1) return restarted;
  const isOfOthers = sides.some((side) => troubledViews(side).size > 0);
  const sentences = [
    ...(counts.has(0) ? [] : [restarted]),
    ...(ages.length > 0 ? [words.results.ages(ages, isOfOthers)] : []),
  ];
  return sentences.length === 0 ? null : sentences.join(say.story.space);
}
