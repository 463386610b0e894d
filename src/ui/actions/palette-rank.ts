/**
 * Scores a palette row against the search text, from 0 (no match) to 1 (best). `value` is the row's label, then a tab and extra search
 * terms.
 */
export function paletteMatchScore(value: string, sought: string): number {
  const text = value.toLowerCase();
  const wanted = sought.trim().toLowerCase();
  if (text.startsWith(wanted)) return 1;
  const [words = ''] = text.split('\t');
  if (` ${words}`.includes(` ${wanted}`)) return 0.9;
  if (words.includes(wanted)) return 0.8;
  // Match the search terms in any order, and also in the extra terms after the label. Scattered letters do not match.
  const parts = wanted.split(/\s+/);
  if (parts.every((part) => words.includes(part))) return 0.6;
  return parts.every((part) => text.includes(part)) ? 0.4 : 0;
}
