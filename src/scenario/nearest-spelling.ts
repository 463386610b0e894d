import { distance as editDistance } from 'fastest-levenshtein';

/** Up to `limit` of `candidates` that a person who typed `word` may have meant, best first. */
export function nearestSpellings(word: string, candidates: readonly string[], limit = 3): string[] {
  const wanted = word.toLowerCase();
  const scored: { candidate: string; distance: number }[] = [];
  for (const candidate of candidates) {
    const name = candidate.toLowerCase();
    const shorter = Math.min(name.length, wanted.length);
    const contained = shorter >= 3 && (name.includes(wanted) || wanted.includes(name));
    const edits = sameLetters(wanted, name) ? 1 : editDistance(wanted, name);
    const distance = contained ? Math.min(edits, 2) : edits;
    if (!contained && distance > Math.max(1, Math.floor(name.length / 3))) continue;
    const rest = Math.abs(name.length - wanted.length);
    scored.push({ candidate, distance: distance * 100 + rest });
  }
  scored.sort((a, b) => a.distance - b.distance || (a.candidate < b.candidate ? -1 : 1));
  return scored.slice(0, limit).map((entry) => entry.candidate);
}

/** `(did you mean a, b?)` with a leading space, or the empty string when nothing is near. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  // Suggest nothing if the word is itself a candidate: it is spelled correctly, and only used in the wrong place.
  const near = candidates.includes(word) ? [] : nearestSpellings(word, candidates);
  return near.length === 0 ? '' : ` (did you mean ${near.join(' or ')}?)`;
}

/** True if two words have the same letters in any order, which is the commonest typo. */
function sameLetters(a: string, b: string): boolean {
  return a.length === b.length && sortedLetters(a) === sortedLetters(b);
}

function sortedLetters(word: string): string {
  return word.split('').sort().join('');
}
