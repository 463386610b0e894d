import { printParseErrorCode, visit } from 'jsonc-parser';
import type { ParseErrorCode } from 'jsonc-parser';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';

/** Parses JSON that a person has edited, or copied with its Markdown fence. A mistake is reported with its line and column. */
export function parseJson(text: string): Result<unknown> {
  // Blanks out Markdown fences without removing their lines, so that line numbers stay right.
  const json = text.replaceAll(/^```\w*[ \t]*$/gm, '');
  try {
    return ok(JSON.parse(json));
  } catch {
    // Each JavaScript engine words its error differently, and often gives no position.
    return fail(`not valid JSON: ${firstMistake(json)}`);
  }
}

const EXPECTED_BY_ERROR: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: 'a value, or a name in straight double quotes',
  PropertyNameExpected: 'a name in straight double quotes',
  ColonExpected: 'a colon',
  CommaExpected: 'a comma',
  CloseBraceExpected: 'a comma or }',
  CloseBracketExpected: 'a comma or ]',
  EndOfFileExpected: 'the end of the text',
  InvalidCommentToken: 'no comments',
  UnexpectedEndOfString: 'a closing "',
  InvalidUnicode: 'four hex digits after \\u',
  InvalidEscapeCharacter: 'an escape such as \\n or \\\\',
  InvalidCharacter: 'an escape such as \\t for a control character',
};

/** Describes the first syntax error in a text that `JSON.parse` rejected. */
function firstMistake(json: string): string {
  const onError = (code: ParseErrorCode, offset: number, length: number, line: number, column: number) => {
    const expected = EXPECTED_BY_ERROR[printParseErrorCode(code)] ?? 'a value';
    const foundText = length === 0 ? 'the end of the text' : shown(json.slice(offset, offset + length));
    throw new SyntaxError(`expected ${expected}, got ${foundText} at line ${line + 1}, column ${column + 1}`);
  };
  try {
    visit(json, { onError }, { disallowComments: true });
  } catch (error) {
    if (error instanceof SyntaxError) return error.message;
  }
  // The parser is recursive, and has run out of stack.
  return 'expected a few levels of nesting, got thousands';
}

/** Returns the start of a token, with invisible characters as their code points. */
function shown(token: string): string {
  const codePoint = (char: string) =>
    `<U+${char.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}>`;
  return (token.length > 24 ? `${token.slice(0, 24)}…` : token).replaceAll(/(?! )[\p{C}\p{Z}]/gu, codePoint);
}
