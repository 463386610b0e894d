// @module-tag long

import { describe, expect, test } from 'vitest';
import { cli } from '../../src/cli/testing.ts';
import { engineAt } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { asRegionId } from '../../src/model/ids.ts';
import { formatAction } from '../../src/scenario/actions/index.ts';
import { omitDefaults } from '../../src/scenario/document/omit-defaults.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { decodeLink } from '../../src/scenario/link/codec.ts';
import { clusterWithHighIds, lowIdsIn } from './high-ids.ts';

// The second cluster's ids need more than 32 bits. `e2e/real-ids.spec.ts` visits the page.
describe.each([
  [1, 1_001],
  [2, 5_000_000_000],
])('a pasted cluster (seed %i, ids from %i on)', (seed, lowest) => {
  const { stores, regions, text } = clusterWithHighIds(seed, lowest);
  const [first = 0, second = 0, third = 0, fourth = 0] = stores;
  const [split = 0, moved = 0] = regions;
  const flags = [
    '--until',
    '3s',
    ...[
      `at=1s splitRegion region=${split}`,
      `at=1s transferLeader region=${moved} store=${third}`,
      'at=1s addStore az=az-1',
      `at=1.5s kill process=store-${first}`,
    ].flatMap((command) => ['--do', command]),
  ];

  async function printed(command: string, ...more: string[]): Promise<string> {
    const document = await cli(['inspect', 'paste.txt', '--document'], { files: { 'paste.txt': text } });
    const files = { 'cluster.json': document.out };
    const {
      out,
      err,
      code,
      files: written,
    } = await cli([command, 'cluster.json', ...more], { files, real: true });
    expect(code, err).toBe(0);
    return [document.err, out, err, ...Object.values(written)].join('\n');
  }

  test('obeys typed ids', async () => {
    const trace = await printed(
      'trace',
      ...flags,
      '--kinds',
      'process.crashed,region.split-proposed,raft.role-changed',
    );
    expect(trace).toMatch(new RegExp(`store.${first} crashe`));
    expect(trace).toContain(`Region ${split}: store ${first} proposes to split`);
    expect(trace).toMatch(new RegExp(`Region ${moved}: store ${third} .*leader`));
    const advice = await printed(
      'tries',
      '--at',
      '1s',
      '--until',
      '2s',
      '--try',
      `evictLeader store=${second}`,
    );
    expect(advice).toContain(`evict-leader-scheduler ${second}`);
  });

  test('splits a Region that has a size but no writes, and then one of its halves', async () => {
    const { out } = await cli(['inspect', 'paste.txt', '--document'], { files: { 'paste.txt': text } });
    const commands = [1e6, 2e6].map((at) => ({ at, do: 'splitRegion', region: asRegionId(split) }) as const);
    const scenario = { ...orThrow(parseScenario(JSON.parse(out))), workload: [], commands };
    expect(engineAt(scenario, 3e6).frame().regions).toHaveLength(regions.length + 2);
  });

  test.each(
    [
      ['show'],
      ['run', ...flags, '--metrics', 'metrics.txt'],
      ['run', ...flags, '--json'],
      ...['text', 'jsonl', 'perfetto', 'shiviz'].map((format) => ['trace', ...flags, '--format', format]),
      ['compare', '--until', '2s', '--a', '', '--b', `--do 'at=1s kill process=store-${fourth}'`],
    ].filter((_, i) => seed === 1 || i === 2 || i === 3),
  )('names no other ids in %s (%#)', async (command = '', ...more) => {
    expect(lowIdsIn(await printed(command, ...more)).slice(0, 5)).toEqual([]);
  });

  test('names no other ids in layouts @full', async () => {
    const report = await printed(
      'layouts',
      '--only',
      'store:az-1',
      '--seeds',
      '1',
      '--load',
      'raw',
      '--runs',
    );
    expect(report).toContain('kill process=store-');
    // Remove the field `regions` first: it is a count, and would be mistaken for a low id.
    expect(lowIdsIn(report.replaceAll(/"regions":\d+/g, ''))).toEqual([]);
  });
});

test('a link of 0.10.0, which names stores and Regions by position, means the same ones', async () => {
  const tries = { at: 1_800_000, timers: 'fast', kept: [['', 'at=1.8s evictLeader store=1']] };
  const query = new URLSearchParams({
    tries: JSON.stringify(tries),
    vs: "--do 'at=1s kill process=store-1'",
  });
  const link = await decodeLink(
    `#/run/v2.fVXbbts4EP2VYp6ZQHLsbiugwGbb7G62TlE4LvoQ-GFMjWxWFCmQtHOr_33Bi241UL_Y5uHczpwZvoI9NFBAhu_mOOclMKhaKOCuub7-Nvv6ll7-kzefdz8Wd8CgRYONhQLMh-wyzy4zYFBqDsUrHKGYMRAlFCCaVhtH3tVBOSG_WShmWfgw4PJgHRlvYp02ZKF4eAV8gQLw5SIHBoZQ3pZQzE9sAGYj4I8xcDUC8iyfQqcNA9tK4T7Tsw8EDWz89Z3QKgY-akfG_8zZjF1tGEjC0qc3Y9CILRQZgzoYZ0Oc95kPMzGdj0zz35jmp5AA10cyz2MScn_cSsEx_hkYOZ0YcK0qsfP3DVbOfzvBa09snniNwZeElvzx--5Y7_7h63T3Kh0a-kHcrQ0qW5EZI3uxJaPQERQVSksnFhP0ERsyO_q4J153_mbJqiUy9w5lRIesMga4Vdo0KJchvTthrVC7IWLGoMGnMzCZh_yxvPcd_C5UqR_HFcc2_kto3JbQeehtZxaSnkDJ5YlBWwb-rI4u7xJ4RmFfAzlediUvhqMbSdwJrcb86ZYMOm3WoiF9mObUojNajisIWS5FI9xXX746eN7zRYd8EpZrpYg7KiczZKV-vPc3VklIQ8cjoQH8pB9Vn3Iw8zze-S7eKkfmiOPJ9CLDg0W5tp4elFLz6z1hOZTnr5Rh2Buh1vbcCQPuBRDbOaJg0Zk7kRzwPaodVUTlX8hrXVUTwgf0xhht7t0hqepdrwtL1gqtVmTJTbmJwNrJicosVpOqu4ZZv6nM3_Jg96P2WqF6kXfN2qJExSdO-tYasloeaal5vcTdJJ8R9OvYjKCx10GpXApSYdpNy0d89kRtI3kfsR37TaerMMa5d6QoeKmJWpTiSGNffW_T-vGS9pdftKIVVYYiM0NWhrCMGimPnpGpEhad2rWcKGPHv2gn-HiygiKeQrAGFe6oTF3ryZOa199RuHEfurMzfWVxUTYNqjIu97ghwi6v6RkKcOG9giKOwirCDNANGh2srvrdN09WLm3MKPBk2BPzGl-_yr-geJAOCuAHdyGFqoHBo3B7X2lltH9ug-fweDnv2VzEgzzL4ZSiRScpyKwP0hrNydrex6yrqRZSdtdTNRsGfv9FNkJ2CH7O29hkeHgIPorZz1u32bwpBdlLYBAFUAvlLVK8S27Q7sOjfp6B36paKB8oPAZF_qdPy5nnL_TkiTBkHRr3Jpl-6A03p9P_?sel=store:3&log=2&${query.toString().replaceAll('+', '%20')}`,
  );
  if (!link.ok) throw new Error(link.error);
  const { doc, view } = link.value;
  // The stores were 4, 7, 101 and an added one, and the Regions 90 and 1.
  expect(doc.cluster.regions).toMatchObject([
    { voters: [4, 7, 101], leader: 7 },
    { voters: [4, 7, 102], leader: 4 },
  ]);
  expect(doc.commands.map(formatAction)).toEqual([
    'splitRegion region=1 key=t',
    'transferLeader region=91 store=102',
    'fault id=f fault=cut-link from=store-101 to=r-store-201',
    'kill process=store-7',
  ]);
  expect(doc.beats).toMatchObject([
    {
      caption: '[[store:7|It]] dies.',
      on: { process: 'store-7' },
      points: 'peer:90@7',
      tryNext: 'restart process=store-7',
    },
  ]);
  expect(view).toMatchObject({
    selection: 'store:101',
    pinnedLog: 1,
    versus: "--do 'at=1s kill process=store-4'",
    tries: { kept: [{ commands: [{ store: 4 }] }] },
  });
  expect(parseScenario(omitDefaults(doc))).toEqual({ ok: true, value: doc });
  expect(engineAt(doc, 1_600_000).refusals).toEqual([]);
});
