/** The URL-safe Base64 alphabet (RFC 4648 §5). Links use it without padding. */
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** Returns the Base64 character for a number from 0 to 63. */
export function digitChar(digit: number): string {
  return ALPHABET.charAt(digit);
}

/** Returns the value of one Base64 character; −1 for any other text. */
export function digitOf(char: string): number {
  return char.length === 1 ? ALPHABET.indexOf(char) : -1;
}

export function encodeBase64Url(bytes: Uint8Array): string {
  let out = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const group = ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    const digits = Math.min(4, bytes.length - i + 1);
    for (let j = 0; j < digits; j++) out += digitChar((group >> (18 - 6 * j)) & 63);
  }
  return out;
}

/** Decodes URL-safe Base64; null if {@link encodeBase64Url} could not have written the text. */
export function decodeBase64Url(text: string): Uint8Array<ArrayBuffer> | null {
  const tail = text.length % 4;
  if (tail === 1) return null;
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  let group = 0;
  let bits = 0;
  let at = 0;
  for (let i = 0; i < text.length; i++) {
    const digit = ALPHABET.indexOf(text.charAt(i));
    if (digit < 0) return null;
    group = ((group << 6) | digit) & 0xffff;
    bits += 6;
    if (bits >= 8) {
      bits -= 8;
      bytes[at++] = (group >> bits) & 0xff;
    }
  }
  return (group & ((1 << bits) - 1)) === 0 ? bytes : null;
}
