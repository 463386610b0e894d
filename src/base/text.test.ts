import { Buffer } from 'node:buffer';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeText, escapeControlChars } from './text.ts';

const anyText = fc.string({
  unit: fc.oneof(fc.nat(0xff), fc.nat(0xffff)).map((n) => String.fromCharCode(n)),
});

test('a file reads the same in UTF-8, with a byte-order mark and without, and in UTF-16', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), fc.constantFrom('', '\ufeff'), (rest, mark) => {
      const text = `{${rest}`;
      const wide = () => Buffer.from(`\ufeff${text}`, 'utf16le');
      for (const bytes of [Buffer.from(mark + text), wide(), wide().swap16()])
        expect(decodeText(bytes)).toBe(text);
    }),
  );
});

test('control characters are spelt out, and other letters stay', () => {
  expect(escapeControlChars('\u001b[2J\u009b31m\u202e\r')).toBe('\\u001b[2J\\u009b31m\\u202e\\u000d');
  expect(escapeControlChars('潮汐 🌊\n\té')).toBe('潮汐 🌊\n\té');
});

test('JSON means the same when it is printable', async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      expect(JSON.parse(escapeControlChars(JSON.stringify({ text }, null, 2)))).toEqual({ text });
    }),
  );
});
