import { withoutPadding } from '../strings/format.ts';

export function short(value: string): string {
  const text = withoutPadding(value);
  return text.length > 16 ? `${text.slice(0, 15)}…` : text;
}

/** A workload's long key is known by its first two letters, which place it. */
export function shortKey(key: string): string {
  return key.length > 8 ? `${key.slice(0, /^[a-z]{2}-/.test(key) ? 2 : 6)}…` : key;
}
