import type { PdOperator, ParsedText } from './parsed-text.ts';

const BETWEEN_STEPS =
  /, | (?=add (?:learner )?peer|promote learner|remove peer|transfer leader|(?:merge|split) region)/;

/**
 * Reads an operator as PD prints it in `operator show` and in its log (pd: pkg/schedule/operator/operator.go). Returns false if the text is
 * no operator, or is truncated before the operator's current step.
 */
export function readOperator(text: string, parsed: ParsedText, logged: Partial<PdOperator> = {}): boolean {
  const name = /^"?([\w-]+)/.exec(text)?.[1];
  const region = /, region:(\d+)/.exec(text)?.[1];
  const step = /currentStep:(\d+)/.exec(text)?.[1];
  const [, stepsText, closed] = /steps:\[([^\]]*)(\])?/.exec(text) ?? [];
  if (name === undefined || region === undefined || step === undefined || stepsText === undefined)
    return false;
  const steps = stepsOf(stepsText).slice(
    0,
    closed === undefined && !stepsText.startsWith('0:{') ? -1 : undefined,
  );
  if (closed === undefined && Number(step) >= steps.length) return false;
  const end = (['finished', 'timeout'] as const).find((word) => text.includes(`) ${word}`)) ?? 'running';
  parsed.kinds.add('operator');
  parsed.operators.push({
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

/**
 * Splits an operator's list of steps. From v7.5 on, steps are numbered. Before that, commas or just spaces separate the steps, and commas
 * also separate the changes within a joint step.
 */
function stepsOf(text: string): string[] {
  if (text.startsWith('0:{')) return [...text.matchAll(/:\{([^{}]*)\}/g)].map(([, step = '']) => step);
  const steps: string[] = [];
  for (const piece of text.split(BETWEEN_STEPS)) {
    const continuesJointStep =
      /^(?:promote|demote)/.test(piece) && steps.at(-1)?.includes(' joint ') === true;
    steps.push(continuesJointStep ? `${steps.pop()}, ${piece}` : piece);
  }
  return steps;
}
