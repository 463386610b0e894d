import { Buffer } from 'node:buffer';
import { inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { packPayload, unpackPayload } from './payload.ts';

test('a payload is raw deflate in URL-safe Base64', async () => {
  const payload = await packPayload('{"id":"mine"}');
  expect(payload).toMatch(/^[\w-]+$/);
  expect(inflateRawSync(Buffer.from(payload, 'base64url')).toString()).toBe('{"id":"mine"}');
  expect(await unpackPayload(payload, 13)).toEqual({ ok: true, value: '{"id":"mine"}' });
  expect(await unpackPayload(payload, 12)).toEqual({ ok: false, error: 'too-large' });
});

test.each([
  ['A', 'not-base64'],
  ['A+', 'not-base64'],
  ['+/8', 'not-base64'],
  ['-_8', 'not-deflate'],
])('%s is refused as %s', async (payload, error) => {
  expect(await unpackPayload(payload, 100)).toEqual({ ok: false, error });
});
