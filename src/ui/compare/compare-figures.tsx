import type { Figure } from '../../model/figures.ts';
import { figuresOf } from '../../model/figures.ts';
import { decimal } from '../strings/format.ts';
import type { Report } from '../../model/report.ts';
import type { Sides } from '../state/comparison.ts';
import { say } from '../strings/index.ts';
import { figureWords } from './figure-words.ts';

/** They say again what `simMs` and `outcome.service.offered` say. */
const REPEATS = new Set(['outcome.atMs', 'outcome.service.latency.count']);
/** They say again what a reader's `answered` says. */
const READERS_REPEATS = /^reads\..*\.count$/;

/** Every figure of both reports, without a judgement. Those of single kinds of message, and the equal ones, are shown on demand. */
export function CompareFigures({ sides }: { sides: Sides }) {
  const words = say.compare;
  const figures = rowsOf(sides.a.report, sides.b.report);
  const different = figures.filter(({ a, b }) => a !== b);
  const equal = figures.filter(({ a, b }) => a === b);
  return (
    <section aria-label={words.figures} className="min-w-0 @3xl:row-span-2">
      <div className="mb-1 flex flex-wrap items-baseline justify-between gap-x-3">
        <h3 className="panel-title">{words.figures}</h3>
        <span className="text-2xs text-ink-2" aria-hidden="true">
          {words.sides.a} → <b className="font-semibold text-ink">{words.sides.b}</b>
        </span>
      </div>
      {different.length === 0 ? (
        <p className="chart-voice py-2 text-[15px] text-ink-2">{words.noDifference}</p>
      ) : (
        <Table figures={different.filter((figure) => !isOfMessage(figure))} />
      )}
      <p className="mt-1 text-2xs text-ink-2">
        {words.figuresNote} {sides.b.report.reads !== null && words.readersNote}
      </p>
      <Folded summary={words.byMessage} figures={different.filter(isOfMessage)} />
      <Folded summary={words.equal(equal.length)} figures={equal} />
    </section>
  );
}

function isOfMessage({ name }: Figure): boolean {
  return name.startsWith('traffic.byKind.');
}

function Folded({ summary, figures }: { summary: string; figures: readonly Row[] }) {
  if (figures.length === 0) return null;
  return (
    <details className="mt-1 text-xs text-ink-2">
      <summary className="cursor-pointer py-1">{summary}</summary>
      <Table figures={figures} />
    </details>
  );
}

interface Row extends Figure {
  /** The reports have true or false there, which a figure gives as 1 or 0. */
  readonly isYesNo: boolean;
}

function rowsOf(a: Report, b: Report): Row[] {
  return figuresOf(a, b)
    .filter(({ name }) => !REPEATS.has(name) && !READERS_REPEATS.test(name))
    .map((figure) => ({
      ...figure,
      isYesNo: [a, b].some((report) => typeof valueAt(report, figure.name) === 'boolean'),
    }));
}

function valueAt(report: Report, path: string): unknown {
  return path
    .split('.')
    .reduce<unknown>((value, name) => (value as Record<string, unknown> | null | undefined)?.[name], report);
}

/** The rows stand side by side, so that a low dock shows the first of them across its width. */
function Table({ figures }: { figures: readonly Row[] }) {
  const { columns } = say.compare;
  return (
    <table className="block text-2xs">
      <thead className="sr-only">
        <tr>
          <th>{columns.figure}</th>
          <th>{columns.a}</th>
          <th>{columns.b}</th>
        </tr>
      </thead>
      <tbody className="grid grid-cols-[repeat(auto-fill,minmax(260px,1fr))] gap-x-6">
        {figures.map((figure) => (
          <tr
            key={figure.name}
            className="flex items-baseline gap-1 border-t border-hairline py-[2px]"
            title={figure.name}
          >
            <th scope="row" className="min-w-0 flex-1 text-left font-normal break-words text-ink-2">
              {figureWords(figure.name)}
            </th>
            <td className="num text-ink-2 after:ml-1 after:font-sans after:content-['→']">
              {cell(figure.a, figure.isYesNo)}
            </td>
            <td className="num font-semibold text-ink">{cell(figure.b, figure.isYesNo)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function cell(value: number | null, isYesNo: boolean): string {
  if (value === null) return '–';
  if (isYesNo) return value === 1 ? say.compare.yes : say.compare.no;
  if (Number.isInteger(value)) return decimal(value, 0);
  // What a short run's reads cost is a small part of a cent.
  if (Math.abs(value) < 0.001) return decimal(value, 9);
  return decimal(value, Math.abs(value) < 10 ? 3 : 1);
}
