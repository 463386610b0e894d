import { agrees } from './agreement.ts';
import { differenceOf } from './differences.ts';
import type { RecordedFigure } from './recorded.ts';

/** How many of the figures are judged, how many were predicted, and how many agree today: all but the known differences. */
export function countsOf(figures: readonly RecordedFigure[]) {
  const judged = figures.filter(({ type }) => type !== 'info');
  return {
    judged: judged.length,
    predicted: judged.filter(({ type, real, predicted }) => agrees(type, real, predicted)).length,
    today: judged.filter(({ id }) => differenceOf(id) === undefined).length,
  };
}
