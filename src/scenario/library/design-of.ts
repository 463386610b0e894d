import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import type { PlottedId } from '../../model/trade-off.ts';
import {
  withOtherRecoveryMethod,
  withOtherReplicationMode,
  withOtherCommitScope,
  withoutFaults,
  withoutCdc,
  withoutTimestampCache,
} from '../document/baselines.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { isImported } from '../document/imported.ts';
import type { DesignId } from './designs.ts';
import { writesRows } from '../workloads/traits.ts';
import { subjectIdOf } from './subject-of.ts';

/** Returns the design whose buttons, chart and baseline a scenario gets, whether it is a story or a user's own. The first match applies. */
export function designOf(scenario: ScenarioDoc | null): DesignId | null {
  // A hunt's scenario (`drawn-…`) has random features, so they say nothing about what the run is for.
  if (scenario === null || isImported(scenario) || scenario.id.startsWith('drawn-')) return null;
  const { cluster, workload, commands } = scenario;
  if (cluster.streaming !== undefined) return 'partial-checkpoints';
  const isAboutDisaster =
    cluster.changefeeds.some(hasSyncpointsOrRedo) || commands.some((each) => each.do === 'disaster');
  if (isAboutDisaster && workload.some(writesRows)) return 'undo';
  const is = subjectIdOf(scenario);
  if (is === 'relay') return 'follower-replication';
  if (is === 'spans') return 'ticdc';
  return cluster.changefeeds.length > 0 && workload.some(({ kind }) => kind === 'ycsb') ? 'rawkv-cdc' : null;
}

const BASELINES: Readonly<Record<DesignId, (scenario: ScenarioDoc) => ScenarioDoc | null>> = {
  'rawkv-cdc': withoutCdc,
  ticdc: withoutFaults,
  undo: withOtherRecoveryMethod,
  'partial-checkpoints': withOtherCommitScope,
  'follower-replication': withOtherReplicationMode,
};

/**
 * Returns the scenario that a design is compared with; null if none is needed. It never stops early, so it lasts as long as the run itself
 * may.
 */
export function baselineOf(design: DesignId, scenario: ScenarioDoc): ScenarioDoc | null {
  const baseline = BASELINES[design](scenario);
  return baseline && { ...baseline, stopOnViolation: false, stopWhenDrained: false };
}

/** The headline metric on each design's card. */
export const HEADLINE_FIGURES: Readonly<Record<DesignId, PlottedId>> = {
  'rawkv-cdc': 'writeP50Ms',
  ticdc: 'worstLagMs',
  undo: 'medianAtRiskMs',
  'partial-checkpoints': 'othersAgeMs',
  'follower-replication': 'crossZoneBytes',
};

/** Returns the scenario that a design's card compares it with. Compared with no CDC at all, RawKV CDC would differ only by assumed costs. */
export function cardBaselineOf(design: DesignId, scenario: ScenarioDoc): ScenarioDoc | null {
  return design === 'rawkv-cdc' ? withoutTimestampCache(scenario) : baselineOf(design, scenario);
}
