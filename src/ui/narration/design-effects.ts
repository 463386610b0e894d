import type { Action } from '../../model/command.ts';
import type { Pair } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import type { Effect } from '../../model/outcome.ts';
import { TRAFFIC_SHARE } from '../../model/outcome.ts';
import type { StreamRow } from '../../model/streaming/rows.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import { say } from '../strings/index.ts';

/** What a click did to a design's own quantity, which its sentence leads with; null where there is nothing to say of that. */
export function designEffectWords(
  design: DesignId | null,
  effects: readonly Effect[],
  pair: Pair,
  frame: Frame,
): string | null {
  if (effects.some(({ figure, a, b }) => figure === 'viewsRestarted' && b > a))
    return restartWords(pair, frame);
  if (design === 'follower-replication') return trafficWords(effects, pair);
  if (design !== 'ticdc' || effects.some(({ figure }) => figure === 'lag' || figure === 'withoutService'))
    return null;
  const [lag] = pair.with.lags;
  return lag === undefined ? null : say.designs.effects.lagStayed(lag.worstUs);
}

/** By its scope if that tells it from the other clusters, else by its id. */
function nameOf({ id, params }: StreamRow, { streams }: Frame): string {
  const isUnique = streams.filter((other) => other.params.scope === params.scope).length === 1;
  return isUnique ? say.designs.sides[params.scope].inSentence : say.designs.cluster(id);
}

function restartWords(pair: Pair, frame: Frame): string {
  const counts = frame.streams.map((stream) => ({
    name: nameOf(stream, frame),
    count: pair.with.restarts.find(({ id }) => id === stream.id)?.views ?? 0,
  }));
  return say.designs.effects.restarted(counts);
}

function trafficWords(effects: readonly Effect[], { with: own, without }: Pair): string | null {
  const words = say.designs.effects;
  const effect = effects.find(({ figure }) => figure === 'crossZoneBytes');
  if (effect !== undefined) return words.trafficChanged(effect.a, effect.b);
  const [before, after] = [without.crossZoneBytes, own.crossZoneBytes];
  if (before === null || after === null) return null;
  if (Math.abs(after - before) <= TRAFFIC_SHARE * Math.min(before, after)) return words.trafficStayed(after);
  return after < before && own.impairment > without.impairment ? words.trafficImpaired(after) : null;
}

/** How many other views wait for one that was slowed, in each cluster; null until it is late itself. */
export function heldBackWords(told: Action | undefined, frame: Frame): string | null {
  if (told?.do !== 'slowView') return null;
  const waitsForIt = ({ cause }: StreamRow['views'][number]) =>
    cause?.says[0] === 'cause.view-slow' && cause.says[1] === told.view;
  const streams = frame.streams.filter(({ id }) => id === (told.stream ?? id));
  const isLate = streams.every(({ views }) =>
    views.some((view) => view.name === told.view && waitsForIt(view)),
  );
  if (!isLate) return null;
  const counts = streams.map((stream) => ({
    name: nameOf(stream, frame),
    count: stream.views.filter((view) => view.name !== told.view && waitsForIt(view)).length,
  }));
  return say.designs.effects.heldBack(counts);
}
