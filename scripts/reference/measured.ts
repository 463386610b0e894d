import { must } from '../../src/base/assert.ts';
import { roundToTenth } from '../../src/scenario/published/simulated.ts';
import { valuesText, type Value } from '../../tests/real-cluster/agreement.ts';
import { countsOf } from '../../tests/real-cluster/counts.ts';
import { DIFFERENCES } from '../../tests/real-cluster/differences.ts';
import { PREDICTED_FIGURES, PREDICTED_SERIES, RECORDED_FIGURES } from '../../tests/real-cluster/recorded.ts';
import { table } from './markdown.ts';

function textOf(values: readonly Value[], unit: string): string {
  const text = valuesText(values.map((value) => (typeof value === 'number' ? roundToTenth(value) : value)));
  return text === 'never' ? 'not seen' : `${text} ${unit}`.trim();
}

function differencesSection(): string {
  const rows = DIFFERENCES.flatMap(({ figures: [first], shown, reason }) => {
    if (shown === undefined) return [];
    const { real } = must(
      RECORDED_FIGURES.find(({ id }) => id === first),
      first,
    );
    return [[shown.what, textOf(real, shown.unit), textOf(shown.today, shown.unit), reason]];
  });
  return table(['case', 'real', 'Raftide', 'reason'], rows);
}

function predictionsSection(): string {
  const cellOf = (figures: typeof RECORDED_FIGURES) => {
    const { predicted, judged } = countsOf(figures);
    return `${predicted} of ${judged}`;
  };
  const rows = PREDICTED_SERIES.map(({ title, release, figures }) => [title, release, cellOf(figures)]);
  return table(
    ['experiments', 'predicted by', 'agreed'],
    [...rows, ['All', '', `**${cellOf(PREDICTED_FIGURES)}**`]],
  );
}

/** The generated sections of docs/validation.md about the real cluster, by name. */
export function measuredSections(): Record<string, string> {
  const { today, judged } = countsOf(RECORDED_FIGURES);
  return {
    today: `**Today, ${today} of ${judged} measurements agree** with real clusters of TiKV, PD, TiDB, TiCDC and TiKV-CDC.`,
    differences: differencesSection(),
    predictions: predictionsSection(),
  };
}
