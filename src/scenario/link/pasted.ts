/** A pattern for any of these characters, also escaped: a browser escapes them before the page sees its address. */
function anyOf(characters: string): string {
  return Array.from(characters, (each) => `${each}|${encodeURIComponent(each)}`).join('|');
}

const ZERO_WIDTH = anyOf('\u00ad\u200b\u200c\u200d\u200e\u200f\u2060\ufeff');
/** Typographic and CJK punctuation, and spaces. Some languages close a quotation with the mark that opens it in English. */
const MARKS = anyOf('“”‘’«»‹›…–—。．｡，、､；：！？～）］｝＞＂＇」｣』】〕〗〉》\u00a0\u2009\u202f\u3000');

/** Where mail and chat programs break a long address: line ends with the quote marks behind them, and what has no width. */
const BREAKS = new RegExp(` ?[\\r\\n][\\s>]*|${ZERO_WIDTH}`, 'gi');
/** A browser drops a line end, and escapes the indent or quote marks behind it. In typed text, the group, they may be meant. */
const INDENTS = /([?&;](?:vs|vary|point)=[^&]*)|(?:%20|%3E){2,}/gi;
/** What closes the sentence, the brackets or the Markdown around a link. */
const CLOSING = new RegExp(`(?:[ \\t)\\].,;:!?'*]|${anyOf('">`')}|%20|${MARKS}){1,16}$`, 'i');
/** A comparison is typed text, and may end with an ASCII quote of its own. */
const CLOSING_COMPARISON = new RegExp(`(?:[ \\t)\\]>.,;*]|${MARKS}){1,16}$`, 'i');

/**
 * What stands behind `#/` in a link as people paste it: wrapped by a mail program, inside brackets or Markdown, escaped for HTML.
 * Null when the text is no link.
 */
export function fragmentOf(pasted: string): string | null {
  const text = pasted.replaceAll(BREAKS, '').replaceAll(INDENTS, '$1').replaceAll('&amp;', '&');
  // Of Markdown's `[words](address)` the words may be a shortened address.
  const address = text.slice(text.indexOf('](') + 1);
  const start = /(?:#|%23)\/|(?:^|\/)#(?=[a-z])/.exec(address);
  if (start === null) return null;
  const fragment = address.slice(start.index + start[0].length);
  return fragment.replace(/[?&]vs=[^&]*$/.test(fragment) ? CLOSING_COMPARISON : CLOSING, '');
}
