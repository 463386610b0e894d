import { describe, expect, test } from 'vitest';
import { LIMIT_IDS } from '../src/model/server-limits.ts';
import { COVERAGE_POINT_IDS } from '../src/model/coverage-points.ts';
import { isTest } from './import-rules.mjs';
import { readModule } from './module-facts.mjs';
import { listFiles, readSource } from './sources.mjs';
import { EXCEPTIONS, strayLimits } from './stray-limits.mjs';

/** The folders and tools of the Raft core's own tests run in no cluster. */
const isServer = (/** @type {string} */ file) =>
  !isTest(file) && !/\/testing\b|^src\/raft\/(?:fuzz|script|bench)/.test(file);

const servers = [...listFiles('src/systems'), ...listFiles('src/raft')]
  .filter(isServer)
  .map((file) => ({ file, facts: readModule(file, readSource(file)) }));

describe('limits', () => {
  test('are in the table, or have a reason not to be', () => {
    const found = servers.flatMap(({ file, facts }) =>
      strayLimits(facts).map((name) => `${file.replace('src/systems/', '')} ${name}`),
    );
    expect(found.toSorted()).toEqual(Object.keys(EXCEPTIONS).toSorted());
  });

  test('are noticed as constants and as fields, and times are not', () => {
    const source = `const SCAN_LIMIT = 20, CHUNK_BYTES = 256 * 1024, BACKOFF_MAX_US = 500, HEADER_BYTES = 8;
      const patience = { triesMax: 8, backoffMaxUs: 100, attempts: 0, maxSize: 1 << 20 };`;
    expect(strayLimits(readModule('a.ts', source))).toEqual([
      'SCAN_LIMIT',
      'CHUNK_BYTES',
      'triesMax',
      'maxSize',
    ]);
  });
});

describe('the servers name', () => {
  // An event may have the name of a mark.
  const named = new Set(
    servers.flatMap(({ facts }) =>
      facts.nodes.flatMap(({ type, value, parent }) =>
        type === 'Literal' && /** @type {{ name?: string } | undefined} */ (parent?.key)?.name !== 'kind'
          ? [value]
          : [],
      ),
    ),
  );

  test('every limit', () => {
    expect(LIMIT_IDS.filter((id) => !named.has(id))).toEqual([]);
  });

  test('every mark, and the catalogue has each once', () => {
    expect(COVERAGE_POINT_IDS.filter((id) => !named.has(id.replace(/^limit\./, '')))).toEqual([]);
    expect(new Set(COVERAGE_POINT_IDS).size).toBe(COVERAGE_POINT_IDS.length);
  });
});
