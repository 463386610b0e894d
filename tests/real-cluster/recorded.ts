import type { FigureType, Value } from './agreement.ts';
import CUTS from './recorded/cuts.json' with { type: 'json' };
import PROCESSES from './recorded/processes.json' with { type: 'json' };
import TICDC from './recorded/ticdc.json' with { type: 'json' };
import TICDC_STOPS from './recorded/ticdc-stops.json' with { type: 'json' };
import TRANSACTIONS from './recorded/transactions.json' with { type: 'json' };
import VARIATIONS from './recorded/variations.json' with { type: 'json' };

export interface RecordedFigure {
  /** The experiment's id, a dot, and the figure's name. */
  readonly id: string;
  readonly type: FigureType;
  /** The figure's value in each repetition of the experiment on the real cluster. */
  readonly real: readonly Value[];
  /** The figure's predicted value for each seed, from the release before the real runs; empty if there was no prediction. */
  readonly predicted: readonly Value[];
}

type RecordedFile = Record<string, Omit<RecordedFigure, 'id' | 'type'> & { readonly type: string }>;

const figuresIn = (file: RecordedFile): RecordedFigure[] =>
  Object.entries(file).map(([id, figure]) => ({ ...figure, id, type: figure.type as FigureType }));

/** The series of real runs, each with the release that predicted it, or null if none could play it. */
export const SERIES = [
  {
    title: 'Raw keys: splits, merges and failing processes',
    release: '0.4.0',
    figures: figuresIn(PROCESSES),
  },
  { title: 'Raw keys: network cuts and PD’s schedulers', release: '0.6.0', figures: figuresIn(CUTS) },
  { title: 'Transactions', release: '0.8.0', figures: figuresIn(TRANSACTIONS) },
  { title: 'Transactions: later variations', release: '0.8.0', figures: figuresIn(VARIATIONS) },
  { title: 'TiDB and TiCDC', release: '0.10.0', figures: figuresIn(TICDC) },
  {
    title: 'TiDB and TiCDC: SIGTERM, and two remedies in a row',
    release: null,
    figures: figuresIn(TICDC_STOPS),
  },
];

export const PREDICTED_SERIES = SERIES.flatMap(({ release, ...rest }) =>
  release === null ? [] : { release, ...rest },
);

export const PREDICTED_FIGURES = PREDICTED_SERIES.flatMap(({ figures }) => figures);

export const RECORDED_FIGURES = SERIES.flatMap(({ figures }) => figures);

export const experimentOf = (figureId: string): string => figureId.slice(0, figureId.indexOf('.'));
