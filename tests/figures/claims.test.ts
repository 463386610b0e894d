// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { PUBLISHED_DESIGN_IDS } from '../../src/scenario/library/designs.ts';
import { readAddress } from '../../src/scenario/link/address.ts';
import { CLAIM_LINKS, claimLinksOf, type ClaimId } from '../../src/scenario/claims/links.ts';
import { CLAIM_RUNS, linkedMomentOf, plottedRunsOf } from './claim-runs.ts';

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

test('the plot of throughput begins its load only once every Region is captured', async () => {
  const points = plottedRunsOf(await linkedMomentOf(CLAIM_LINKS['rawkv-cdc'].throughput));
  const { run } = must(
    points.find(({ line }) => line === 'own'),
    'a run with CDC',
  );
  const engine = engineOf(run);
  let captured = 0;
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'cdc.initialized') captured++;
    },
  });
  engine.advance(must(run.workload[0], 'a load').startAtUs);
  expect(captured).toBe(run.cluster.splitKeys.length + 1);
});

/** The claims that are measured without TEST_ALL too: those with the shortest runs, and at least one of each design. */
const CHEAP: readonly ClaimId[] = [
  'backup',
  'watermark',
  'undoSql',
  'rpo',
  'rto',
  'unconnected',
  'connected',
  'deadAgent',
  'diskRead',
];

for (const [id, link] of PUBLISHED_DESIGN_IDS.flatMap(claimLinksOf))
  test(
    `the claim ${id} shows what its runs measure${CHEAP.includes(id) ? '' : ' @full'}`,
    { timeout: 120_000 },
    async () => {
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
