import { textsDiffer, excerpt, isMidTextExcerptOf } from '../../model/excerpt.ts';
import { valueWithoutPadding } from '../strings/format.ts';

/** Shortens a value to at most 17 characters, chosen to distinguish it from the `others` that are shown with it. */
export function shortValue(value: string, others: readonly (string | null)[] = []): string {
  // A violation may quote an excerpt from the middle of this value. Then the value is shown as that excerpt everywhere.
  const parts = others.flatMap((other) => (other !== null && isMidTextExcerptOf(other, value) ? other : []));
  const [part = value] = value.startsWith('…') ? [] : parts.sort((a, b) => b.length - a.length);
  const text = valueWithoutPadding(part, others);
  return text.length > 16 ? excerpt(text, 15, others) : text;
}

/**
 * Returns the balance in a row of the bank workload, as a short form of the row. Null for any other value, and if one of the `others` is a
 * different row with the same balance.
 */
export function balanceOfBankRow(value: string, others: readonly string[]): string | null {
  const extractAmount = (text: string) => /^(?:balance|amount)=(-?\d+)(?: |$)/.exec(text)?.[1] ?? null;
  return others.some((other) => textsDiffer(other, value) && extractAmount(other) === extractAmount(value))
    ? null
    : extractAmount(value);
}

/** Shortens a key, which can be kilobytes long, to at most 32 characters, plus ellipses, that distinguish it from the `others`. */
export const keyInSentence = (key: string, others: readonly string[] = []): string =>
  excerpt(key, 32, others);

/**
 * Shortens a key of more than 8 characters. A workload's key keeps only its first two letters, which determine its position in the key
 * space.
 */
export function shortKey(key: string): string {
  return key.length > 8 ? `${key.slice(0, /^[a-z]{2}-/.test(key) ? 2 : 6)}…` : key;
}
