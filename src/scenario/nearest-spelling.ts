import { distance as editDistance } from 'fastest-levenshtein';

/** Up to `limit` of `candidates` that a person who typed `word` may have meant, best first. */
export function nearestSpellings(word: string, candidates: readonly string[], limit = 3): string[] {
  const lowerCaseWord = word.toLowerCase();
  const scoredCandidates: { candidate: string; distance: number }[] = [];
  for (const candidate of candidates) {
    const name = candidate.toLowerCase();
    const shorterLength = Math.min(name.length, lowerCaseWord.length);
    const isSubstring = shorterLength >= 3 && (name.includes(lowerCaseWord) || lowerCaseWord.includes(name));
    const edits = sameLetters(lowerCaseWord, name) ? 1 : editDistance(lowerCaseWord, name);
    const distance = isSubstring ? Math.min(edits, 2) : edits;
    if (!isSubstring && distance > Math.max(1, Math.floor(name.length / 3))) continue;
    const lengthDifference = Math.abs(name.length - lowerCaseWord.length);
    scoredCandidates.push({ candidate, distance: distance * 100 + lengthDifference });
  }
  scoredCandidates.sort((a, b) => a.distance - b.distance || (a.candidate < b.candidate ? -1 : 1));
  return scoredCandidates.slice(0, limit).map((entry) => entry.candidate);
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
