import type { Effect } from './outcome.ts';
import type { Report } from './report.ts';

/** A number that two reports have, or one of them. */
export interface Figure {
  readonly name: string;
  readonly a: number | null;
  readonly b: number | null;
  /** b to a; null where one of them has no figure or a is 0. */
  readonly ratio: number | null;
}

/** One side of a comparison: what it changes, as flags of the command line, and what came of it. */
export interface Variant {
  readonly flags: string;
  readonly report: Report;
}

/** What `compare --json` prints. */
export interface CompareReport extends Pick<Report, 'scenario' | 'seed'> {
  readonly a: Variant;
  readonly b: Variant;
  /** What differs beyond chance; empty when nothing does. */
  readonly effects: readonly Effect[];
  /** Every number of both reports, judged by nobody. */
  readonly figures: readonly Figure[];
}

export function compareReport(a: Variant, b: Variant, effects: readonly Effect[]): CompareReport {
  const { scenario, seed } = a.report;
  const variantOf = ({ flags, report }: Variant) => ({ flags, report });
  return {
    scenario,
    seed,
    a: variantOf(a),
    b: variantOf(b),
    effects,
    figures: figuresOf(a.report, b.report),
  };
}

/** Said of the run as a whole or of this machine: nothing to compare. */
const APART: readonly string[] = ['seed', 'timers', 'wallMs'];

/** Every number of two reports under its path, a reader's under its id; a figure that only one of them has is there too. */
export function figuresOf(a: Report, b: Report): readonly Figure[] {
  const left = numbersOf(a);
  const right = numbersOf(b);
  const names = [...left.keys(), ...[...right.keys()].filter((name) => !left.has(name))];
  return names.map((name) => figureOf(name, left.get(name) ?? null, right.get(name) ?? null));
}

export function figureOf(name: string, a: number | null, b: number | null): Figure {
  return { name, a, b, ratio: a === null || b === null || a === 0 ? null : b / a };
}

function numbersOf(report: Report): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  const visit = (value: unknown, path: string) => {
    if (typeof value === 'number') found.set(path, value);
    else if (typeof value === 'boolean') found.set(path, value ? 1 : 0);
    else if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      for (const [name, inner] of Object.entries(value)) visit(inner, path === '' ? name : `${path}.${name}`);
    }
  };
  for (const [name, value] of Object.entries(report)) {
    if (!APART.includes(name)) visit(value, name);
    // Beside their sums in the outcome, and not behind every kind of message.
    if (name === 'outcome') for (const reader of report.reads ?? []) visit(reader, `reads.${reader.id}`);
  }
  for (const { views, restarts, ...stream } of report.streaming ?? []) {
    const path = `streaming.${stream.id}`;
    visit({ ...stream, viewsRestarted: new Set(restarts.flatMap(({ affected }) => affected)).size }, path);
    for (const { name, lagMs } of views) visit(lagMs, `${path}.views.${name}.lagMs`);
  }
  for (const check of report.checks) {
    if (check.violations > 0) found.set(`violations.${check.id}`, check.violations);
  }
  return found;
}
