import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../scenario/document/omit-defaults.ts';
import { jsLiteral } from './js-literal.ts';

test('names are bare where JavaScript allows it, and texts have single quotes', () => {
  expect(jsLiteral({ seed: 7, 'az-1': ['a', null], on: {} })).toBe(
    "{ seed: 7, 'az-1': ['a', null], on: {} }",
  );
});

test('a list that does not fit on a line has one item on each', () => {
  const word = 'x'.repeat(60);
  expect(jsLiteral({ keys: [word, word] })).toBe(`{\n  keys: [\n    '${word}',\n    '${word}',\n  ],\n}`);
});

test('any text stays text', async () => {
  const unit = fc.constantFrom("'", '"', '`', '\\', '\n', '\r', '\u2028', '${', '}', '*/', 'a', '键');
  await fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      const value: Json = { [`k${text}`]: [text] };
      expect(runInNewContext(`(${jsLiteral(value)})`)).toEqual(value);
    }),
  );
});
