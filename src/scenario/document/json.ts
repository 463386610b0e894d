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
    const { at, expected } = firstMistake(json);
    const lines = json.slice(0, at).split('\n');
    const place = `line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}`;
    return fail(`not valid JSON: expected ${expected}, got ${nameOf(json.codePointAt(at))} at ${place}`);
  }
}

interface Mistake {
  readonly at: number;
  readonly expected: string;
}

const SPACE = /[ \t\r\n]*/y;
const BARE_VALUE = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
/** Matches a run of plain characters in a JSON string, or one escape. Matching a whole string at once could overflow the stack. */
const STRING_PART = /[ !#-[\]-\uffff]+|\\["\\/bfnrt]|\\u[\da-fA-F]{4}/y;

/**
 * Finds the first syntax error in a text that `JSON.parse` rejected. It uses its own stack instead of recursion, since the text may be
 * deeply nested.
 */
function firstMistake(json: string): Mistake {
  let at = 0;
  const take = (pattern: RegExp) => {
    pattern.lastIndex = at;
    const matches = pattern.test(json);
    if (matches) at = pattern.lastIndex;
    return matches;
  };
  const takeSign = (sign: string) => {
    take(SPACE);
    if (json[at] !== sign) return false;
    at++;
    return true;
  };
  // These two parsers return a description of what they expected but did not find, or null on success.
  const restOfString = () => {
    while (take(STRING_PART));
    if (json[at] === '\\') return 'an escape such as \\n or \\\\';
    return json[at] === '"' && takeSign('"') ? null : 'a closing "';
  };
  const fieldName = () =>
    takeSign('"')
      ? (restOfString() ?? (takeSign(':') ? null : 'a colon'))
      : 'a name in straight double quotes';

  const closers: string[] = [];
  for (;;) {
    const noName = closers.at(-1) === '}' ? fieldName() : null;
    if (noName !== null) return { at, expected: noName };
    const closer = ['[]', '{}'].find((pair) => takeSign(pair.charAt(0)))?.charAt(1);
    if (closer === undefined) {
      const noValue = takeSign('"') ? restOfString() : !take(BARE_VALUE) && 'a value';
      if (typeof noValue === 'string') return { at, expected: noValue };
    } else if (!takeSign(closer)) {
      closers.push(closer);
      continue;
    }
    while (takeSign(closers.at(-1) ?? '')) closers.pop();
    if (closers.length === 0) return { at, expected: 'the end of the text' };
    if (!takeSign(',')) return { at, expected: `a comma or ${closers.at(-1)}` };
  }
}

function nameOf(code: number | undefined): string {
  if (code === undefined) return 'the end of the text';
  const sign = String.fromCodePoint(code);
  if (sign === '\n' || sign === '\r') return 'a line break';
  return /[\p{C}\p{Z}]/u.test(sign) ? `U+${code.toString(16).toUpperCase().padStart(4, '0')}` : sign;
}
