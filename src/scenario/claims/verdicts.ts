import { OVERHEAD_GOAL_PERCENT } from '../library/designs.ts';
import type { ClaimId } from './links.ts';
import MEASURED from './measured.json' with { type: 'json' };

/** The measured figures of each claim, as `tests/figures/claims.test.ts` records them. */
type ClaimFigures = typeof MEASURED;

/** `unknown` means that the figure rests on an assumption of the model, and says little about a real cluster. */
type Verdict = 'holds' | 'partly' | 'fails' | 'unknown';

/** The wording of each claim in one language. */
export type ClaimWords = {
  readonly [Id in ClaimId]: {
    readonly claim: string;
    /** States the figures that the claim's link shows. `e2e/claims.spec.ts` looks for each of its numbers there. */
    readonly figure: (figures: ClaimFigures[Id]) => string;
    /** States figures from other moments or other runs, as a sentence, or as a table whose first row has the headings. */
    readonly more?: (figures: ClaimFigures[Id]) => string | readonly (readonly string[])[];
    readonly simplified: string;
  };
};

const holdsIf = (isTrue: boolean): Verdict => (isTrue ? 'holds' : 'fails');

/** Judges CDC's overhead against its goal. Only a miss on idle stores counts as failing: any other figure rests on assumed CPU times. */
const ofOverhead = ({ percent }: { percent: number }): Verdict =>
  Math.abs(percent) < OVERHEAD_GOAL_PERCENT ? 'unknown' : 'fails';

const BANK_SUM = 1_000;

const JUDGES: { readonly [Id in ClaimId]: (figures: ClaimFigures[Id]) => Verdict } = {
  maxTs: ({ failing }) => holdsIf(failing === 0),
  secondValue: ({ wrong, linked }) => holdsIf(wrong + linked.wrong === 0),
  backup: ({ wrong }) => holdsIf(wrong === 0),
  rawLag: ({ productionS }) => holdsIf(productionS < 60),
  latency: ofOverhead,
  throughput: ofOverhead,

  watermark: ({ disordered, sum }) => holdsIf(disordered === 0 && sum === BANK_SUM),
  commitOrder: ({ expected, replaySum, finalSum }) =>
    finalSum === expected && replaySum !== expected ? 'partly' : holdsIf(finalSum === expected),
  duplicates: ({ repeated, rows, equal }) => holdsIf(repeated > 0 && equal === rows),
  sinks: ({ targets, equal }) => holdsIf(equal === targets),
  moves: ({ tables, captures, most }) => holdsIf(most === Math.ceil(tables / captures)),
  failover: ({ lacking }) => holdsIf(lacking === 0),

  tsoMap: ({ syncpoints, unequal }) => holdsIf(syncpoints > 0 && unequal === 0),
  rollBack: ({ sum, equal }) => holdsIf(equal && sum === BANK_SUM),
  undoSql: ({ equal }) => holdsIf(equal),
  rpo: ({ undoS, redoS }) => (undoS > redoS ? 'partly' : 'holds'),
  // No RTO can pass or fail: the design only plans to measure it, and a real undo's time depends on the amount of data.
  rto: () => 'unknown',

  slowView: ({ partialS, globalS }) => holdsIf(partialS < globalS),
  barrierStream: ({ streamS, unaryS }) => holdsIf(streamS < unaryS),
  viewLog: ({ upstreamS, slowS }) => holdsIf(upstreamS < slowS),
  policies: ({ each }) => (each.every(({ sum }) => sum === BANK_SUM) ? 'holds' : 'partly'),
  unconnected: ({ views, restarted }) => holdsIf(restarted < views),
  connected: ({ restarted, restartedGlobally }) => holdsIf(restarted < restartedGlobally),

  traffic: ({ savedPercent }) => holdsIf(savedPercent > 0),
  ownLog: ({ writeMs, writeWithoutMs }) => holdsIf(writeMs <= writeWithoutMs),
  deadAgent: ({ failed }) => holdsIf(failed === 0),
  zones: ({ beforeKb, movedKb }) => holdsIf(movedKb <= beforeKb),
  diskRead: ({ reads, p99Ms, p99BeforeMs }) => holdsIf(reads > 0 && p99Ms < 2 * p99BeforeMs),
};

/** Returns a claim's row, for the page and for the manual. */
export function claimRowOf<Id extends ClaimId>(id: Id, words: ClaimWords) {
  const { claim, figure, more, simplified } = words[id];
  return {
    claim,
    figure: figure(MEASURED[id]),
    more: more?.(MEASURED[id]),
    verdict: JUDGES[id](MEASURED[id]),
    simplified,
  };
}
