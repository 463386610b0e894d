import { rootCausesOf } from '../../model/cause.ts';
import { worstDisruptionsFirst } from '../../model/disruption.ts';
import type { Disruption } from '../../model/disruption.ts';
import type { Frame } from '../../model/frame.ts';
import type { Effect } from '../../model/outcome.ts';
import { isReadClientEffect } from '../../model/outcome.ts';
import { describeCause } from '../base/cause-text.ts';
import { isEffectForTheWorse, isLastingReadEffect } from './effect.ts';
import type { MeasuredExperiment } from './effect.ts';

const CAUSES_MAX = 2;

/** Describes the known causes of the waits and the lag that a comparison of the runs with and without a click has found. */
export function effectCauseTexts({ effects, costs }: MeasuredExperiment, frame: Frame): string[] {
  const worstDisruptions = effects
    .filter((effect) => isEffectForTheWorse(effect) && !isLastingReadEffect(effect, frame))
    .flatMap((effect) => worstDisruptionsFirst(costs).find((cost) => isBehind(cost, effect)) ?? []);
  // Rank the causes: first the main cause of each worsened metric, then the secondary causes.
  const rankedCauses = [0, 1].flatMap((place) =>
    worstDisruptions.flatMap(({ causes }) => causes[place] ?? []),
  );
  const sentences = rankedCauses.map((cause) =>
    rootCausesOf(cause).map((statement) => describeCause(statement, frame)),
  );
  return [...new Set(sentences.flat())].slice(0, Math.max(CAUSES_MAX, sentences[0]?.length ?? 0));
}

function isBehind({ of, id, peak }: Disruption, effect: Effect): boolean {
  if (effect.figure === 'lag') return peak !== null && id === effect.subject;
  if (isReadClientEffect(effect)) return of === 'reader' && id === effect.subject;
  return of === 'writes' && (effect.figure === 'withoutService' || effect.figure === 'failedWrites');
}
