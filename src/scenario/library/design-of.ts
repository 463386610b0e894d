import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import type { PlottedFigureId } from '../../model/trade-off.ts';
import {
  withOtherRecoveryMethod,
  withOtherReplicationMode,
  withOtherCommitScope,
  withoutFaults,
  withoutCdc,
  withoutTimestampCache,
} from '../document/baselines.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { isImportedScenario } from '../document/imported.ts';
import type { PublishedDesignId } from './designs.ts';
import { writesRows } from '../workloads/traits.ts';
import { storyDiagramIdOf } from './subject-of.ts';

/**
 * Returns the published design, such as TiCDC or follower replication, that a scenario is about. It decides the page's buttons, chart and
 * baseline. The first match applies.
 */
export function publishedDesignOf(scenario: ScenarioDoc | null): PublishedDesignId | null {
  // A scenario drawn at random by the search for failures (`drawn-…`) has random features, so they say nothing about what the run is for.
  if (scenario === null || isImportedScenario(scenario) || scenario.id.startsWith('drawn-')) return null;
  const { cluster, workload, commands } = scenario;
  if (cluster.streaming !== undefined) return 'partial-checkpoints';
  const isAboutDisaster =
    cluster.changefeeds.some(hasSyncpointsOrRedo) || commands.some((each) => each.do === 'disaster');
  if (isAboutDisaster && workload.some(writesRows)) return 'undo';
  const diagramId = storyDiagramIdOf(scenario);
  if (diagramId === 'relay') return 'follower-replication';
  if (diagramId === 'spans') return 'ticdc';
  return cluster.changefeeds.length > 0 && workload.some(({ kind }) => kind === 'ycsb') ? 'rawkv-cdc' : null;
}

const BASELINES: Readonly<Record<PublishedDesignId, (scenario: ScenarioDoc) => ScenarioDoc | null>> = {
  'rawkv-cdc': withoutCdc,
  ticdc: withoutFaults,
  undo: withOtherRecoveryMethod,
  'partial-checkpoints': withOtherCommitScope,
  'follower-replication': withOtherReplicationMode,
};

/**
 * Returns the baseline scenario that a design's run is compared with; null if none is needed. The baseline never stops early, so it lasts
 * as long as the run itself may.
 */
export function baselineScenarioOf(design: PublishedDesignId, scenario: ScenarioDoc): ScenarioDoc | null {
  const baseline = BASELINES[design](scenario);
  return baseline && { ...baseline, stopOnViolation: false, stopWhenDrained: false };
}

/** The headline metric with which the page presents each published design. */
export const HEADLINE_METRIC_BY_DESIGN: Readonly<Record<PublishedDesignId, PlottedFigureId>> = {
  'rawkv-cdc': 'writeP50Ms',
  ticdc: 'worstLagMs',
  undo: 'medianAtRiskMs',
  'partial-checkpoints': 'othersAgeMs',
  'follower-replication': 'crossZoneBytes',
};

/**
 * Returns the baseline scenario for a published design's headline metric. RawKV CDC is compared with a run without the timestamp cache,
 * since a run without CDC would differ from it only by assumed costs.
 */
export function headlineMetricBaselineOf(
  design: PublishedDesignId,
  scenario: ScenarioDoc,
): ScenarioDoc | null {
  return design === 'rawkv-cdc' ? withoutTimestampCache(scenario) : baselineScenarioOf(design, scenario);
}
