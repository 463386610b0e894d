import type { Rng } from '../../base/rng.ts';
import { REDO_DEFAULTS, SYNCPOINT_ALIGNMENTS } from '../../model/recovery.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import { BARRIER_RPCS, COMMIT_SCOPES, type StreamingSpec } from '../../model/streaming/spec.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ChangefeedSpec, ClusterSpec } from '../../scenario/document/document.ts';
import { streamingClusterSpec, MATERIALIZED_VIEWS } from '../../scenario/library/streaming-parts.ts';
import { pick } from '../random-draws.ts';
import { ZONES } from './cluster.ts';
import { randomlyIncludedFields } from './random-fields.ts';
import type { RandomScenarioOutline } from './outlines.ts';

/** Draws a cluster's captures and changefeeds, and the targets that they write to. */
export function drawChangefeedsAndSinks(plot: RandomScenarioOutline, rng: Rng): Partial<ClusterSpec> {
  const { data, target, ending } = plot;
  if (target === 'none') return { captures: [], recovery: null, changefeeds: [] };
  const hasSecond = target === 'cluster' || target === 'both-ways';
  const first = drawChangefeed(plot, rng);
  // A second changefeed writes to another system, since two writers of the same keys would forfeit the guarantees.
  const hasSecondChangefeed = ending === undefined && target !== 'both-ways' && rng.chance(1, 8);
  return {
    captures: ZONES.slice(0, pick([1, 2, 2, 3], rng)).map((az) => ({ az })),
    recovery: hasSecond ? drawSecondCluster(plot, rng) : null,
    changefeeds: [
      ...(ending === 'restore' ? [] : [first]),
      ...(hasSecondChangefeed
        ? [{ ...rangeOf(plot), id: 'cf-2', atUs: 0, spans: 1, sink: 'blackhole://' }]
        : []),
    ],
    ...(data.includes('tables') && {
      tables: [{ name: 'journal', ...randomlyIncludedFields(3, rng, { rows: 8 }) }],
    }),
    ...(target === 'views' && { streaming: [drawStreaming(rng)] }),
  };
}

function drawSecondCluster({ data }: RandomScenarioOutline, rng: Rng): ClusterSpec['recovery'] {
  const stores = pick([1, 1, 1, 3], rng);
  return {
    stores,
    replicas: stores,
    az: 'dr',
    // Keep old versions long: a recovery cannot go back to a syncpoint whose versions are gone.
    gcLifeTimeUs: 600 * US_PER_S,
    ...randomlyIncludedFields(2, rng, { splitKeys: [data.includes('bank') ? 't1_r3' : 'm'] }),
  };
}

/** Returns a changefeed's key range. Most sink formats carry only tables, so raw keys are excluded for those. */
function rangeOf({ data, target }: RandomScenarioOutline): Pick<ChangefeedSpec, 'startKey' | 'endKey'> {
  const takesRawKeys = ['cluster', 'open', 'blackhole'].includes(target);
  return {
    startKey: data.includes('tables') || (data.includes('raw') && !takesRawKeys) ? 't1_r0' : '',
    endKey: '',
  };
}

function drawChangefeed(plot: RandomScenarioOutline, rng: Rng): ChangefeedSpec {
  const { data, target, ending } = plot;
  const sink = drawSink(plot, rng);
  const canSplit = !['mysql', 'files'].includes(target) && !data.includes('tables');
  const isCreatedLate = ending === undefined && !['views', 'both-ways'].includes(target) && rng.chance(1, 5);
  return {
    id: 'cf-1',
    ...rangeOf(plot),
    spans: canSplit ? pick([1, 2, 3], rng) : 1,
    // A changefeed that is created late begins with a scan of all that has been written.
    atUs: isCreatedLate ? rng.between(300, 900) * US_PER_MS : 0,
    ...(sink !== null && { sink }),
    ...(canSplit && data.includes('bank') && randomlyIncludedFields(3, rng, { splitKeys: ['t1_r3'] })),
    ...(target === 'both-ways' && { bdrMode: true }),
    ...drawPrecautions(plot, rng),
  };
}

function drawPrecautions({ data, target, ending }: RandomScenarioOutline, rng: Rng): DisasterRecoverySpec {
  const mayAddRecoveryOptions = ending === undefined && !data.includes('raw');
  const hasPoints =
    ending === 'undo' ||
    ending === 'flashback' ||
    (mayAddRecoveryOptions && target === 'cluster' && rng.chance(1, 2));
  const hasLog =
    ending === 'redo' || (mayAddRecoveryOptions && ['cluster', 'mysql'].includes(target) && rng.chance(1, 3));
  const redo = {
    ...REDO_DEFAULTS,
    flushUs: pick([100, 500], rng) * US_PER_MS,
    metaFlushUs: pick([100, 300], rng) * US_PER_MS,
    ...randomlyIncludedFields(3, rng, { fileBytesMax: 1_048_576 }),
  };
  return {
    ...(hasPoints && {
      syncpointIntervalUs: US_PER_S,
      ...randomlyIncludedFields(2, rng, { syncpointAlign: pick(SYNCPOINT_ALIGNMENTS, rng) }),
      ...randomlyIncludedFields(3, rng, { syncpointRetentionUs: 3 * US_PER_S }),
    }),
    ...(hasLog && { redo }),
  };
}

/** Draws a sink URI for a random scenario's changefeed. Null if it writes to the downstream cluster, or there is no changefeed. */
function drawSink({ target }: RandomScenarioOutline, rng: Rng): string | null {
  const randomSubset = (...parameters: string[]): string[] => parameters.filter(() => rng.chance(1, 3));
  const partitions = `partition-num=${pick([1, 2, 3], rng)}`;
  const extension = 'enable-tidb-extension=true';
  const uri = (address: string, ...parameters: string[]): string =>
    parameters.length === 0 ? address : `${address}?${parameters.join('&')}`;
  const topicUri = (protocol: string, ...more: string[]) =>
    uri('kafka://kafka-1:9092/bank', `protocol=${protocol}`, partitions, ...more);
  const dispatcher = `partition=${pick(['table', 'index-value'], rng)}`;
  switch (target) {
    case 'mysql':
      return uri(
        pick(['mysql://root@mysql-1:3306/', 'tidb://root@tidb-1:4000/'], rng),
        ...randomSubset(
          'worker-count=2',
          'max-txn-row=2',
          'max-multi-update-row=2',
          'batch-dml-enable=false',
        ),
        ...randomSubset('safe-mode=true', 'transaction-atomicity=table'),
      );
    case 'views':
      return topicUri('canal-json', extension, 'partition=index-value');
    case 'canal':
      return topicUri('canal-json', dispatcher, ...(rng.chance(3, 4) ? [extension] : []));
    case 'open':
      return topicUri('open-protocol', dispatcher, ...randomSubset('max-batch-size=2'));
    case 'files':
      return uri(
        's3://lake/bank',
        `protocol=${pick(['csv', 'canal-json'], rng)}`,
        'flush-interval=2s',
        ...randomSubset(extension),
      );
    case 'blackhole':
      return 'blackhole://';
    case 'none':
    case 'cluster':
    case 'both-ways':
      return null;
  }
}

function drawStreaming(rng: Rng): StreamingSpec {
  const { accounts, levels, rich, total, alike, ledger, auditTotal, auditAccounts } = MATERIALIZED_VIEWS;
  const extraViews = [rich, total, alike, ledger, auditTotal, auditAccounts].filter(() => rng.chance(1, 2));
  return streamingClusterSpec([accounts, levels, ...extraViews], {
    scope: pick(COMMIT_SCOPES, rng),
    isolation: rng.chance(3, 4),
    barrierRpc: pick(BARRIER_RPCS, rng),
    barrierIntervalUs: pick([250, 1_000], rng) * US_PER_MS,
    checkpointFrequency: pick([1, 1, 3], rng),
    inFlightBarriers: pick([2, 10_000], rng),
    maxLagEpochs: pick([0, 0, 2], rng),
    channelRows: pick([1, 4, 2_048], rng),
    logBufferEpochs: pick([1, 4], rng),
    mergeLagEpochs: pick([1, 2], rng),
    retentionUs: pick([3, 60], rng) * US_PER_S,
    timeTravelUs: pick([2, 10], rng) * US_PER_S,
    commitUs: pick([20, 60], rng) * US_PER_MS,
    nodeTimeoutUs: pick([2, 60], rng) * US_PER_S,
  });
}
