import { expect, test } from 'vitest';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { examplePdCtlOutput } from '../../src/dump/example.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';

test('a Region ID that leaves no room for new ones is named', () => {
  const cluster = clusterFromTexts(examplePdCtlOutput());
  const id = 2 ** 53 - 2;
  const regions = cluster.regions.map((each, i) => (i === 0 ? { ...each, id } : each));
  expect(scenarioOfImportedCluster({ ...cluster, regions })).toEqual({
    scenario: null,
    why: ['run.id-too-high', 'Region', id, 500_000_000_000_000],
  });
});
