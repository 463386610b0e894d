const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const PADDING = '='.charCodeAt(0);
/** A multiple of three. Text that grows a few letters at a time takes many times its size in memory, so it grows by blocks. */
const BLOCK_BYTES = 3 * 2_048;

/** Encodes a text whose characters are bytes. */
export function base64(bytes: string): string {
  const blocks: string[] = [];
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES)
    blocks.push(encodeBlock(bytes.slice(at, at + BLOCK_BYTES)));
  return blocks.join('');
}

/** The bytes of a text, as characters. Half a surrogate pair becomes U+FFFD, as in Go. */
export function utf8(text: string): string {
  return text.replaceAll(/\P{ASCII}/gu, (char) =>
    encodeURIComponent(char.replace(/\p{Cs}/u, '\uFFFD')).replaceAll(/%(..)/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    ),
  );
}

function encodeBlock(bytes: string): string {
  const codes: number[] = [];
  for (let at = 0; at < bytes.length; at += 3) {
    const left = bytes.length - at;
    const group =
      ((bytes.charCodeAt(at) & 255) << 16) |
      (left > 1 ? (bytes.charCodeAt(at + 1) & 255) << 8 : 0) |
      (left > 2 ? bytes.charCodeAt(at + 2) & 255 : 0);
    codes.push(
      letter(group >> 18),
      letter(group >> 12),
      left > 1 ? letter(group >> 6) : PADDING,
      left > 2 ? letter(group) : PADDING,
    );
  }
  return String.fromCharCode(...codes);
}

function letter(bits: number): number {
  return LETTERS.charCodeAt(bits & 63);
}
