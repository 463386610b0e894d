/**
 * A delimiter that precedes each markup character in a marked sentence. Like a MIME boundary it is random, so no key, value or name
 * contains it or needs escaping. It consists of Unicode noncharacters, which no search for words or spaces matches.
 */
export const MARKUP_BOUNDARY = String.fromCharCode(
  ...Array.from({ length: 12 }, () => 0xfdd0 + Math.floor(32 * Math.random())),
);

/**
 * A template tag for a sentence with highlight markup, as in marked`[[store:${id}|Store ${id}]] has died.` Only the template's own text is
 * markup: an interpolated value stays plain text, except for marks that this tag made. `narration/markup.ts` parses the result.
 */
export function marked(template: TemplateStringsArray, ...filled: readonly (string | number)[]): string {
  const markedParts = template.map((text) =>
    text.replaceAll(/\[\[|\||\]\]/g, (sign) => MARKUP_BOUNDARY + sign.charAt(0)),
  );
  return String.raw({ raw: markedParts }, ...filled);
}
