import { TERMS } from '../strings/terms.ts';
import type { Term, TermId } from '../strings/terms.ts';

/** A fragment of a sentence. `term` is the glossary term that the fragment names, or null for plain text. */
export interface TextOrTermPiece {
  readonly text: string;
  readonly term: TermId | null;
}

const ALL: readonly Term[] = TERMS;
const IDS: ReadonlyMap<string, TermId> = new Map(
  ALL.flatMap(({ id, names, zh = [] }) => [...names, ...zh].map((name) => [name.toLowerCase(), id] as const)),
);

const quoted = (names: readonly string[]) =>
  names
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`))
    .join('|');
const SPOKEN = ALL.filter(({ plain }) => plain !== true);
/** Phrases that contain a glossary term but mean something else. They are matched as a whole, and so skipped. */
const NO_TERMS = ['object store', 'split vote'];
/** Matches glossary terms: whole words in Latin letters, and anywhere in Chinese, which has no spaces between words. */
const FIND = new RegExp(
  String.raw`(?<![\w-])(?:${quoted([...SPOKEN.flatMap(({ names }) => names), ...NO_TERMS])})(?![\w-])|${quoted(SPOKEN.flatMap(({ zh = [] }) => zh))}`,
  'giu',
);

/** Returns the glossary term with this name, ignoring case; null if there is none. */
export function findTerm(name: string): TermId | null {
  return IDS.get(name.toLowerCase()) ?? null;
}

/**
 * Splits a sentence into plain text and glossary terms, marking only the first occurrence of each term. Terms are added to `seen`, which
 * neighbouring sentences share so that a term is not linked again in the next line.
 */
export function splitTerms(text: string, seen: Set<TermId> = new Set()): readonly TextOrTermPiece[] {
  const pieces: TextOrTermPiece[] = [];
  let done = 0;
  for (const found of text.matchAll(FIND)) {
    const term = findTerm(found[0]);
    if (term === null || seen.has(term)) continue;
    seen.add(term);
    if (found.index > done) pieces.push({ text: text.slice(done, found.index), term: null });
    pieces.push({ text: found[0], term });
    done = found.index + found[0].length;
  }
  if (done < text.length) pieces.push({ text: text.slice(done), term: null });
  return pieces;
}
