import { readFileSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { expect, test } from 'vitest';
import { PUBLISHED_DESIGN_IDS } from '../../src/scenario/library/designs.ts';
import { readAddress } from '../../src/scenario/link/address.ts';
import { claimLinksOf } from '../../src/scenario/claims/links.ts';
import { CLAIM_RUNS, linkedMomentOf } from './claim-runs.ts';

const FILE = new URL('../../src/scenario/claims/measured.json', import.meta.url);
const RECORD_AGAIN =
  'record it again: TEST_ALL=1 UPDATE_GOLDEN=1 npx vitest run tests/figures/claims.test.ts && npm run docs';
const readMeasured = () => JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, unknown>;

test.each(PUBLISHED_DESIGN_IDS)(
  '%s has four to six claims, whose links open within their runs',
  async (design) => {
    const claims = claimLinksOf(design);
    expect(claims.length).toBeOneOf([4, 5, 6]);
    for (const [, link] of claims) {
      expect(await readAddress(link), link).toMatchObject({ ok: true, value: { ignored: [] } });
      const { scenario, at } = await linkedMomentOf(link);
      expect(at, link).toBeLessThanOrEqual(scenario.untilUs);
    }
  },
);

test.each(PUBLISHED_DESIGN_IDS.flatMap(claimLinksOf))(
  'the claim %s shows what its runs measure @full',
  { timeout: 120_000 },
  async (id, link) => {
    const figures = CLAIM_RUNS[id](await linkedMomentOf(link));
    if (env['UPDATE_GOLDEN'] === '1') {
      const lines = Object.entries({ ...readMeasured(), [id]: figures }).map(
        ([name, each]) => `"${name}":${JSON.stringify(each)}`,
      );
      writeFileSync(FILE, `{\n${lines.join(',\n')}\n}\n`);
    }
    expect(readMeasured()[id], RECORD_AGAIN).toEqual(figures);
  },
);
