import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  GOLDEN_DIGEST,
  isReleaseName,
  RELEASE_NAME,
  RELEASED_DIGESTS,
  VERSION,
} from '../../model/release.ts';

const readJson = (file: string): unknown => JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'));

/** Hashes the golden files after parsing them, so that a checkout's line endings do not matter. */
function goldenDigest(): string {
  const hash = createHash('sha256');
  const files = readdirSync(new URL('.', import.meta.url)).filter((name) => name.endsWith('.json'));
  for (const file of files.sort()) hash.update(JSON.stringify(readJson(file)));
  return hash.digest('hex').slice(0, 8);
}

test('no golden run changes under a released version', () => {
  const digest = goldenDigest();
  if (VERSION in RELEASED_DIGESTS)
    expect(
      digest,
      `${VERSION} was released with other runs: raise the version (docs/internals/releasing.md)`,
    ).toBe(RELEASED_DIGESTS[VERSION]);
  expect(GOLDEN_DIGEST, `set GOLDEN_DIGEST in src/model/release.ts to ${digest}`).toBe(digest);
});

test('the package has the same version, and a link can name it', () => {
  expect(readJson('../../../package.json')).toMatchObject({ version: VERSION });
  expect(isReleaseName(RELEASE_NAME)).toBe(true);
});
