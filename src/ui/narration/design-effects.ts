import type { Action } from '../../model/command.ts';
import type { ExperimentFigures, RunPairComparison } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import type { Effect } from '../../model/outcome.ts';
import { SIGNIFICANT_TRAFFIC_CHANGE } from '../../model/outcome.ts';
import type { StreamRow } from '../../model/streaming/rows.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { bytes, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/**
 * Traffic that changes by at most this fraction is called steady. A larger change shows in the chart, even if it is too small to count as
 * an effect.
 */
const STEADY_SHARE = 0.05;

/**
 * Describes what a click did to the main metric of the design on show, such as cross-zone traffic for follower replication; null if there
 * is nothing to say about that metric. It says up to when it measured, because the table beside it goes on measuring.
 */
export function effectOnDesignMetricText(
  design: PublishedDesignId | null,
  effects: readonly Effect[],
  pair: RunPairComparison,
  frame: Frame,
): string | null {
  if (effects.some(({ figure, a, b }) => figure === 'viewsRestarted' && b > a))
    return restartWords(pair, frame);
  if (design === 'follower-replication') return trafficWords(effects, pair);
  if (design !== 'ticdc' || effects.some(({ figure }) => figure === 'lag' || figure === 'withoutService'))
    return null;
  const [lag] = pair.with.lags;
  if (lag === undefined) return null;
  const baselineLagUs = pair.without.lags.find(({ id }) => id === lag.id)?.worstUs ?? lag.worstUs;
  const words = say.designs.effects;
  return lag.worstUs > baselineLagUs && secondsWithTenths(lag.worstUs) !== secondsWithTenths(baselineLagUs)
    ? words.lagNear(pair.with.at, lag.worstUs, baselineLagUs)
    : words.lagStayed(pair.with.at, lag.worstUs);
}

/** Names a streaming cluster by its checkpoint scope if no other cluster has that scope, else by its id. */
function nameOf({ id, params }: StreamRow, { streams }: Frame): string {
  const isUnique = streams.filter((other) => other.params.scope === params.scope).length === 1;
  return isUnique ? say.designs.sides[params.scope].inSentence : say.designs.cluster(id);
}

function restartWords(pair: RunPairComparison, frame: Frame): string {
  const counts = frame.streams.map((stream) => ({
    name: nameOf(stream, frame),
    count: restartedIn(pair.with, stream.id),
  }));
  return say.designs.effects.restarted(counts);
}

/**
 * Describes how many views restarted after an actor failed, which is known long before the action's other effects are measured. Null until
 * every affected cluster has had a restart.
 */
export function viewRestartsText(
  narrated: Action,
  pair: RunPairComparison | undefined,
  frame: Frame,
): string | null {
  if (narrated.do !== 'failActor' || pair === undefined) return null;
  const affectedStreams = frame.streams.filter(({ id }) => id === (narrated.stream ?? id));
  const haveRestarted = affectedStreams.every(
    ({ id }) => restartedIn(pair.with, id) > restartedIn(pair.without, id),
  );
  return haveRestarted ? restartWords(pair, frame) : null;
}

function restartedIn({ restarts }: ExperimentFigures, stream: string): number {
  return restarts.find(({ id }) => id === stream)?.views ?? 0;
}

function trafficWords(effects: readonly Effect[], { with: own, without }: RunPairComparison): string | null {
  const words = say.designs.effects;
  const effect = effects.find(({ figure }) => figure === 'crossZoneBytes');
  if (effect !== undefined) return words.trafficChanged(own.at, effect.a, effect.b);
  const [before, after] = [without.crossZoneBytes, own.crossZoneBytes];
  if (before === null || after === null) return null;
  const isWithin = (share: number) => Math.abs(after - before) <= share * Math.min(before, after);
  if (isWithin(STEADY_SHARE) || bytes(before) === bytes(after)) return words.trafficStayed(own.at, after);
  if (isWithin(SIGNIFICANT_TRAFFIC_CHANGE)) return words.trafficNear(own.at, before, after);
  return after < before && own.impairment > without.impairment ? words.trafficImpaired(own.at, after) : null;
}

/** Describes how many other views wait for a slowed view, in each cluster; null until the slowed view is late itself. */
export function viewsWaitingOnSlowViewText(narrated: Action | undefined, frame: Frame): string | null {
  if (narrated?.do !== 'slowView') return null;
  const waitsForIt = ({ cause }: StreamRow['views'][number]) =>
    cause?.says[0] === 'cause.view-slow' && cause.says[1] === narrated.view;
  const streams = frame.streams.filter(({ id }) => id === (narrated.stream ?? id));
  // Find the delayed views by their dataflow graph, not by their cause: between two epochs, a late graph waits for a commit and not for the
  // slow view.
  const lateGraphs = streams.map(
    ({ views }) => views.find(({ name, cause }) => name === narrated.view && cause !== undefined)?.graph,
  );
  if (lateGraphs.includes(undefined) || !streams.some(({ views }) => views.some(waitsForIt))) return null;
  const counts = streams.map((stream, i) => ({
    name: nameOf(stream, frame),
    count: stream.views.filter(
      (view) => view.name !== narrated.view && (waitsForIt(view) || view.graph === lateGraphs[i]),
    ).length,
  }));
  return say.designs.effects.heldBack(counts);
}
