const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const PADDING = '='.charCodeAt(0);
/** Bytes encoded per block; a multiple of three. A string that grows a few characters at a time takes many times its size in memory. */
const BLOCK_BYTES = 3 * 2_048;

/** Base64-encodes a string that holds one byte per character. */
export function encodeBase64(bytes: string): string {
  const blocks: string[] = [];
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES)
    blocks.push(encodeBlock(bytes.slice(at, at + BLOCK_BYTES)));
  return blocks.join('');
}

/** Encodes a text as UTF-8, with one byte per character of the result. A lone surrogate becomes U+FFFD, as in Go. */
export function toUtf8ByteString(text: string): string {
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
