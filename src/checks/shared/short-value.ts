import { excerpt } from '../../model/excerpt.ts';

const CHARS_MAX = 24;

/** Shortens a value for a violation's message. Keeps its beginning, unless the `other` value that it is compared with begins the same way. */
export function shortValue(value: string | null, other: string | null = null): string | null {
  return value === null ? null : excerpt(value, CHARS_MAX, [other]);
}

export function shortValuePair(a: string | null, b: string | null): readonly [string | null, string | null] {
  return [shortValue(a, b), shortValue(b, a)];
}
