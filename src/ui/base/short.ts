import { differ, excerpt, isInnerExcerpt } from '../../model/excerpt.ts';
import { withoutPadding } from '../strings/format.ts';

/** A value in at most 17 letters, which tell it from the `others` that are shown with it. */
export function short(value: string, others: readonly (string | null)[] = []): string {
  // A violation may quote this value from its middle. Then the value is shown by that part everywhere.
  const parts = others.flatMap((other) => (other !== null && isInnerExcerpt(other, value) ? other : []));
  const [part = value] = value.startsWith('…') ? [] : parts.sort((a, b) => b.length - a.length);
  const text = withoutPadding(part, others);
  return text.length > 16 ? excerpt(text, 15, others) : text;
}

/** A row of the bank is told by its balance. Null for any other value, and if one of the `others` is another row with that balance. */
export function asBalance(value: string, others: readonly string[]): string | null {
  const read = (text: string) => /^(?:balance|amount)=(-?\d+)(?: |$)/.exec(text)?.[1] ?? null;
  return others.some((other) => differ(other, value) && read(other) === read(value)) ? null : read(value);
}

/** A key can be kilobytes long. A sentence has at most 32 letters of it, which tell it from the `others`. */
export const keyInSentence = (key: string, others: readonly string[] = []): string =>
  excerpt(key, 32, others);

/** A workload's long key is known by its first two letters, which place it. */
export function shortKey(key: string): string {
  return key.length > 8 ? `${key.slice(0, /^[a-z]{2}-/.test(key) ? 2 : 6)}…` : key;
}
