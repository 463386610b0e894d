/** Decodes a text file: UTF-8, or UTF-16 with a byte-order mark, as Windows PowerShell writes it. */
export { legacyHookDecode as decodeText } from '@exodus/bytes/encoding-lite.js';

/** Makes a text safe inside an HTML element, and inside an attribute in double quotes. */
export function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

/** Matches characters that control a terminal, change the text direction, or are illegal in XML. Newlines and tabs do not match. */
const CONTROL_CHARS = /(?![\n\t])[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/** Escapes the control characters of untrusted text as JSON does, so JSON keeps its meaning. Newlines and tabs stay. */
export function escapeControlChars(text: string): string {
  return text.replaceAll(CONTROL_CHARS, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
