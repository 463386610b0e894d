// @module-tag long

import { expect, test } from 'vitest';
import { drawsOf } from '../../../tests/matrix.ts';
import { Rng } from '../../base/rng.ts';
import { decodeLink } from './codec.ts';
import { badLinks, validLinks } from '../testing.ts';

const COUNT = drawsOf(10_000);
const HELD_BYTES_MAX = 256 * 1024 * 1024;

test(
  'thousands of bad links: each is a run or one line, in little memory @full',
  { timeout: 120_000 },
  async () => {
    for (const link of await validLinks()) expect((await decodeLink(link)).ok, link).toBe(true);
    const links = await badLinks(Rng.fromSeed(5), COUNT);
    expect(links).toHaveLength(COUNT);
    const refused = new Map<string, number>();
    const before = held();
    let most = 0;
    for (const [index, { kind, link }] of links.entries()) {
      const decoded = await decodeLink(link);
      if (!decoded.ok) {
        expect(decoded.error, `${kind}: ${link.slice(0, 200)}`).toMatch(/^link: [^\n]{1,1000}$/);
        refused.set(kind, (refused.get(kind) ?? 0) + 1);
      }
      if (index % 100 === 0) most = Math.max(most, held() - before);
    }
    expect(most).toBeLessThan(HELD_BYTES_MAX);
    // Every kind of corruption gets some link refused, though at times it hits only a part that a link can do without.
    expect([...refused.keys()]).toHaveLength(new Set(links.map(({ kind }) => kind)).size);
  },
);

function held(): number {
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
