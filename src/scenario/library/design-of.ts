import { hasPrecautions } from '../../model/recovery.ts';
import type { PlottedId } from '../../model/trade-off.ts';
import {
  otherRecovery,
  otherReplication,
  otherScope,
  withoutFaults,
  withoutCdc,
  withoutTimestampCache,
} from '../document/baselines.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { isImported } from '../document/imported.ts';
import type { DesignId } from './designs.ts';
import { writesRows } from '../workloads/traits.ts';
import { subjectIdOf } from './subject-of.ts';

/** The design whose verbs, chart and baseline a document gets, be it a story or somebody's own. The first match applies. */
export function designOf(scenario: ScenarioDoc | null): DesignId | null {
  // A hunt draws its features by chance, so they say nothing about the run.
  if (scenario === null || isImported(scenario) || scenario.id.startsWith('drawn-')) return null;
  const { cluster, workload, commands } = scenario;
  if (cluster.streaming !== undefined) return 'partial-checkpoints';
  const isAboutDisaster =
    cluster.changefeeds.some(hasPrecautions) || commands.some((each) => each.do === 'disaster');
  if (isAboutDisaster && workload.some(writesRows)) return 'undo';
  const is = subjectIdOf(scenario);
  if (is === 'relay') return 'follower-replication';
  if (is === 'spans') return 'ticdc';
  return cluster.changefeeds.length > 0 && workload.some(({ kind }) => kind === 'ycsb') ? 'rawkv-cdc' : null;
}

const BASELINES: Readonly<Record<DesignId, (scenario: ScenarioDoc) => ScenarioDoc | null>> = {
  'rawkv-cdc': withoutCdc,
  ticdc: withoutFaults,
  undo: otherRecovery,
  'partial-checkpoints': otherScope,
  'follower-replication': otherReplication,
};

/** The run that a design is compared with; null where none is needed. It goes on for as long as the run itself may. */
export function baselineOf(design: DesignId, scenario: ScenarioDoc): ScenarioDoc | null {
  const baseline = BASELINES[design](scenario);
  return baseline && { ...baseline, stopOnViolation: false, stopWhenDrained: false };
}

/** The figure on each design's card. */
export const HEADLINES: Readonly<Record<DesignId, PlottedId>> = {
  'rawkv-cdc': 'writeP50Ms',
  ticdc: 'worstLagMs',
  undo: 'medianAtRiskMs',
  'partial-checkpoints': 'othersAgeMs',
  'follower-replication': 'crossZoneBytes',
};

/** What a card sets its design against. Beside no CDC at all, RawKV CDC would differ only by assumed costs. */
export function alternativeOf(design: DesignId, scenario: ScenarioDoc): ScenarioDoc | null {
  return design === 'rawkv-cdc' ? withoutTimestampCache(scenario) : baselineOf(design, scenario);
}
