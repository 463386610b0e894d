import { say } from '../strings/index.ts';
import { hasSlowedOrFailedView, comparisonSidesOf } from '../subjects/design-comparison.ts';
import type { DesignComparison, ComparisonSide } from '../subjects/design-comparison.ts';
import { comparisonSideName } from './design-table.ts';
import { msToUs } from './format-metric.ts';
import { OVERHEAD_GOAL_PERCENT } from '../../scenario/library/designs.ts';

/** Describes a design's result compared with its baseline, as the first sentences of a story's ending; null if nothing was measured. */
export function describeDesignVsBaseline(compared: DesignComparison): string | null {
  const sides = comparisonSidesOf(compared);
  const [own, baseline] = sides;
  if (compared.design === 'partial-checkpoints') return ofViews(sides);
  if (own === undefined) return null;
  if (compared.design === 'undo') return ofRecovery(own, baseline);
  if (baseline === undefined) return null;
  const describerByDesign = { 'rawkv-cdc': ofOverhead, ticdc: ofLag, 'follower-replication': ofTraffic };
  return describerByDesign[compared.design](own, baseline);
}

/**
 * Describes whether the write overhead meets its goal. No percentage is given: between seeds, p99 moves by more than the modelled costs
 * add.
 */
function ofOverhead({ figures: own }: ComparisonSide, { figures: baseline }: ComparisonSide): string | null {
  const words = say.designs.results;
  if (own.failedWrites > baseline.failedWrites)
    return words.failures(own.failedWrites, baseline.failedWrites);
  // Give no verdict while writes are waiting. Blocked client threads send no more writes, so p99 would meet the overhead goal in the middle
  // of an outage.
  if (own.waitingWrites + baseline.waitingWrites > 0) return null;
  if (own.writeP99Ms === null || baseline.writeP99Ms === null) return null;
  const overheadFraction = Math.max(
    own.writeP99Ms / baseline.writeP99Ms - 1,
    1 - (own.opsPerS ?? 0) / (baseline.opsPerS ?? 1),
  );
  return words.overhead(
    msToUs(own.writeP99Ms),
    msToUs(baseline.writeP99Ms),
    100 * overheadFraction < OVERHEAD_GOAL_PERCENT,
  );
}

function ofLag(
  { figures: own, summary }: ComparisonSide,
  { figures: baseline }: ComparisonSide,
): string | null {
  if (own.worstLagMs === null || baseline.worstLagMs === null) return null;
  return say.designs.results.lag(
    msToUs(own.worstLagMs),
    summary.lagPeak?.recoveredInUs ?? null,
    msToUs(baseline.worstLagMs),
  );
}

function ofRecovery(own: ComparisonSide, baseline: ComparisonSide | undefined): string | null {
  const words = say.designs.results;
  const { recovery } = own.frame;
  if (recovery === null || recovery.way === 'switchover') return null;
  const [loss, otherLoss] = [own, baseline].map((side) => {
    const atRiskMs = side?.figures.atRiskMs ?? null;
    return side === undefined || atRiskMs === null
      ? undefined
      : { name: comparisonSideName(side, 'inSentence'), us: msToUs(atRiskMs) };
  });
  if (loss === undefined) return null;
  if (recovery.rtoMs === null) {
    const isUntried = own.id !== 'unprepared' && !own.scenario.commands.some((each) => each.do === 'recover');
    return otherLoss === undefined ? null : words.unrecovered([...(isUntried ? [loss] : []), otherLoss]);
  }
  const otherRtoMs = baseline?.figures.rtoMs ?? null;
  const recoveryText = words.recovered(
    { name: loss.name, rpoUs: loss.us, rtoUs: msToUs(recovery.rtoMs) },
    otherLoss === undefined || otherRtoMs === null
      ? null
      : { name: otherLoss.name, rpoUs: otherLoss.us, rtoUs: msToUs(otherRtoMs) },
  );
  const waitedMs = recovery.phases.reduce((sum, { name, ms }) => (name === 'wait' ? sum + ms : sum), 0);
  const [median = null, otherMedian = null] = [own, baseline].map((side) => side?.figures.medianAtRiskMs);
  return [
    recoveryText,
    ...(waitedMs > 0 ? [words.waited(msToUs(waitedMs))] : []),
    ...(median === null || otherMedian === null
      ? []
      : [words.medianAtRisk(msToUs(median), msToUs(otherMedian))]),
  ].join(say.story.space);
}

function ofTraffic(...sides: [ComparisonSide, ComparisonSide]): string | null {
  const bytesOf = (id: ComparisonSide['id']) =>
    sides.find((side) => side.id === id)?.figures.crossZoneBytes ?? null;
  const [agents, leader] = [bytesOf('agents'), bytesOf('leader')];
  return agents === null || leader === null
    ? null
    : say.designs.results.traffic(agents, leader, Math.round(100 * (1 - agents / leader)));
}

function ofViews(sides: readonly ComparisonSide[]): string | null {
  const namedSides = sides.map((side) => ({ side, name: comparisonSideName(side, 'inSentence') }));
  const ages = namedSides.flatMap(({ side, name }) => {
    const othersAgeMs = side.figures.othersAgeMs;
    return othersAgeMs === null ? [] : { name, us: msToUs(othersAgeMs) };
  });
  const words = say.designs;
  const restarts = namedSides.map(({ side, name }) => ({ name, count: side.stream?.restartedFirst ?? 0 }));
  const hasMore = sides.some(({ stream }) => stream?.restarted.length !== stream?.restartedFirst);
  const counts = new Set(restarts.map(({ count }) => count));
  const restartText = words.effects.restarted(restarts, hasMore);
  // If the compared designs restarted different numbers of materialized views, report only that difference.
  if (counts.size > 1) return restartText;
  const isOfOthers = hasSlowedOrFailedView(sides);
  const sentences = [
    ...(counts.has(0) ? [] : [restartText]),
    ...(ages.length > 0 ? [words.results.ages(ages, isOfOthers)] : []),
  ];
  return sentences.length === 0 ? null : sentences.join(say.story.space);
}
