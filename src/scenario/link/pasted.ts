/** Where mail and chat programs break a long address: line ends with the quote marks behind them, and what has no width. */
const BREAKS = / ?[\r\n][\s>]*|[\u00ad\u200b-\u200d\u2060\ufeff]/g;
/** What closes the sentence, the brackets or the Markdown around a link, also as a browser escapes it. */
const CLOSING = /(?:[\s)\]>.,;:!?"'`*“”’»。，）]|%22|%3E|%60|%20){1,16}$/i;

/**
 * What stands behind `#/` in a link as people paste it: wrapped by a mail program, inside brackets or Markdown, escaped for HTML.
 * Null when the text is no link.
 */
export function fragmentOf(pasted: string): string | null {
  const text = pasted.replaceAll(BREAKS, '').replaceAll('&amp;', '&');
  // Of Markdown's `[words](address)` the words may be a shortened address.
  const address = text.slice(text.indexOf('](') + 1);
  const start = /(?:#|%23)\/|(?:^|\/)#(?=[a-z])/.exec(address);
  if (start === null) return null;
  const fragment = address.slice(start.index + start[0].length);
  // A comparison is typed text, and may end with a quote of its own.
  if (/[?&]vs=[^&]*$/.test(fragment)) return fragment.replace(/[\s)\]>.,;*]{1,16}$/, '');
  return fragment.replace(CLOSING, '');
}
