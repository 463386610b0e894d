import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';

/** One word of action text: `name=value`, or a bare word (then `name` is empty). */
export interface Token {
  readonly name: string;
  readonly value: string;
  /** True if the value was in quotes, and so is text even if it looks like a number. */
  readonly quoted: boolean;
}

/** Splits action text into tokens at whitespace. A value may be in double quotes, with `\"`, `\\`, `\n` and `\t` inside. */
export function tokenize(source: string): Result<Token[]> {
  const tokens: Token[] = [];
  let offset = 0;
  while (offset < source.length) {
    if (isBlank(source[offset])) {
      offset++;
      continue;
    }
    let name = '';
    const nameMatch = /^[A-Za-z][A-Za-z0-9]*=/.exec(source.slice(offset));
    if (nameMatch !== null) {
      name = nameMatch[0].slice(0, -1);
      offset += nameMatch[0].length;
    }
    if (source[offset] === '"') {
      const end = closingQuote(source, offset);
      if (end < 0) return fail(`the quote at character ${offset + 1} is not closed`);
      tokens.push({ name, value: unescape(source.slice(offset + 1, end)), quoted: true });
      offset = end + 1;
      if (offset < source.length && !isBlank(source[offset]))
        return fail(`expected a space after the quote at character ${offset + 1}`);
      continue;
    }
    let end = offset;
    while (end < source.length && !isBlank(source[end])) end++;
    if (name !== '' && end === offset) return fail(`${name}: expected a value after "="`);
    tokens.push({ name, value: source.slice(offset, end), quoted: false });
    offset = end;
  }
  return ok(tokens);
}

/** Normalizes what people and word processors do to action text: spaces around `=` and before a unit, and single or curly quotes. */
export function normalizeActionText(source: string): string {
  return source.replaceAll(
    /("(?:[^"\\]|\\.?)*"?)|['‘“„]([^'‘’“”„]*)['’“”]| (=) ?|(?<=\d) (?=(?:us|ms|s|min|m|h)(?: |$))/g,
    (_, kept?: string, quoted?: string, equals?: string) =>
      kept ?? equals ?? (quoted === undefined ? '' : JSON.stringify(quoted)),
  );
}

function closingQuote(source: string, open: number): number {
  for (let offset = open + 1; offset < source.length; offset++) {
    if (source[offset] === '\\') offset++;
    else if (source[offset] === '"') return offset;
  }
  return -1;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

function unescape(text: string): string {
  return text.replace(/\\(.)/gs, (_, char: string) => ESCAPES[char] ?? char);
}

function isBlank(char: string | undefined): boolean {
  return char === ' ' || char === '\t' || char === '\n' || char === '\r';
}
