import type { EntityRef } from '../../model/inspection.ts';
import { MARKUP_BOUNDARY, marked } from '../strings/marked.ts';

/**
 * A piece of a marked-up sentence. The markup names the entities that the cluster diagram highlights: `[[store:3|Store 3]] has died.` One
 * piece may name several: `[[region:3 region:6|Regions 3 and 6]]`. `[[|lost]]` only stresses a word.
 */
export interface MarkupPiece {
  readonly words: string;
  /** The entities that this piece of the sentence names; empty for plain text. */
  readonly refs: readonly EntityRef[];
  readonly marked: boolean;
}

/** Splits a sentence into pieces, at the markup that the template tag {@link marked} inserted. */
export function parseMarkup(text: string): readonly MarkupPiece[] {
  const pieces: MarkupPiece[] = [];
  let refs: EntityRef[] = [];
  for (const part of `]${text}`.split(MARKUP_BOUNDARY)) {
    const [sign, words] = [part.charAt(0), part.slice(1)];
    if (sign === '[') refs = words.split(' ').filter((ref) => ref !== '');
    else if (words !== '') pieces.push({ words, refs: sign === '|' ? refs : [], marked: sign === '|' });
  }
  return pieces;
}

export function stripMarkup(text: string): string {
  return parseMarkup(text)
    .map(({ words }) => words)
    .join('');
}

/**
 * Converts a caption's markup to the internal form: `[[region:2|these words]]`, and a `**phrase**`, which refers to the entity `points`. A
 * caption is the only external text that may have markup.
 */
export function convertCaptionMarkup(caption: string, points: EntityRef = ''): string {
  return caption.replaceAll(
    /\[\[([^|\]]*)\|([^]+?)\]\](?!\])|\*\*(.+?)\*\*/g,
    (_, refs?: string, words?: string, phrase?: string) =>
      marked`[[${refs ?? points}|${words ?? phrase ?? ''}]]`,
  );
}

/** Converts a caption's markup. If the caption has no `**phrase**`, marks up the name of the entity `points`, or without `points` all names. */
export function markUpCaption(caption: string, points: EntityRef | undefined): string {
  const markedUpText = convertCaptionMarkup(caption, points);
  return /\*\*.+\*\*/.test(caption) ? markedUpText : markUpEntityNames(markedUpText, points);
}

/** Marks the stores, Regions and captures that the author of a caption has named. Their names are the same in every language of the page. */
function markUpEntityNames(words: string, only: EntityRef | undefined): string {
  const mark = (ref: EntityRef, name: string) => ((only ?? ref) === ref ? marked`[[${ref}|${name}]]` : name);
  return words.replaceAll(
    /(?<![\w-])(store|Region|capture) ?-?(\d+|[a-z])\b/gi,
    (name, kind: string, id: string) => {
      const ref = kind.toLowerCase();
      if (ref !== 'capture') return /\d/.test(id) ? mark(`${ref}:${id}`, name) : name;
      // In a phrase such as "Capture a write", the "a" is not the name of a capture.
      return /^\w+(-[a-z]| [A-Z])$/.test(name) ? mark(`process:capture-${id.toLowerCase()}`, name) : name;
    },
  );
}
