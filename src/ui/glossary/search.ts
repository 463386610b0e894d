import { say } from '../strings/index.ts';
import { TERMS, type Term } from '../strings/terms.ts';

const ALL: readonly Term[] = TERMS;

/** Returns the terms that match a text, best first: by a whole name, by a name's beginning, by a part of a name, then by their meaning. */
export function searchTerms(text: string): Term[] {
  const wanted = text.trim().toLowerCase();
  const rankOf = ({ id, names, zh = [] }: Term) => {
    const own = [...names, ...zh].map((name) => name.toLowerCase());
    return [
      own.includes(wanted),
      own.some((name) => name.startsWith(wanted)),
      own.some((name) => name.includes(wanted)),
      say.meanings[id].toLowerCase().includes(wanted),
    ].indexOf(true);
  };
  return ALL.filter((term) => rankOf(term) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
}
