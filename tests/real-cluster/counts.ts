import { agrees } from './agreement.ts';
import { differenceOf } from './differences.ts';
import type { RecordedFigure } from './recorded.ts';

/** Counts the judged figures, those that were predicted correctly before the real runs, and those that agree today. */
export function countsOf(figures: readonly RecordedFigure[]) {
  const judged = figures.filter(({ type }) => type !== 'info');
  return {
    judged: judged.length,
    predicted: judged.filter(({ type, real, predicted }) => agrees(type, real, predicted)).length,
    today: judged.filter(({ id }) => differenceOf(id) === undefined).length,
  };
}
