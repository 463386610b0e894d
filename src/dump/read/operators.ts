import type { Operator, Reading } from './reading.ts';

const BETWEEN_STEPS =
  /, | (?=add (?:learner )?peer|promote learner|remove peer|transfer leader|(?:merge|split) region)/;

/** An operator as PD prints it, in `operator show` and in its log (pd: pkg/schedule/operator/operator.go). False when it is cut before the step that it has reached. */
export function readOperator(text: string, into: Reading, logged: Partial<Operator> = {}): boolean {
  const name = /^"?([\w-]+)/.exec(text)?.[1];
  const region = /, region:(\d+)/.exec(text)?.[1];
  const step = /currentStep:(\d+)/.exec(text)?.[1];
  const [, listed, closed] = /steps:\[([^\]]*)(\])?/.exec(text) ?? [];
  if (name === undefined || region === undefined || step === undefined || listed === undefined) return false;
  const steps = stepsOf(listed).slice(0, closed === undefined && !listed.startsWith('0:{') ? -1 : undefined);
  if (closed === undefined && Number(step) >= steps.length) return false;
  const end = (['finished', 'timeout'] as const).find((word) => text.includes(`) ${word}`)) ?? 'running';
  into.kinds.add('operator');
  into.operators.push({
    name,
    region: Number(region),
    step: Number(step),
    steps,
    end,
    takesMs: null,
    atMs: null,
    ...logged,
  });
  return true;
}

/** Numbered from v7.5 on. Before, commas or only blanks part the steps, and commas also the changes within a joint step. */
function stepsOf(text: string): string[] {
  if (text.startsWith('0:{')) return [...text.matchAll(/:\{([^{}]*)\}/g)].map(([, step = '']) => step);
  const steps: string[] = [];
  for (const piece of text.split(BETWEEN_STEPS)) {
    const belongs = /^(?:promote|demote)/.test(piece) && steps.at(-1)?.includes(' joint ') === true;
    steps.push(belongs ? `${steps.pop()}, ${piece}` : piece);
  }
  return steps;
}
