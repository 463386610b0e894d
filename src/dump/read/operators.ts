import type { Operator, Reading } from './reading.ts';

/** An operator as PD prints it, in `operator show` and in its log (pd: pkg/schedule/operator/operator.go). */
export function readOperator(text: string, into: Reading, logged: Partial<Operator> = {}): void {
  const name = /^"?([\w-]+)/.exec(text)?.[1];
  const region = /, region:(\d+)/.exec(text)?.[1];
  const step = /currentStep:(\d+)/.exec(text)?.[1];
  const steps = /steps:\[([^\]]*)\]/.exec(text)?.[1];
  if (name === undefined || region === undefined || step === undefined || steps === undefined) return;
  const end = (['finished', 'timeout'] as const).find((word) => text.includes(`) ${word}`)) ?? 'running';
  into.kinds.add('operator');
  into.operators.push({
    name,
    region: Number(region),
    step: Number(step),
    steps: stepsOf(steps),
    end,
    takesMs: null,
    ...logged,
  });
}

/** Numbered from v7.5 on. Before, commas part the steps, and also the changes within a joint step. */
function stepsOf(text: string): string[] {
  if (text.startsWith('0:{')) return [...text.matchAll(/:\{([^{}]*)\}/g)].map(([, step = '']) => step);
  const steps: string[] = [];
  for (const piece of text.split(', ')) {
    const belongs = /^(?:promote|demote)/.test(piece) && steps.at(-1)?.includes(' joint ') === true;
    steps.push(belongs ? `${steps.pop()}, ${piece}` : piece);
  }
  return steps;
}
