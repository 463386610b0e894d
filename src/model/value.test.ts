import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeRawValue } from './key.ts';
import { paddedValue, simulatedSizeOf, expandPadding } from './value.ts';

test('a padded value has the size and the text of one with all its dots, also within a record', async () => {
  const property = fc.property(
    fc.string({ maxLength: 2_000, size: 'max' }),
    fc.nat(60_000),
    (text, bytes) => {
      const [kept, whole] = [paddedValue(text, bytes), text.padEnd(bytes, '.')];
      expect(kept.length).toBeLessThanOrEqual(16_384);
      expect(simulatedSizeOf(encodeRawValue(kept, 7))).toBe(encodeRawValue(whole, 7).length);
      expect(expandPadding(kept)).toBe(whole);
    },
  );
  await fc.assert(property);
});
