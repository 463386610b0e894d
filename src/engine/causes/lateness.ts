import { DEFAULT_SINK, parseSinkUri } from '../../model/sink-uri.ts';
import { slowWriteThresholdUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvExtraLagUs } from '../../scenario/document/rawkv-lag.ts';
import type { ChangefeedSpec } from '../../systems/ticdc/msg.ts';

/**
 * The thresholds above which a lag counts as late. Each is the longest that a healthy cluster with these timers and distances takes.
 * `roundUs` is the stores' `min-ts-interval` in force, which may differ from the scenario's.
 */

/**
 * The lag above which a Region's resolved ts is late. A resolved ts is published once a round, may miss a round in a split or a transfer,
 * and waits for a majority and for the writes in flight. Raw writes take their timestamps from a batch, which is older than PD's clock.
 */
export function regionLagLimitUs(scenario: ScenarioDoc, roundUs: number): number {
  return rawKvExtraLagUs(scenario).cachedUs + 2 * roundUs + 2 * slowWriteThresholdUs(scenario);
}

/** The lag above which a span's resolved ts is late. A capture stays a safe interval below what its Regions have resolved. */
export function spanLagLimitUs(scenario: ScenarioDoc, roundUs: number): number {
  return regionLagLimitUs(scenario, roundUs) + rawKvExtraLagUs(scenario).safeIntervalUs;
}

/**
 * The lag above which a changefeed's checkpoint is late. Resolved rows wait for each tick on their way, and each barrier takes a round trip
 * through the owner.
 */
export function checkpointLagLimitUs(
  scenario: ScenarioDoc,
  roundUs: number,
  spec: ChangefeedSpec | null,
): number {
  const { ownerTickUs, processorTickUs, heartbeatUs, sorterFlushUs, sinkTickUs } = scenario.config.ticdc;
  const reportUs = ownerTickUs + Math.max(ownerTickUs, heartbeatUs) + processorTickUs;
  const writeUs = sorterFlushUs + sinkTickUs + slowWriteThresholdUs(scenario);
  const sink = parseSinkUri(spec?.sink ?? DEFAULT_SINK);
  const delays = [
    spanLagLimitUs(scenario, roundUs) + writeUs + reportUs,
    scenario.cluster.tables === undefined ? 0 : reportUs,
    sink.ok && sink.value.kind === 's3' ? sink.value.flushIntervalUs : 0,
    spec?.redo === undefined ? 0 : spec.redo.flushUs + spec.redo.metaFlushUs + 2 * reportUs,
    spec?.syncpointIntervalUs === undefined ? 0 : writeUs + 2 * reportUs,
  ];
  return delays.reduce((sum, us) => sum + us);
}
