import { formatDurationMs } from '../dump/words/format.ts';
import type { Quantiles } from '../model/quantiles.ts';
import type { ReaderReport } from '../model/reads.ts';
import { possibleCauseLine } from '../model/report.ts';
import type { Report } from '../model/report.ts';
import { outcomeText } from './outcome-text.ts';
import { groupDigits, formatMs, formatMsAsSeconds, formatTable } from './table.ts';
import { transactionsText } from './transactions-text.ts';
import type { StreamReport } from '../model/streaming/rows.ts';
import { timersText } from '../model/timers.ts';

/** Formats a run's report as text. `--json` prints the same report in full. */
export function reportText(report: Report): string {
  const { workload, downstream, operations, traffic } = report;
  const speed =
    report.wallMs === null || report.wallMs === 0
      ? ''
      : ` (${(report.simMs / report.wallMs).toFixed(2)} s/s)`;
  const sections = [
    formatTable([
      ['scenario', report.scenario],
      ['seed', String(report.seed)],
      ['timeouts', timersText(report.timers)],
      ['simulated', formatMsAsSeconds(report.simMs)],
      ['took', report.wallMs === null ? '—' : `${formatMsAsSeconds(report.wallMs)}${speed}`],
      ['events', groupDigits(report.events)],
      ['fingerprint', report.fingerprint],
      [
        'workload',
        `${groupDigits(workload.issued)} issued, ${groupDigits(workload.acked)} acked, ${groupDigits(workload.failed)} failed, ${groupDigits(workload.unknown)} unknown`,
      ],
      ['throughput', throughputText(report.throughput)],
      [
        'operations',
        `${groupDigits(operations.splits)} splits, ${groupDigits(operations.merges)} merges, ${groupDigits(operations.transfers)} leader transfers; ` +
          `${groupDigits(operations.whileWriting)} of them while writes were in flight`,
      ],
      ['downstream', downstreamText(downstream, report.drained)],
      [
        'traffic',
        `${bytesText(traffic.intraAzBytes)} within zones, ${bytesText(traffic.crossAzBytes)} across zones`,
      ],
      ['replication', replicationText(report.replication)],
      ...(report.rehearsal === null ? [] : [['rehearsal', rehearsalText(report.rehearsal)]]),
      ...(report.recovery === null ? [] : [['recovery', recoveryText(report.recovery)]]),
    ]),
    formatTable(
      [
        ['latency', 'count', 'p50', 'p95', 'p99', 'max'],
        quantileRow('write', report.latency.write),
        quantileRow('read', report.latency.read),
        ...(report.unanswered === null ? [] : [quantileRow('unanswered', report.unanswered)]),
        quantileRow('before propose', report.latency.prePropose),
        quantileRow('replica lag', report.replication.targetLag),
        quantileRow('cdc', report.latency.cdc),
        quantileRow('resolved-ts lag', report.latency.resolvedTsLag),
        quantileRow('checkpoint lag', report.latency.checkpointLag),
      ],
      [1, 2, 3, 4, 5],
    ),
    formatTable(
      [
        ['check', 'evaluated', 'violated', ''],
        ...report.checks.map((check) => [
          check.id,
          groupDigits(check.evaluations),
          groupDigits(check.violations),
          check.first === null ? '' : `first at ${formatMsAsSeconds(check.first.atMs)}: ${check.first.words}`,
        ]),
      ],
      [1, 2],
    ),
  ];
  if (report.transactions !== null) sections.push(...transactionsText(report.transactions));
  if (report.reads !== null) sections.push(...readersText(report.reads));
  sections.push(...(report.streaming ?? []).map(streamText));
  if (report.incidents.length > 0) {
    sections.push(
      formatTable(
        [
          ['incidents', ''],
          ...report.incidents.map((incident) => [formatMsAsSeconds(incident.atMs), incident.words]),
        ],
        [0],
      ),
    );
  }
  if (report.warnings.length > 0)
    sections.push(report.warnings.map((warning) => `warning: ${warning}`).join('\n'));
  const possibleCauses = new Set(report.checks.flatMap(({ first }) => first?.possibleCauses ?? []));
  if (possibleCauses.size > 0) sections.push([...possibleCauses].map(possibleCauseLine).join('\n'));
  sections.push(outcomeText(report.outcome));
  return `${sections.join('\n\n')}\n`;
}

/** Formats two tables about the read clients: what each got, and how its reads were served and at what cost. */
function readersText(readers: readonly ReaderReport[]): string[] {
  const formatTime = (ms?: number) => (ms === undefined ? '—' : formatMs(ms));
  const resultRows = readers.map(
    ({ id, az, issued, answered, failed, waiting, latency, staleness, longestGapMs }) => [
      ...[id, az, ...[issued, answered, failed, waiting].map((count) => groupDigits(count))],
      ...[latency?.p50Ms, latency?.p99Ms, staleness?.p50Ms, issued === 0 ? undefined : longestGapMs].map(
        formatTime,
      ),
    ],
  );
  const readPathRows = readers.map(({ id, served: { lease, readIndex, follower, stale }, ...rest }) => [
    ...[id, ...[lease, readIndex, follower, stale, rest.fallbacks].map((count) => groupDigits(count))],
    ...[bytesText(rest.crossAzBytes), `$${rest.costUsd.toFixed(8)}`],
  ]);
  return [
    formatTable(
      [
        [
          'reader',
          'zone',
          'issued',
          'answered',
          'failed',
          'waiting',
          'p50',
          'p99',
          'staleness',
          'longest gap',
        ],
        ...resultRows,
      ],
      [2, 3, 4, 5, 6, 7, 8, 9],
    ),
    formatTable(
      [
        ['keys served', 'lease', 'read index', 'follower', 'stale', 'fallbacks', 'across zones', 'cost'],
        ...readPathRows,
      ],
      [1, 2, 3, 4, 5, 6, 7],
    ),
  ];
}

function streamText(stream: StreamReport): string {
  const { id, scope, barrierRpc, barrierMs, openBarriers, views, restarts, logKeptBytes, rowsRepeated } =
    stream;
  const formatTime = (ms: number | null = null) => (ms === null ? '—' : formatMsAsSeconds(ms));
  const open =
    openBarriers === null
      ? ''
      : `; ${openBarriers.count} open, the oldest for ${formatTime(openBarriers.oldestMs)}`;
  const rows = views.map(({ name, committedEpoch, safeEpoch, lagMs, feedLagMs: changefeedLagMs, heldBy }) => [
    name,
    String(committedEpoch ?? '—'),
    String(safeEpoch ?? '—'),
    ...[lagMs?.p50, lagMs?.p99, changefeedLagMs].map(formatTime),
    heldBy ?? '',
  ]);
  return [
    `streaming cluster ${id}: scope ${scope}, at most ${bytesText(logKeptBytes)} of log, ${groupDigits(rowsRepeated)} rows repeated`,
    formatTable(
      [['view', 'epoch', 'safe epoch', 'age p50', 'age p99', 'changefeed lag', ''], ...rows],
      [1, 2, 3, 4, 5],
    ),
    `barriers by ${barrierRpc === 'unary' ? 'unary calls' : 'stream'}: collected after p50 ${formatTime(barrierMs?.p50)}, p99 ${formatTime(barrierMs?.p99)}${open}`,
    ...restarts.map(
      ({ atMs, cause, tookMs, affected, waiting }) =>
        `restart at ${formatMsAsSeconds(atMs)} (${cause}) ${tookMs === null ? 'has not finished' : `took ${formatMsAsSeconds(tookMs)}`}: ${(tookMs === null ? waiting : affected).join(', ')}`,
    ),
  ].join('\n');
}

function downstreamText(downstream: Report['downstream'], drained: boolean): string {
  if (downstream === null) return '—';
  const { compared, missing, extra, stale, equal, wrongTables } = downstream;
  const tables = wrongTables === undefined ? '' : `, ${wrongTables.join(' and ')} different from upstream`;
  const differences = `${groupDigits(missing)} missing, ${groupDigits(extra)} extra, ${groupDigits(stale)} stale${tables}`;
  return `${equal ? 'equal' : 'different'}: ${groupDigits(compared)} keys compared, ${differences}${drained ? '' : ' (not drained yet)'}`;
}

function rehearsalText({
  state,
  realS,
  moved,
  dropped,
  bytes,
  crossZoneBytes,
  restarted,
  plan,
}: NonNullable<Report['rehearsal']>): string {
  const outcome = {
    done: 'done after',
    stalled: 'stalled after',
    moving: 'not done; the last step came after',
  }[state];
  const parts = [
    `moved ${groupDigits(moved)} replicas (planned: ${groupDigits(plan.replicas)}) with ${bytesText(bytes)}, of which ${bytesText(crossZoneBytes)} across zones`,
    ...(dropped > 0 ? [`removed ${groupDigits(dropped)}`] : []),
    ...(restarted > 0 ? [`restarted ${groupDigits(restarted)} stores`] : []),
  ];
  return `${outcome} ${formatDurationMs(realS * 1_000)} in your cluster’s time (planned: at least ${formatDurationMs(plan.leastS * 1_000)}); ${parts.join('; ')}`;
}

function recoveryText({ way, rpoMs, rtoMs, lostTxns, tornTxns }: NonNullable<Report['recovery']>): string {
  const lost = `${formatMsAsSeconds(rpoMs)} lost (RPO): ${groupDigits(lostTxns)} transactions lost, ${groupDigits(tornTxns)} partially applied`;
  if (way === null) return `not recovered; ${lost}`;
  return rtoMs === null
    ? `${way} is not done`
    : `${way} took ${formatMsAsSeconds(rtoMs)} ${way === 'switchover' ? 'of write unavailability' : 'after the disaster'} (RTO); ${lost}`;
}

function replicationText({
  mode,
  entries,
  copiesAcrossAz: copiesAcrossZone,
  savedBytes,
  fallbacks,
}: Report['replication']): string {
  if (entries === 0) return '—';
  const copies = `${(copiesAcrossZone / entries).toFixed(2)} copies of each entry across zones`;
  if (mode === 'leader') return copies;
  const fallbackTexts = Object.entries(fallbacks).map(([cause, count]) => `${cause} ${groupDigits(count)}`);
  return `${mode}: ${copies}, ${bytesText(savedBytes)} saved; sent directly: ${fallbackTexts.join(', ') || 'nothing'}`;
}

function quantileRow(name: string, quantiles: Quantiles | null): string[] {
  if (quantiles === null) return [name, '—', '—', '—', '—', '—'];
  const { count, p50Ms, p95Ms, p99Ms, maxMs } = quantiles;
  return [name, groupDigits(count), ...[p50Ms, p95Ms, p99Ms, maxMs].map(formatMs)];
}

const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

function bytesText(bytes: number): string {
  let value = bytes;
  let unitIndex = 0;
  while (value >= 1_024 && unitIndex < BYTE_UNITS.length - 1) {
    value /= 1_024;
    unitIndex++;
  }
  return `${value.toFixed(unitIndex === 0 ? 0 : 1)} ${BYTE_UNITS[unitIndex] ?? ''}`;
}

function throughputText(throughput: Report['throughput']): string {
  if (throughput === null) return '—';
  const formatRate = (perS: number): string => groupDigits(Math.round(perS));
  return (
    `${formatRate(throughput.opsPerS)} operations/s: ${formatRate(throughput.readsPerS)} reads/s, ${formatRate(throughput.writesPerS)} writes/s, ` +
    `over ${throughput.seconds.toFixed(1)} s`
  );
}
