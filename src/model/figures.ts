import type { Effect } from './outcome.ts';
import type { Report } from './report.ts';

/** One metric of two compared reports, `a` and `b`. A report that lacks the metric has null. */
export interface Figure {
  readonly name: string;
  readonly a: number | null;
  readonly b: number | null;
  /** The ratio `b / a` of the metric in the two reports; null if either value is missing or `a` is 0. */
  readonly ratio: number | null;
}

/** One side of a comparison: its changes, as command-line flags, and the resulting report. */
export interface ComparedVariant {
  readonly flags: string;
  readonly report: Report;
}

/** What `compare --json` prints. */
export interface CompareReport extends Pick<Report, 'scenario' | 'seed'> {
  readonly a: ComparedVariant;
  readonly b: ComparedVariant;
  /** The differences between the two compared runs that exceed chance; empty if there are none. */
  readonly effects: readonly Effect[];
  /** Every number of both reports, with no test of whether a difference is significant. */
  readonly figures: readonly Figure[];
}

export function compareReport(
  a: ComparedVariant,
  b: ComparedVariant,
  effects: readonly Effect[],
): CompareReport {
  const { scenario, seed } = a.report;
  const variantOf = ({ flags, report }: ComparedVariant) => ({ flags, report });
  return {
    scenario,
    seed,
    a: variantOf(a),
    b: variantOf(b),
    effects,
    figures: compareReportNumbers(a.report, b.report),
  };
}

/** Report fields that are not compared, because they describe the run's setup or the host machine. */
const UNCOMPARED_FIELDS: readonly string[] = ['seed', 'timers', 'wallMs'];

/** Pairs up every number of two reports by its path, with a reader's numbers under its id. A number that only one report has is included. */
export function compareReportNumbers(a: Report, b: Report): readonly Figure[] {
  const numbersOfA = numbersOf(a);
  const numbersOfB = numbersOf(b);
  const names = [...numbersOfA.keys(), ...[...numbersOfB.keys()].filter((name) => !numbersOfA.has(name))];
  return names.map((name) =>
    comparedFigure(name, numbersOfA.get(name) ?? null, numbersOfB.get(name) ?? null),
  );
}

export function comparedFigure(name: string, a: number | null, b: number | null): Figure {
  return { name, a, b, ratio: a === null || b === null || a === 0 ? null : b / a };
}

function numbersOf(report: Report): ReadonlyMap<string, number> {
  const numbersByPath = new Map<string, number>();
  const visit = (value: unknown, path: string) => {
    if (typeof value === 'number') numbersByPath.set(path, value);
    else if (typeof value === 'boolean') numbersByPath.set(path, value ? 1 : 0);
    else if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      for (const [name, inner] of Object.entries(value)) visit(inner, path === '' ? name : `${path}.${name}`);
    }
  };
  for (const [name, value] of Object.entries(report)) {
    if (!UNCOMPARED_FIELDS.includes(name)) visit(value, name);
    // Lists each `reads` workload's numbers next to the totals of reads, not after the long list of message kinds.
    if (name === 'outcome') for (const reader of report.reads ?? []) visit(reader, `reads.${reader.id}`);
  }
  for (const { views, restarts, ...stream } of report.streaming ?? []) {
    const path = `streaming.${stream.id}`;
    visit({ ...stream, viewsRestarted: new Set(restarts.flatMap(({ affected }) => affected)).size }, path);
    for (const { name, lagMs } of views) visit(lagMs, `${path}.views.${name}.lagMs`);
  }
  for (const check of report.checks) {
    if (check.violations > 0) numbersByPath.set(`violations.${check.id}`, check.violations);
  }
  return numbersByPath;
}
