// @module-tag long

import * as fc from 'fast-check';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { formatStatement } from '../model/words/statement.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { decodeLink, encodeLink } from '../scenario/link/codec.ts';
import {
  pdCtlOutput,
  randomSyntheticCluster,
  pdCtlRegionOutput,
  encodedTidbRowKey,
  pdCtlStoreOutput,
} from './synthetic-cluster.ts';
import { scenarioOfImportedCluster } from './document/index.ts';
import { groupRegions } from './document/region-groups.ts';
import type { ImportedCluster } from './cluster.ts';
import { EXAMPLE_CLUSTER } from './example.ts';
import { withoutFalse, STORIES_BY_SYMPTOM } from './questions/fact.ts';
import { estimatedStoreLossFacts } from './questions/loss-bounds.ts';
import { storeAndZoneLossFacts } from './questions/loss.ts';
import { decodeHexKey, describeKey } from './keys.ts';
import { idsOf, sum } from './lists.ts';
import type { Region } from './read/parsed-text.ts';
import realAnswers from './real-answers.json' with { type: 'json' };
import {
  findingsText,
  changefeedText,
  clusterFromTexts,
  logLine,
  NOW_S,
  TROUBLESHOOTING_TEST_CASES,
  safePointText,
  findingSentencesOf,
  slowTableLine,
  storeOutputWithStatuses,
  tsoSecondsAgo,
} from './testing.ts';
import { englishSentences } from './words/index.ts';
import type { Sentence } from './words/index.ts';

const STORES = pdCtlStoreOutput(EXAMPLE_CLUSTER);
const REGIONS = pdCtlRegionOutput(EXAMPLE_CLUSTER);
const SLOW = slowTableLine(600, 2);
const SINK = 'The sink adds 9 min 58 s.';
const UNRESOLVED = 'region not receiving resolved event from tikv';
const setting = (schedule: object): string => pdCtlOutput('config show', { schedule });
const operator = (name: string, steps: string): string =>
  `${name} {…} (kind:region, region:48(9, 5), currentStep:0, steps:[${steps}])`;
const heat = (bytes: number, ...flows: number[]) => ({
  store_bytes: bytes,
  statistics: flows.map((flow_bytes, i) => ({ region_id: 50 + i, flow_bytes })),
});
const renewal = (time: string, leftS: number): string =>
  logLine(
    'update service GC safe point',
    { 'service-id': 'br', 'expire-at': NOW_S + leftS, safepoint: tsoSecondsAgo(60) },
    time,
  );
const JOINT = ['Voter', 'Voter', 'IncomingVoter', 'DemotingVoter'].map((role_name, i) => ({
  store_id: i + 1,
  role_name,
}));

const CASES: (readonly [name: string, text: string, ...answers: string[]])[] = [
  ...TROUBLESHOOTING_TEST_CASES,
  ['a line without stages', SLOW, SINK],
  ['a line from grep, with curly quotes', `cdc.log:${SLOW.replace(/"(.*?)"/, '“$1”')}`, SINK],
  ['a line from Docker', JSON.stringify({ log: SLOW, stream: 'stderr' }), SINK],
  [
    'a log in JSON',
    `{"level":"INFO","time":"2025/03/04 10:00:00.000 +00:00","message":"slow table","checkpointTs":${tsoSecondsAgo(600)},"resolvedTs":${tsoSecondsAgo(2)}}`,
    SINK,
  ],
  ['a wait before the sink', slowTableLine(600, 590), 'Of that, 9 min 50 s is spent before the sink'],
  ['a slow sorter', slowTableLine(600, 590, [1, 2, 590]), 'The sorter adds 9 min 48 s.'],
  [
    'a lock',
    logLine(UNRESOLVED, {
      regionID: 52,
      span: `[${encodedTidbRowKey(108)}, )`,
      lastEvent: '80ms',
      resolvedTs: tsoSecondsAgo(90),
    }),
    'Region 52 is 1 min 30 s old. It is blocking table 108. Events are still arriving',
  ],
  [
    'a dead subscription',
    logLine(UNRESOLVED, { regionID: 52, lastEvent: '3m2s', resolvedTs: tsoSecondsAgo(190) }),
    'Region 52 has sent nothing for 3 min 2 s',
  ],
  [
    'a gap in TiKV',
    logLine('the max gap of follower safe-ts is large', { gap: '45000ms', region_id: 9 }),
    'follower Regions, Region 9 is furthest behind: 45 s',
  ],
  [
    'a paused changefeed',
    changefeedText('stopped', 3_600),
    'must advance before 2025-03-05 09:00:00 UTC',
    'does not say when it was taken',
  ],
  [
    'a changefeed beyond its TTL, by the time of a log',
    changefeedText('stopped', 90_000) + SLOW,
    '1 d 1 h before',
    'had to advance before',
  ],
  [
    'safe points one apart',
    safePointText(['br', tsoSecondsAgo(60, 2)], ['gc_worker', tsoSecondsAgo(60, 1)]),
    'Only TiDB itself',
    'br is less than 1 ms ahead',
  ],
  [
    'TiDB held at the safe point of another',
    safePointText(['gc_worker', tsoSecondsAgo(60)], ['br', tsoSecondsAgo(60)]),
    'br is blocking GC',
    'never expires',
  ],
  [
    'an expired safe point',
    safePointText(['br', tsoSecondsAgo(900), -5], ['gc_worker', tsoSecondsAgo(600)]) + SLOW,
    'Only TiDB itself',
    'br expired',
  ],
  [
    'a late renewal',
    renewal('18:00:00', 60) + renewal('18:03:00', 240),
    'from 2025-03-04 10:01:00 UTC to 2025-03-04 10:03:00 UTC',
  ],
  [
    'leaders 10 apart',
    storeOutputWithStatuses({ leader_count: 455 }, { leader_count: 445 }),
    'PD considers the leaders balanced',
  ],
  [
    'leaders 11 apart',
    storeOutputWithStatuses({ leader_count: 456 }, { leader_count: 445 }),
    'more unbalanced than PD tolerates',
  ],
  [
    'leaders by weight',
    storeOutputWithStatuses({ leader_count: 600, leader_weight: 2 }, { leader_count: 300 }),
    'The difference is 0',
  ],
  [
    'an SQL table',
    '| STORE_ID | LEADER_COUNT | REGION_COUNT |\n| 1 | 90 | 99 |\n| 4 | 9 | 99 |',
    'is keeping leaders off store 4',
  ],
  [
    'no balancer',
    pdCtlOutput('scheduler show', ['balance-region-scheduler']),
    'balance-leader-scheduler is not running',
  ],
  [
    'a full and a slow store',
    storeOutputWithStatuses({ available: '300GiB' }, { slow_score: 90 }),
    'Store 1 is low on space',
    'Store 2 has a slow score of 90',
  ],
  [
    'two reports of a store, the newer first',
    storeOutputWithStatuses(
      { state: 'Offline', region_count: 600, last_heartbeat_ts: '2025-03-04T10:10:00Z' },
      {},
      {},
      {},
    ) + storeOutputWithStatuses({ state: 'Offline' }, {}, {}, {}),
    '300 replicas moved off it in 10 min. At that rate it will be empty in 20 min.',
  ],
  [
    'the last store of a zone under isolation-level',
    pdCtlStoreOutput({ regions: [], stores: EXAMPLE_CLUSTER.stores.filter(({ id }) => id !== 5) }) +
      pdCtlRegionOutput({ regions: EXAMPLE_CLUSTER.regions.slice(2, 3) }, 'region store 6') +
      setting({ 'location-labels': 'zone,host', 'isolation-level': 'zone' }),
    'no store can take Region 48',
  ],
  [
    'a joint change',
    JSON.stringify({
      id: 5,
      peers: JOINT,
      leader: JOINT[0],
      down_peers: [{ peer: JOINT[0] }, { peer: JOINT[3] }],
    }),
    'Region 5 has lost a majority',
  ],
  [
    'a snapshot that does not arrive',
    logLine('operator timeout', {
      operator: operator(
        'replace-rule-offline-peer',
        '0:{add learner peer 7 on store 5}, 1:{remove peer on store 6}',
      ),
    }),
    'That keeps store 6 Offline. The snapshot did not arrive on store 5.',
  ],
  [
    'a merge',
    pdCtlOutput('operator show', [
      operator('merge-region', 'add learner peer 7 on store 5, merge region 48 into region 44'),
    ]),
    'into Region 44, and first moves 1 replica',
  ],
  ['merges switched off', setting({ 'merge-schedule-limit': 0 }), 'PD is not merging Regions'],
  [
    'one hot Region',
    pdCtlOutput('hot read', { as_leader: { 1: heat(1_000, 900), 2: heat(10) } }),
    'Region 50 alone accounts for 90% of the reads',
  ],
  [
    'several hot Regions',
    pdCtlOutput('hot write', { as_leader: { 1: heat(900, 300, 300), 2: heat(100) } }),
    'Store 1 handles 90% of the writes',
  ],
  ['a mistyped label', STORES.replace('"zone"', '"zone."'), 'The zone of store 1: the label zone is missing'],
  ['an error', 'Failed to get store: connection refused', 'did not reach its server'],
  ['prose', 'why is it slow?', 'nothing recognized'],
];

// Real operators' outputs are not part of the project. This map holds only model-labelled phrases that the answer to each output must
// contain, keyed by the output's SHA-256.
const known: Readonly<Record<string, string[]>> = realAnswers;
const folder = process.env['OPERATOR_SAMPLES'];
if (folder !== undefined)
  for (const file of readdirSync(folder).filter((name) => /\.(txt|json)$/.test(name))) {
    const text = readFileSync(join(folder, file), 'utf8');
    CASES.push([file, text, ...(known[createHash('sha256').update(text).digest('hex').slice(0, 12)] ?? [])]);
  }

const ofAllRegions = (imported: ImportedCluster): Sentence[] =>
  findingSentencesOf(imported).filter(([id]) => id.startsWith('all.'));

describe.each(CASES)('%s', (_, text, ...answers) => {
  test.skipIf(answers.length === 0)('gets its answer', () => {
    for (const answer of answers) expect(findingsText(text)).toContain(answer);
  });

  test('cut at any line, either half gets words, and none about all Regions from some @full', () => {
    const lines = text.split('\n');
    const count = (part: string): number => part.split('"start_key"').length;
    const wrong = lines
      .flatMap((_line, i) => [lines.slice(0, i).join('\n'), lines.slice(i).join('\n')])
      .filter((part) => {
        const said = findingSentencesOf(clusterFromTexts(part));
        const words = said.map((sentence) => formatStatement(sentence, englishSentences)).join(' ');
        const claimsAll = said.some(([id]) => id.startsWith('all.')) || /\b(no|every) Region/i.test(words);
        return (
          !words.includes(' ') ||
          /\n|NaN|undefined|Infinity/.test(words) ||
          (claimsAll && count(part) < count(text))
        );
      });
    expect(wrong).toEqual([]);
  });

  test('leaves no address, host, key or changefeed in a link', async () => {
    const imported = clusterFromTexts(text).whole.has('region')
      ? clusterFromTexts(text)
      : clusterFromTexts(STORES, REGIONS, text.replaceAll('"peers"', '"_"'));
    const link = await encodeLink(must(scenarioOfImportedCluster(imported).scenario, 'a scenario'));
    const opened = link.ok ? await decodeLink(link.value) : link;
    if (!opened.ok) throw new Error(opened.error);
    const carried = JSON.stringify(opened.value.doc).toLowerCase();
    const secrets = [
      ...[...imported.stores.values()].flatMap(({ address, labels }) => [
        address.split(':')[0] ?? '',
        ...labels.values(),
      ]),
      ...imported.regions.flatMap(({ start }) =>
        start ? [start, decodeHexKey(start), `"${describeKey(start)}"`] : [],
      ),
      ...[...text.matchAll(/(?:changefeed=|"id": "|-c |:\/\/)([^\s"\]]+)/g)].map(([, name = '']) => name),
      // Every scenario names its zones and tables like this, whatever the real ones are called, so these names are no leak.
    ].filter((secret) => !/^(az-\d|"t\d\d?"|)$/.test(secret));
    expect(secrets.length).toBeGreaterThan(20);
    expect(secrets.filter((secret) => carried.includes(secret.toLowerCase()))).toEqual([]);
  });
});

test('every symptom leads to stories of the library', () => {
  expect(
    Object.values(STORIES_BY_SYMPTOM)
      .flat()
      .filter((id) => libraryDoc(id) === null),
  ).toEqual([]);
});

test('the one Region that an outage stops is not joined away', () => {
  const regions = Array.from({ length: 2_500 }, (_, i) => ({
    id: i + 1,
    start: i === 0 ? '' : encodedTidbRowKey(i),
    voters: i === 700 ? [2, 4, 5] : [1, 3, 5],
  }));
  const { scenario } = scenarioOfImportedCluster(clusterFromTexts(STORES, pdCtlRegionOutput({ regions })), {
    outage: { stores: [2, 4] },
  });
  expect(scenario?.beats.at(-1)?.caption).toMatch(/leaves 1 of .* is Region 701/);
});

test('texts add up in any order, and twice is as once', () => {
  expect(findingsText(SLOW, REGIONS, STORES, REGIONS)).toBe(findingsText(STORES + REGIONS + SLOW));
});

test('a cut text does not swallow the next answer', () => {
  expect(findingsText(`${REGIONS.split('\n').slice(0, 90).join('\n')}\n${STORES}`)).toMatch(
    /^6 stores 3 zones.* 2 of 8 Regions read/,
  );
});

test('Regions are all Regions only where their ranges join', () => {
  const { regions } = clusterFromTexts(REGIONS);
  for (const [i, region] of regions.entries()) {
    const others = pdCtlRegionOutput({ regions: regions.toSpliced(i, 1) }, 'region topwrite');
    expect(ofAllRegions(clusterFromTexts(STORES, others))).toEqual([]);
    expect(
      ofAllRegions(clusterFromTexts(STORES, others, pdCtlRegionOutput({ regions: [region] }, 'region scan'))),
    ).toEqual(ofAllRegions(clusterFromTexts(STORES, REGIONS)));
  }
});

test('damage anywhere in a text gets words', async () => {
  const junk = fc.constantFrom('', '"', '{', ']', '\n', 'null', '-1', '1e999', '…', '\\');
  await fc.assert(
    fc.property(
      fc.constantFrom(...CASES),
      fc.nat(),
      fc.nat(30),
      junk,
      ([, text], where, length, inserted) => {
        const at = where % text.length;
        const damaged = text.slice(0, at) + inserted + text.slice(at + length);
        expect(findingsText(damaged)).toMatch(/^(?!.*(NaN|undefined|Infinity)).+ /);
        expect(scenarioOfImportedCluster(clusterFromTexts(damaged))).toHaveProperty('scenario');
      },
    ),
    { numRuns: 1_000 },
  );
});

const stopped = (regions: readonly { voters: readonly number[] }[], dead: readonly number[]): number =>
  regions.filter(({ voters }) => 2 * voters.filter((store) => !dead.includes(store)).length <= voters.length)
    .length;

test('losses are those of a plain count, and lie within the bounds that stores alone give', async () => {
  const placements = fc.integer({ min: 1, max: 5 }).chain((width) =>
    fc.array(fc.shuffledSubarray([1, 2, 3, 4, 5, 6], { minLength: width, maxLength: width }), {
      minLength: 1,
    }),
  );
  const seen = { pairs: 0, bounds: 0 };
  await fc.assert(
    fc.property(placements, fc.nat(6), (lists, down) => {
      const regions = lists.map((voters, i) => ({
        id: i + 1,
        voters,
        start: i === 0 ? '' : encodedTidbRowKey(i),
      }));
      const stores = EXAMPLE_CLUSTER.stores.map((store) => ({
        ...store,
        state: store.id === down ? 'Down' : 'Up',
      }));
      const text = pdCtlStoreOutput({ stores, regions }) + setting({ 'max-replicas': lists[0]?.length });
      for (const pair of withoutFalse(
        storeAndZoneLossFacts(clusterFromTexts(text, pdCtlRegionOutput({ regions }))),
      ).flatMap(({ pairs = [] }) => pairs)) {
        expect(pair.stop).toBe(stopped(regions, [down, ...pair.stores]) - stopped(regions, [down]));
        seen.pairs++;
      }
      for (const { says, stores: dying } of estimatedStoreLossFacts(clusterFromTexts(text))) {
        expect(stopped(regions, [down, ...dying])).toBeGreaterThanOrEqual(Number(says[2]));
        expect(stopped(regions, [down, ...dying])).toBeLessThanOrEqual(Number(says[3]));
        seen.bounds++;
      }
    }),
    { numRuns: 100 },
  );
  expect(Math.min(seen.pairs, seen.bounds)).toBeGreaterThan(300);
});

test.each([1_001, 3_500, 10_000])(
  '%i Regions are reduced with each share within one point of a hundred, and fit into a link',
  async (count) => {
    const sketch = randomSyntheticCluster(count, count);
    const imported = clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));
    const { groups } = groupRegions(imported, 1_000);
    const reduced = groups.flatMap(({ members, representative }) =>
      members.map((each) => ({ ...each, voters: representative.voters, leader: representative.leader })),
    );
    const stores = idsOf(imported.tikv);
    const shares = (regions: readonly Region[]): number[] => [
      ...[...imported.zones.values()].map((zone) => stopped(regions, idsOf(zone)) / count),
      ...stores.flatMap((store) => [
        sum(regions, ({ leader }) => Number(leader === store)) / count,
        sum(regions, ({ voters }) => Number(voters.includes(store))) / count,
        sum(regions, ({ voters, mib }) => (voters.includes(store) ? mib : 0)) /
          sum(regions, ({ mib }) => mib),
        sum(regions, ({ leader, written }) => (leader === store ? written : 0)) /
          sum(regions, ({ written }) => written),
        ...stores.map((other) => stopped(regions, [store, other]) / count),
      ]),
    ];
    const real = shares(imported.regions);
    expect(idsOf(reduced)).toEqual(idsOf(imported.regions));
    expect(Math.max(...shares(reduced).map((each, i) => Math.abs(each - (real[i] ?? 0))))).toBeLessThan(0.01);
    expect(
      (
        await encodeLink(
          must(scenarioOfImportedCluster(imported, { keepNames: true }).scenario, 'a scenario'),
        )
      ).ok,
    ).toBe(true);
  },
);
