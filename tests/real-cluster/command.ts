import { valuesText } from './agreement.ts';
import { compare, EXPERIMENT_IDS, surpriseOf, type ComparedFigure } from './compare.ts';
import { differenceOf } from './differences.ts';
import { SERIES } from './recorded.ts';

function linesOf(figure: ComparedFigure): string[] {
  const { id, verdict, real, today } = figure;
  const reason = differenceOf(id)?.reason;
  const values = `real ${valuesText(real).padEnd(16)}  today ${valuesText(today)}`;
  return [
    `${verdict.padEnd(11)}${id.padEnd(42)} ${values}`,
    ...(reason ? [`${''.padEnd(13)}${reason}`] : []),
  ];
}

function countText(figures: readonly ComparedFigure[]): string {
  const judged = figures.filter(({ verdict }) => verdict !== 'not judged');
  return `${judged.filter(({ verdict }) => verdict === 'agrees').length} of ${judged.length} agree`;
}

/** Plays these experiments, or all, and prints each real figure beside today's. Returns the exit code. */
export function validate(ids: readonly string[], output: Pick<Console, 'log' | 'error'>): number {
  const unknown = ids.find((id) => !EXPERIMENT_IDS.includes(id));
  if (unknown !== undefined) {
    output.error(`validate: no experiment "${unknown}"; expected any of ${EXPERIMENT_IDS.join(', ')}`);
    return 2;
  }
  const compared: ComparedFigure[] = [];
  for (const id of ids.length > 0 ? new Set(ids) : EXPERIMENT_IDS) {
    const figures = compare(id);
    output.log(`${figures.flatMap(linesOf).join('\n')}\n`);
    compared.push(...figures);
  }
  for (const { title, figures } of SERIES) {
    const played = compared.filter(({ id }) => figures.some((figure) => figure.id === id));
    if (played.length > 0) output.log(`${title}: ${countText(played)}`);
  }
  output.log(`In all: ${countText(compared)}`);
  const surprising = compared.filter((figure) => surpriseOf(figure) !== null);
  for (const figure of surprising) output.error(`${figure.id} ${surpriseOf(figure)}`);
  return surprising.length > 0 ? 1 : 0;
}
