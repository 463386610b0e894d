import { formatStatement } from '../model/words/statement.ts';
import { pdCtlOutput, pdCtlRegionOutput, pdCtlStoreOutput } from './synthetic-cluster.ts';
import { importCluster } from './cluster.ts';
import type { ImportedCluster } from './cluster.ts';
import { EXAMPLE_CLUSTER, examplePdCtlOutput } from './example.ts';
import { diagnoseCluster } from './questions/index.ts';
import { parsePastedText } from './read/text.ts';
import { englishSentences } from './words/index.ts';
import type { Sentence } from './words/index.ts';

/** Invented outputs in the formats of pd-ctl, cdc and the servers' logs. For tests only. */

export const clusterFromTexts = (...texts: string[]): ImportedCluster =>
  importCluster(texts.map((text) => parsePastedText('text', text)));

export function findingSentencesOf(imported: ImportedCluster): Sentence[] {
  const { summary, problems, sections } = diagnoseCluster(imported);
  return [
    ...summary,
    ...problems,
    ...sections.flatMap(({ facts }) => facts.flatMap(({ says, more }) => [says, ...more])),
  ];
}

/** Returns all findings about the pasted texts as one English string. */
export const findingsText = (...texts: string[]): string =>
  findingSentencesOf(clusterFromTexts(...texts))
    .map((sentence) => formatStatement(sentence, englishSentences).replaceAll('`', ''))
    .join(' ');

/** The current time in tests, in seconds: 2025-03-04 10:00:00 UTC, as in `pdCtlStoreOutput`. */
export const NOW_S = 1_741_082_400;

/** Returns PD's timestamp for `agoS` seconds before `NOW_S`. */
export const tsoSecondsAgo = (agoS: number, logical = 0): string =>
  `${(NOW_S - agoS) * 262_144}${String(logical).padStart(3, '0')}`;

export function logLine(
  message: string,
  fields: Readonly<Record<string, string | number>>,
  time = '18:00:00',
): string {
  const fieldTexts = Object.entries(fields).map(
    ([name, value]) => `[${name}=${/[\s"[]/.test(String(value)) ? JSON.stringify(value) : value}]`,
  );
  return `[2025/03/04 ${time}.000 +08:00] [WARN] [file.go:12] ["${message}"] ${fieldTexts.join(' ')}\n`;
}

/**
 * Returns a `slow table` log line. All arguments are ages in seconds; `stages` has those of puller-ingress, puller-egress and
 * sorter-egress.
 */
export function slowTableLine(checkpoint: number, resolved: number, stages: readonly number[] = []): string {
  const names = ['puller-ingress', 'puller-egress', 'sorter-egress'];
  return logLine('schedulerv3: slow table', {
    changefeed: 'payroll-copy',
    tableID: 108,
    checkpointTs: tsoSecondsAgo(checkpoint),
    resolvedTs: tsoSecondsAgo(resolved),
    tableStatus: stages
      .map(
        (age, i) =>
          `stage_checkpoints:<key:"${names[i]}" value:<checkpoint_ts:${tsoSecondsAgo(checkpoint)} resolved_ts:${tsoSecondsAgo(age)} > >`,
      )
      .join(' '),
  });
}

export function safePointText(
  ...points: (readonly [service: string, tso: string, leftS?: number])[]
): string {
  const safePointTexts = points.map(
    ([service, at, leftS]) =>
      `  {"service_id": "${service}", "expired_at": ${leftS === undefined ? '9223372036854775807' : NOW_S + leftS}, "safe_point": ${at}}`,
  );
  return `{"service_gc_safe_points": [\n${safePointTexts.join(',\n')}\n]}\n`;
}

export const changefeedText = (
  state: string,
  agoS: number,
): string => `$ cdc cli changefeed query -c payroll-copy
{
  "id": "payroll-copy",
  "sink_uri": "mysql://writer:hunter2@ledger.example:3306/",
  "resolved_ts": ${tsoSecondsAgo(2)},
  "checkpoint_tso": ${tsoSecondsAgo(agoS)},
  "state": "${state}"
}
`;

/** Returns the output of `store` for stores 1, 2, 3 …, with 900 replicas each and the given status fields. */
export const storeOutputWithStatuses = (
  ...figures: { readonly state?: string; readonly [name: string]: unknown }[]
): string =>
  pdCtlStoreOutput({
    regions: [],
    stores: figures.map(({ state = 'Up', ...status }, i) => ({
      id: i + 1,
      state,
      status: { region_count: 900, ...status },
    })),
  });

const AWAIT_TREE = `>> Actor 7
Actor 7: \`totals\` [912.4s]
  Epoch 8112233445566464 [!!! 44.0s]
    Materialize 700000004 [!!! 44.0s]
      Merge 700000002 [!!! 44.0s]
        LocalInput (actor 8) [!!! 44.0s]
>> Actor 8
Actor 8: \`totals\` [912.4s]
  Epoch 8112233445566464 [!!! 42.5s]
    Project 800000009 [!!! 42.5s]
      HashAgg 80000000A [!!! 42.5s]
        store_iter [3.1ms]
>> Actor 9
Actor 9: \`totals\` [912.4s]
  Epoch 8112233511102464 [!!! 43.0s]
    dispatch_chunk [!!! 12.0s]
      LocalOutput (actor 8) [!!! 12.0s]
`;

/** Typical questions of operators, each with a text that they would paste and the expected answer. */
export const TROUBLESHOOTING_TEST_CASES: readonly (readonly [
  question: string,
  text: string,
  answer: string,
])[] = [
  [
    'who holds the checkpoint',
    slowTableLine(600, 595, [1, 591, 595]),
    'Table 108 is 10 min behind. The puller adds 9 min 50 s.',
  ],
  [
    'why empty Regions stay',
    examplePdCtlOutput(),
    'It is in another table, and enable-cross-table-merge is disabled.',
  ],
  [
    'why leaders are uneven',
    storeOutputWithStatuses({ leader_count: 450 }, { leader_count: 0 }, { leader_count: 450 }) +
      pdCtlOutput('scheduler config evict-leader-scheduler', { 'store-id-ranges': { 2: [] } }),
    'evict-leader-scheduler keeps leaders off store 2.',
  ],
  [
    'why a store stays Offline',
    storeOutputWithStatuses({}, {}, { state: 'Offline' }),
    'Store 3 is stuck Offline: no store can take its replicas. It needs 3 other stores Up, and has 2.',
  ],
  [
    'what stops when a zone dies',
    pdCtlStoreOutput(EXAMPLE_CLUSTER) + pdCtlRegionOutput(EXAMPLE_CLUSTER),
    'If north goes down, 1 Region becomes unavailable and 3 leaders move.',
  ],
  [
    'what crosses zones',
    pdCtlRegionOutput(EXAMPLE_CLUSTER) + pdCtlStoreOutput(EXAMPLE_CLUSTER),
    'Replication sends 304 MB per minute across zones, for 154 MB written.',
  ],
  [
    'why one node slows everybody',
    logLine('[store 5] handle 9 pending peers include 9 ready, 4 entries, 20 messages and 0 snapshots', {
      takes: 5_200,
    }),
    'Store 5 was stuck for 5.2 s over 4 log entries: its disk or its CPU stalled.',
  ],
  [
    'what is blocking GC',
    safePointText(['gc_worker', tsoSecondsAgo(600)], ['ticdc-7', tsoSecondsAgo(7_200), 3_600]),
    'ticdc-7 is blocking GC at 2025-03-04 08:00:00 UTC.',
  ],
  [
    'how long the lag lasts after a restart',
    storeOutputWithStatuses({ leader_count: 300 }, { leader_count: 540 }) +
      logLine('cdc resolver initialized and schedule resolver ready', { takes: '40.2s', region_id: 52 }),
    'After a restart of store 2, TiCDC rescans up to 540 Regions: 1 min 30 s of lag if a scan takes one second.',
  ],
  [
    'which actor is blocking the barrier',
    AWAIT_TREE,
    'Actor 8 is blocking the barrier: its epoch has been open for 42.5 s, and it is waiting in HashAgg 80000000A.',
  ],
];
