/** Node and browsers both have `TextDecoder`, but the engine is compiled without the types of either. */
declare const TextDecoder: new (encoding: string) => { decode(bytes: Uint8Array): string };

/** Decodes a text file: UTF-8, or the UTF-16 of Windows PowerShell, with or without a byte-order mark. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

function encodingOf([first, second]: Uint8Array): string {
  // Without a byte-order mark, the first character decides: it is ASCII in every file that Raftide reads.
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}

/** Matches characters that control a terminal, change the text direction, or are illegal in XML. Newlines and tabs do not match. */
const CONTROL = /(?![\n\t])[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/** Escapes the control characters of untrusted text as JSON does, so JSON keeps its meaning. Newlines and tabs stay. */
export function escapeControlChars(text: string): string {
  return text.replaceAll(CONTROL, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
