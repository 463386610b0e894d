/**
 * Precedes each sign of a mark. Like a MIME boundary it is random, so no key, value or name contains it, and none needs escaping.
 * It consists of Unicode noncharacters, which no search for words or spaces matches.
 */
export const BOUNDARY = String.fromCharCode(
  ...Array.from({ length: 12 }, () => 0xfdd0 + Math.floor(32 * Math.random())),
);

/**
 * The tag of a sentence with marks, as in marked`[[store:${id}|Store ${id}]] has died.` Only the template's own text is markup:
 * what is filled in stays text, and keeps the marks that this tag gave it. `narration/markup.ts` reads the result.
 */
export function marked(template: TemplateStringsArray, ...filled: readonly (string | number)[]): string {
  const raw = template.map((text) => text.replaceAll(/\[\[|\||\]\]/g, (sign) => BOUNDARY + sign.charAt(0)));
  return String.raw({ raw }, ...filled);
}
