import type { EntityRef } from '../../model/inspection.ts';

/** A sentence marks what it is about, and the stage lights that up: `[[store:3|Store 3]] has died.` */
export interface Piece {
  readonly words: string;
  /** Things that these words name; none for plain words. */
  readonly refs: readonly EntityRef[];
  readonly marked: boolean;
}

/** A zero-width word joiner. Between two brackets or asterisks, it keeps them from being read as markup. */
const ESCAPE = '\u2060';

/** Several things may share their words: `[[region:3 region:6|Regions 3 and 6]]`. `[[|lost]]` only stresses a word, as does an author's `**lost**`. */
export function piecesOf(text: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let end = 0;
  for (const match of text.matchAll(/\[\[([^|\]]*)\|([^]+?)\]\](?!\])|\*\*(.+?)\*\*/g)) {
    if (match.index > end) pieces.push({ words: text.slice(end, match.index), refs: [], marked: false });
    pieces.push({
      words: match[2] ?? match[3] ?? '',
      refs: (match[1] ?? '').split(' ').filter((ref) => ref !== ''),
      marked: true,
    });
    end = match.index + match[0].length;
  }
  if (end < text.length) pieces.push({ words: text.slice(end), refs: [], marked: false });
  return pieces.map((piece) => ({ ...piece, words: piece.words.replaceAll(ESCAPE, '') }));
}

/** A key, value or statement that somebody typed, with nothing in it read as markup. */
export function verbatim(text: string): string {
  return text.replaceAll(/([*[\]])(?=\1)/g, `$1${ESCAPE}`);
}

export function plainOf(text: string): string {
  return piecesOf(text)
    .map(({ words }) => words)
    .join('');
}

/** Binds a caption's `**phrase**` to what it points at. Without a phrase, it marks that thing's name, or else all names. */
export function markCaption(words: string, points: EntityRef | undefined): string {
  if (!/\*\*.+\*\*/.test(words)) return markNames(words, points);
  return points === undefined ? words : words.replaceAll(/\*\*(.+?)\*\*/g, `[[${points}|$1]]`);
}

/** Marks the stores, Regions and captures that a plain text names. Their names are the same in every language of the page. */
export function markNames(words: string, only?: EntityRef): string {
  const mark = (ref: EntityRef, name: string) => ((only ?? ref) === ref ? `[[${ref}|${name}]]` : name);
  return words.replaceAll(
    /(?<![\w-])(store|Region|capture) ?-?(\d+|[a-z])\b/gi,
    (name, kind: string, id: string) => {
      const ref = kind.toLowerCase();
      if (ref !== 'capture') return /\d/.test(id) ? mark(`${ref}:${id}`, name) : name;
      // "Capture a write" names no capture.
      return /^\w+(-[a-z]| [A-Z])$/.test(name) ? mark(`process:capture-${id.toLowerCase()}`, name) : name;
    },
  );
}
