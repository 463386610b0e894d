import type { EntityRef } from '../../model/inspection.ts';
import { BOUNDARY, marked } from '../strings/marked.ts';

/**
 * A sentence marks what it is about, and the stage lights that up: `[[store:3|Store 3]] has died.`
 * Several things may share their words: `[[region:3 region:6|Regions 3 and 6]]`. `[[|lost]]` only stresses a word.
 */
export interface Piece {
  readonly words: string;
  /** Things that these words name; none for plain words. */
  readonly refs: readonly EntityRef[];
  readonly marked: boolean;
}

/** Splits a sentence at the marks that the tag {@link marked} gave it. */
export function piecesOf(text: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let refs: EntityRef[] = [];
  for (const part of `]${text}`.split(BOUNDARY)) {
    const [sign, words] = [part.charAt(0), part.slice(1)];
    if (sign === '[') refs = words.split(' ').filter((ref) => ref !== '');
    else if (words !== '') pieces.push({ words, refs: sign === '|' ? refs : [], marked: sign === '|' });
  }
  return pieces;
}

export function plainOf(text: string): string {
  return piecesOf(text)
    .map(({ words }) => words)
    .join('');
}

/** A caption is the only text from outside with markup: `[[region:2|these words]]`, and a `**phrase**`, which names what it `points` at. */
export function readCaption(caption: string, points: EntityRef = ''): string {
  return caption.replaceAll(
    /\[\[([^|\]]*)\|([^]+?)\]\](?!\])|\*\*(.+?)\*\*/g,
    (_, refs?: string, words?: string, phrase?: string) =>
      marked`[[${refs ?? points}|${words ?? phrase ?? ''}]]`,
  );
}

/** Reads a caption. Without a `**phrase**`, it marks the name of what the caption points at, or else all names. */
export function markCaption(caption: string, points: EntityRef | undefined): string {
  const words = readCaption(caption, points);
  return /\*\*.+\*\*/.test(caption) ? words : markNames(words, points);
}

/** Marks the stores, Regions and captures that a plain text names. Their names are the same in every language of the page. */
export function markNames(words: string, only?: EntityRef): string {
  const mark = (ref: EntityRef, name: string) => ((only ?? ref) === ref ? marked`[[${ref}|${name}]]` : name);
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
