import { say } from '../strings/index.ts';
import { TERMS, type Term } from '../strings/terms.ts';

const ALL_TERMS: readonly Term[] = TERMS;

/** Makes `resolved ts`, `resolved_ts` and `ResolvedTs` the same. */
const spellingKey = (name: string): string => name.toLowerCase().replaceAll(/[\s_-]/g, '');

/** Returns the terms that match a text, best first: by a whole name, by a name's beginning, by a part of a name, then by their meaning. */
export function searchTerms(text: string): Term[] {
  const query = spellingKey(text);
  const rankOf = ({ id, names, zh = [], also = [] }: Term) => {
    const keys = [...names, ...zh, ...also].map(spellingKey);
    return [
      keys.includes(query),
      keys.some((name) => name.startsWith(query)),
      keys.some((name) => name.includes(query)),
      say.meanings[id].toLowerCase().includes(text.trim().toLowerCase()),
    ].indexOf(true);
  };
  return ALL_TERMS.filter((term) => rankOf(term) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
}
