import { DEFAULT_STREAMING, DEFAULT_VIEW } from '../../model/streaming/spec.ts';
import type { StreamingSpec, ViewSpec } from '../../model/streaming/spec.ts';
import { US_PER_MS } from '../../model/time.ts';
import { DEFAULT_CHANGEFEED } from '../document/defaults.ts';
import { TRANSFER_WORKLOAD } from './queue-parts.ts';
import { scenarioFromDefinition, STORY_CONFIG } from './story.ts';
import type { Story, StoryDefinition } from './story.ts';

function view(name: string, sql: string, node = 1): ViewSpec {
  return { name, sql, ...DEFAULT_VIEW, node };
}

/** The materialized views of the streaming stories. Money only moves between the accounts, so `total` is 1000 in every consistent snapshot. */
export const MATERIALIZED_VIEWS = {
  accounts: view('accounts', 'SELECT * FROM feed'),
  rich: view('rich', 'SELECT id, balance FROM accounts WHERE balance > 100'),
  levels: view(
    'levels',
    'SELECT balance, count(*) AS n, sum(balance) AS money FROM accounts GROUP BY balance',
    2,
  ),
  total: view('total', 'SELECT sum(money) AS money FROM levels'),
  alike: view('alike', 'SELECT a.id, l.n FROM accounts a JOIN levels l ON a.balance = l.balance', 2),
  /** A second table of the database `bank`, which no other view reads. */
  ledger: view('ledger', 'SELECT * FROM feed'),
  auditAccounts: view('audit.accounts', 'SELECT * FROM feed', 3),
  auditRich: view('audit.rich', 'SELECT id, balance FROM accounts WHERE balance > 100', 3),
  /** A view that reads a view of another database. */
  auditTotal: view('audit.total', 'SELECT sum(money) AS money FROM bank.levels', 3),
} as const;

export function streamingClusterSpec(
  views: readonly ViewSpec[],
  changes: Partial<StreamingSpec> = {},
): StreamingSpec {
  const computeNodes = Math.max(DEFAULT_STREAMING.computeNodes, ...views.map(({ node }) => node));
  return { id: 'mv', changefeed: 'cf-1', ...DEFAULT_STREAMING, computeNodes, views, ...changes };
}

export const SLOW_TRANSFERS = {
  ...TRANSFER_WORKLOAD,
  threads: 1,
  endAtUs: 0,
  thinkUs: 120 * US_PER_MS,
  sumPercent: 0,
};

/** Builds a streaming story on the smallest TiKV that can feed it: one store, one capture, and a topic of two partitions. */
export function streamingStory<Id extends string>(
  streaming: readonly StreamingSpec[],
  { cluster, ...parts }: Omit<StoryDefinition<Id>, 'cluster'> & Partial<Pick<StoryDefinition, 'cluster'>>,
): Story<Id> {
  const sink =
    'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition-num=2&partition=index-value';
  return scenarioFromDefinition({
    rate: 0.5,
    config: STORY_CONFIG,
    workload: [SLOW_TRANSFERS],
    cluster: {
      stores: [{ az: 'az-1' }],
      replicas: 1,
      captures: [{ az: 'az-1' }],
      clientAz: 'az-2',
      changefeeds: [{ id: 'cf-1', ...DEFAULT_CHANGEFEED, sink }],
      streaming,
      ...cluster,
    },
    ...parts,
  });
}
