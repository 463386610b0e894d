/** Returns a pattern for any of these characters, plain or percent-encoded, since a browser encodes them before the page sees its URL. */
function anyOf(characters: string): string {
  return Array.from(characters, (each) => `${each}|${encodeURIComponent(each)}`).join('|');
}

const ZERO_WIDTH = anyOf('\u00ad\u200b\u200c\u200d\u200e\u200f\u2060\ufeff');
/** Matches typographic and CJK punctuation, and special spaces. Some languages close a quotation with the mark that opens it in English. */
const TYPOGRAPHIC_MARKS = anyOf(
  '“”‘’«»‹›…–—。．｡，、､；：！？～）］｝＞＂＇」｣』】〕〗〉》\u00a0\u2009\u202f\u3000',
);

/** Matches what mail and chat programs insert into a long URL: line breaks with the quote marks after them, and zero-width characters. */
const LINE_BREAK_PATTERN = new RegExp(` ?[\\r\\n][\\s>]*|${ZERO_WIDTH}`, 'gi');
/**
 * Matches the percent-encoded indentation or `>` marks left in a pasted link after a browser has dropped a line break. The capture group
 * matches parameters with free text, in which they may be intended.
 */
const INDENT_PATTERN = /([?&;](?:vs|vary|point|tries)=[^&]*)|(?:%20|%3E){2,}/gi;
/** Matches the punctuation that closes the sentence, the brackets or the Markdown around a link. */
const TRAILING_PUNCTUATION = new RegExp(
  `(?:[ \\t)\\].,;:!?'*]|${anyOf('">`')}|%20|${TYPOGRAPHIC_MARKS}){1,16}$`,
  'i',
);
/**
 * Matches trailing punctuation after a link whose last parameter is `vs=`. Unlike `TRAILING_PUNCTUATION`, it leaves ASCII quotes, because that parameter
 * is typed text and may end with one.
 */
const CLOSING_COMPARISON = new RegExp(`(?:[ \\t)\\]>.,;*]|${TYPOGRAPHIC_MARKS}){1,16}$`, 'i');

/**
 * Extracts the part after `#/` from a link as people paste it: wrapped by a mail program, inside brackets or Markdown, or escaped for HTML.
 * Null if the text is not a link.
 */
export function fragmentOf(pasted: string): string | null {
  const text = pasted
    .replaceAll(LINE_BREAK_PATTERN, '')
    .replaceAll(INDENT_PATTERN, '$1')
    .replaceAll('&amp;', '&');
  // In Markdown's `[text](address)` only the address is used, since the text may be a shortened copy of it.
  const address = text.slice(text.indexOf('](') + 1);
  const start = /(?:#|%23)\/|(?:^|\/)#(?=[a-z])/.exec(address);
  if (start === null) return null;
  const fragment = address.slice(start.index + start[0].length);
  return fragment.replace(/[?&]vs=[^&]*$/.test(fragment) ? CLOSING_COMPARISON : TRAILING_PUNCTUATION, '');
}
