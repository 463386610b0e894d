/** The number of characters that an excerpt keeps before the position at which two texts differ. */
const CONTEXT_CHARS = 8;

const stripEllipsis = (text: string): string => text.replace(/…$/, '');

/** True if two texts certainly differ. Either may have been truncated, and then ends in `…`. */
export function textsDiffer(a: string, b: string): boolean {
  const isCutFrom = (cut: string, whole: string) => cut.endsWith('…') && whole.startsWith(stripEllipsis(cut));
  return a !== b && !isCutFrom(a, b) && !isCutFrom(b, a);
}

/**
 * Shortens a text to at most `max` characters, plus a `…` at each cut. Keeps the beginning, or, if one of `others` begins the same way, the
 * part where the two differ.
 */
export function excerpt(text: string, max: number, others: readonly (string | null)[] = []): string {
  if (text.length <= max) return text;
  const letters = Array.from(text);
  if (letters.length <= max) return text;
  const differenceIndexes = others.flatMap((other) => {
    if (other === null || !textsDiffer(text, other)) return [];
    const otherLetters = Array.from(other);
    const differenceIndex = letters.findIndex((letter, i) => letter !== otherLetters[i]);
    return differenceIndex < 0 ? letters.length : differenceIndex;
  });
  const place = Math.max(0, ...differenceIndexes);
  const from = place < max ? 0 : place - CONTEXT_CHARS;
  return `${from > 0 ? '…' : ''}${letters.slice(from, from + max).join('')}${from + max < letters.length ? '…' : ''}`;
}

/** Whether `part` can be an {@link excerpt} of `text` that leaves out its beginning. */
export function isMidTextExcerptOf(part: string, text: string): boolean {
  if (!part.startsWith('…') || part.length <= CONTEXT_CHARS) return false;
  return part.endsWith('…') ? text.includes(stripEllipsis(part.slice(1))) : text.endsWith(part.slice(1));
}
