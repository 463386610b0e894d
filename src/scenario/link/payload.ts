import { latin1fromString, latin1toString } from '@exodus/bytes/single-byte.js';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';

// Node and browsers share these streams, but the engine is compiled without the types of either.
declare const CompressionStream: new (format: 'deflate-raw') => object;
declare const DecompressionStream: new (format: 'deflate-raw') => object;
declare const WritableStream: new (sink: { write(chunk: Uint8Array): void }) => object;
declare const ReadableStream: new (source: {
  start(queue: { enqueue(chunk: Uint8Array): void; close(): void }): void;
}) => { pipeThrough(transform: object): { pipeTo(sink: object): Promise<void> } };

export const BASE64URL = { alphabet: 'base64url', omitPadding: true } as const;

/** Packs ASCII text as a link's payload: raw deflate, in URL-safe Base64 without padding. */
export async function packPayload(text: string): Promise<string> {
  const deflated = await transformed(latin1fromString(text), new CompressionStream('deflate-raw'), Infinity);
  return latin1fromString(deflated).toBase64(BASE64URL);
}

/** Unpacks a link's payload. Fails as soon as the text exceeds `maxBytes`, without decompressing the rest. */
export async function unpackPayload(
  payload: string,
  maxBytes: number,
): Promise<Result<string, 'not-base64' | 'not-deflate' | 'too-large'>> {
  let bytes: Uint8Array;
  try {
    bytes = Uint8Array.fromBase64(payload, BASE64URL);
  } catch {
    return fail('not-base64');
  }
  try {
    return ok(await transformed(bytes, new DecompressionStream('deflate-raw'), maxBytes));
  } catch (error) {
    return fail(error instanceof TooLarge ? 'too-large' : 'not-deflate');
  }
}

class TooLarge extends Error {}

/** Sends bytes through a stream, and returns its output with one byte per character. */
async function transformed(input: Uint8Array, transform: object, maxBytes: number): Promise<string> {
  let output = '';
  const source = new ReadableStream({
    start(queue) {
      queue.enqueue(input);
      queue.close();
    },
  });
  const sink = new WritableStream({
    write(chunk) {
      output += latin1toString(chunk);
      if (output.length > maxBytes) throw new TooLarge();
    },
  });
  await source.pipeThrough(transform).pipeTo(sink);
  return output;
}
