import { formatArgument } from '../../model/arguments.ts';

/** Formats a path such as `['cluster', 'stores', 1, 'az']` as `cluster.stores[1].az`. A long or unprintable name is shortened and escaped. */
export function pathText(path: readonly unknown[]): string {
  let text = '';
  for (const step of path) {
    if (typeof step === 'number') text += `[${step}]`;
    else
      text += `${text === '' ? '' : '.'}${/^[^\p{C}\p{Zl}\p{Zp}]{0,60}$/u.test(String(step)) ? String(step) : formatArgument(step)}`;
  }
  return text;
}

export type Path = readonly (string | number)[];

export function expectedError(path: Path, what: string, got: unknown): string {
  return `${pathText(path)}: expected ${what}, got ${JSON.stringify(got)}`;
}

/** Returns the index of the first value that repeats an earlier one; −1 if all differ. */
export function firstDuplicate(values: readonly string[]): number {
  return values.findIndex((value, i) => values.indexOf(value) < i);
}
