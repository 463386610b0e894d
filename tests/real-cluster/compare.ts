import { must } from '../../src/base/assert.ts';
import { agrees, valuesText, type Value } from './agreement.ts';
import { differenceOf } from './differences.ts';
import { valueOf, type Figures } from './figure.ts';
import { RAW_EXPERIMENTS } from './raw/experiments.ts';
import { playRaw } from './raw/play.ts';
import { experimentOf, RECORDED_FIGURES, type RecordedFigure } from './recorded.ts';
import { TICDC_EXPERIMENTS } from './ticdc/experiments.ts';
import { TICDC_FIGURES } from './ticdc/figures.ts';
import { playTicdc } from './ticdc/play.ts';
import { TXN_EXPERIMENTS } from './txn/experiments.ts';
import { playTxn } from './txn/play.ts';

const SEEDS = [1, 2, 3, 4, 5];

export interface ComparedFigure extends RecordedFigure {
  /** The figure's value in the current simulator, for each seed. */
  readonly today: readonly Value[];
  readonly verdict: 'agrees' | 'differs' | 'not judged';
}

function compareRuns<Run>(
  id: string,
  figures: Figures<Run> | undefined,
  play: (seed: number) => Run,
): ComparedFigure[] {
  const runs = SEEDS.map(play);
  return RECORDED_FIGURES.filter((recorded) => experimentOf(recorded.id) === id).map((recorded) => {
    const figure = must(figures?.[recorded.id.slice(id.length + 1)], `function for ${recorded.id}`);
    const today = runs.map((run) => valueOf(figure, run));
    if (recorded.type === 'info') return { ...recorded, today, verdict: 'not judged' };
    return {
      ...recorded,
      today,
      verdict: agrees(recorded.type, recorded.real, today) ? 'agrees' : 'differs',
    };
  });
}

export const EXPERIMENT_IDS = [...RAW_EXPERIMENTS, ...TXN_EXPERIMENTS, ...TICDC_EXPERIMENTS].map(
  ({ id }) => id,
);

/** Plays an experiment on every seed, and returns each of its recorded figures with today's values. */
export function compare(id: string): ComparedFigure[] {
  const raw = RAW_EXPERIMENTS.find((each) => each.id === id);
  if (raw) return compareRuns(id, raw.figures, (seed) => playRaw(raw, seed));
  const ticdc = TICDC_EXPERIMENTS.find((each) => each.id === id);
  if (ticdc) return compareRuns(id, TICDC_FIGURES, (seed) => playTicdc(ticdc, seed));
  const txn = must(
    TXN_EXPERIMENTS.find((each) => each.id === id),
    `experiment ${id}`,
  );
  return compareRuns(id, txn.figures, (seed) => playTxn(txn, seed));
}

/** Returns how a figure contradicts the list of known differences from the real cluster; null if it does not. */
export function surpriseOf({ id, type, verdict, today }: ComparedFigure): string | null {
  const known = differenceOf(id);
  if (known === undefined) return verdict === 'differs' ? 'differs, and is no known difference' : null;
  if (verdict !== 'differs') return 'agrees now, but is listed as a difference';
  if (today.includes(null)) return 'could not be measured';
  const stated = known.figures[0] === id ? known.shown?.today : undefined;
  return stated && !agrees(type, today, stated)
    ? `is no longer ${valuesText(stated)}, as its difference says`
    : null;
}
