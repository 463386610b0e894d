import { TERMS } from '../strings/terms.ts';
import type { Term, TermId } from '../strings/terms.ts';

/** A fragment of a sentence. `term` is the glossary term that the fragment names, or null for plain text. */
export interface TextOrTermPiece {
  readonly text: string;
  readonly term: TermId | null;
}

const ALL_TERMS: readonly Term[] = TERMS;
const TERM_ID_BY_NAME: ReadonlyMap<string, TermId> = new Map(
  ALL_TERMS.flatMap(({ id, names, zh = [] }) =>
    [...names, ...zh].map((name) => [name.toLowerCase(), id] as const),
  ),
);

const namesPattern = (names: readonly string[]) =>
  names
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`))
    .join('|');
const LINKED_TERMS = ALL_TERMS.filter(({ plain }) => plain !== true);
/** Phrases that contain a glossary term but mean something else. They are matched as a whole, and so skipped. */
const NO_TERMS = ['object store', 'split vote'];
/** Matches glossary terms: whole words in Latin letters, and anywhere in Chinese, which has no spaces between words. */
const TERM_PATTERN = new RegExp(
  String.raw`(?<![\w-])(?:${namesPattern([...LINKED_TERMS.flatMap(({ names }) => names), ...NO_TERMS])})(?![\w-])|${namesPattern(LINKED_TERMS.flatMap(({ zh = [] }) => zh))}`,
  'giu',
);

/** Returns the glossary term with this name, ignoring case; null if there is none. */
export function findTerm(name: string): TermId | null {
  return TERM_ID_BY_NAME.get(name.toLowerCase()) ?? null;
}

/**
 * Splits a sentence into plain text and glossary terms, marking only the first occurrence of each term. Terms are added to `seen`, which
 * neighbouring sentences share so that a term is not linked again in the next line.
 */
export function splitTerms(text: string, seen: Set<TermId> = new Set()): readonly TextOrTermPiece[] {
  const pieces: TextOrTermPiece[] = [];
  let consumedLength = 0;
  for (const termMatch of text.matchAll(TERM_PATTERN)) {
    const term = findTerm(termMatch[0]);
    if (term === null || seen.has(term)) continue;
    seen.add(term);
    if (termMatch.index > consumedLength)
      pieces.push({ text: text.slice(consumedLength, termMatch.index), term: null });
    pieces.push({ text: termMatch[0], term });
    consumedLength = termMatch.index + termMatch[0].length;
  }
  if (consumedLength < text.length) pieces.push({ text: text.slice(consumedLength), term: null });
  return pieces;
}
