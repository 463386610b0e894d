// @module-tag unbundled
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { CATALOGUE } from '../../src/scenario/library/catalogue.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { bugsEn } from '../../src/ui/strings/en/bugs.ts';
import { claimsEn } from '../../src/ui/strings/en/claims.ts';
import { forkEn } from '../../src/ui/strings/en/fork/index.ts';
import { formEn } from '../../src/ui/strings/en/form.ts';
import * as page from '../../src/ui/strings/en/index.ts';
import { menu } from '../../src/ui/strings/en/menu.ts';
import { messagesEn } from '../../src/ui/strings/en/messages.ts';
import { tracksEn } from '../../src/ui/strings/en/tracks.ts';
import { triesEn } from '../../src/ui/strings/en/tries.ts';
import { waterfall } from '../../src/ui/strings/en/waterfall.ts';
import { MARKUP_BOUNDARY } from '../../src/ui/strings/marked.ts';

const TABLES = {
  say: page,
  bugsEn,
  claimsEn,
  forkEn,
  formEn,
  menuEn: menu,
  messagesEn,
  tracksEn,
  triesEn,
  waterfallEn: waterfall,
  titles: Object.fromEntries(CATALOGUE.map(({ id }) => [id, libraryDoc(id)?.title])),
};

/**
 * Returns a function's source on one line, without comments or the prefixes that Vitest gives to imported names. This file is not bundled,
 * because a bundler renames identifiers depending on what else is in the bundle.
 */
function sourceOf(code: string): string {
  return code
    .replaceAll(/\(0,\s*__vite_ssr_import_\d+__\.(\w+)\)/g, '$1')
    .replaceAll(/__vite_ssr_import_\d+__\./g, '')
    .replaceAll(/^\s*\/\/.*$/gm, '')
    .replaceAll(/\s*\n\s*/g, ' ');
}

/** Returns one line for each entry of a table. A function is recorded as its source, which has the wording of every case. */
function linesOf(entry: unknown, path: string): string[] {
  if (typeof entry === 'object' && entry !== null)
    return Object.entries(entry).flatMap(([key, inner]) => linesOf(inner, `${path}.${key}`));
  const text = String(entry).replaceAll(MARKUP_BOUNDARY, '');
  return [`${path}: ${typeof entry === 'function' ? sourceOf(text) : text}`.trimEnd()];
}

// The browser tests read their labels from these tables, so they cannot notice an accidental change of wording.
it('has the recorded English wording (to accept a change, run this file with --update)', async () => {
  const lines = Object.entries(TABLES).flatMap(([name, table]) => linesOf(table, name));
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(
    fileURLToPath(new URL('wording.txt', import.meta.url)),
  );
});
