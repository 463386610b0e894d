import { say } from '../strings/index.ts';
import { TERMS, type Term } from '../strings/terms.ts';

const ALL_TERMS: readonly Term[] = TERMS;

/** Returns the terms that match a text, best first: by a whole name, by a name's beginning, by a part of a name, then by their meaning. */
export function searchTerms(text: string): Term[] {
  const query = text.trim().toLowerCase();
  const rankOf = ({ id, names, zh = [] }: Term) => {
    const lowerCaseNames = [...names, ...zh].map((name) => name.toLowerCase());
    return [
      lowerCaseNames.includes(query),
      lowerCaseNames.some((name) => name.startsWith(query)),
      lowerCaseNames.some((name) => name.includes(query)),
      say.meanings[id].toLowerCase().includes(query),
    ].indexOf(true);
  };
  return ALL_TERMS.filter((term) => rankOf(term) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
}
