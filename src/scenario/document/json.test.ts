import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseJson } from './json.ts';

function errorOf(text: string): string {
  const parsed = parseJson(text);
  return parsed.ok ? '' : parsed.error.replace('not valid JSON: expected ', '');
}

test.each([
  ['[1,]', 'a value, got ] at line 1, column 4'],
  ['{\n  “id”: 1\n}', 'a value, or a name in straight double quotes, got “id” at line 2, column 3'],
  ['{"id": “mine”}', 'a value, or a name in straight double quotes, got “mine” at line 1, column 8'],
  ['{"a": 1,}', 'a name in straight double quotes, got } at line 1, column 9'],
  ['{"a": [{}, []]\r\n "b": 2}', 'a comma, got "b" at line 2, column 2'],
  ['{"a" 1}', 'a colon, got 1 at line 1, column 6'],
  ['{"a": "b\n}', 'a closing ", got "b at line 1, column 7'],
  ['["C:\\dir"]', 'an escape such as \\n or \\\\, got "C:\\dir" at line 1, column 2'],
  ['{"a":\u00a01}', 'a value, or a name in straight double quotes, got <U+00A0>1 at line 1, column 6'],
  ['{"a": 1} // mine', 'no comments, got // mine at line 1, column 10'],
  ['```json\n[[1]\n```', 'a comma or ], got the end of the text at line 3, column 1'],
  ['', 'a value, got the end of the text at line 1, column 1'],
])('%j is refused with what was expected, and where', (text, error) => {
  expect(errorOf(text)).toBe(error);
});

test('no part of valid JSON is taken for the mistake', async () => {
  await fc.assert(
    fc.property(fc.json(), (json) => {
      expect(errorOf(`${json} 1`)).toBe(`the end of the text, got 1 at line 1, column ${json.length + 2}`);
    }),
  );
});

test('deep nesting is refused in one line', () => {
  expect(errorOf('['.repeat(100_000))).toBe('a few levels of nesting, got thousands');
});
