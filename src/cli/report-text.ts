import { span } from '../dump/words/figures.ts';
import type { Quantiles } from '../model/quantiles.ts';
import type { ReaderReport } from '../model/reads.ts';
import type { Report } from '../model/report.ts';
import { outcomeText } from './outcome-text.ts';
import { grouped, milliseconds, seconds, table } from './table.ts';
import { transactionsText } from './transactions-text.ts';
import type { StreamReport } from '../model/streaming/rows.ts';
import { timersText } from '../model/timers.ts';

/** Formats a run's report as text, with the same values as `--json`. */
export function reportText(report: Report): string {
  const { workload, downstream, operations, traffic } = report;
  const speed =
    report.wallMs === null || report.wallMs === 0
      ? ''
      : ` (${(report.simMs / report.wallMs).toFixed(2)} s/s)`;
  const sections = [
    table([
      ['scenario', report.scenario],
      ['seed', String(report.seed)],
      ['timers', timersText(report.timers)],
      ['simulated', seconds(report.simMs)],
      ['took', report.wallMs === null ? '—' : `${seconds(report.wallMs)}${speed}`],
      ['events', grouped(report.events)],
      ['fingerprint', report.fingerprint],
      [
        'workload',
        `${grouped(workload.issued)} issued, ${grouped(workload.acked)} acked, ${grouped(workload.failed)} failed, ${grouped(workload.unknown)} unknown`,
      ],
      ['throughput', throughputText(report.throughput)],
      [
        'operations',
        `${grouped(operations.splits)} splits, ${grouped(operations.merges)} merges, ${grouped(operations.transfers)} leader transfers; ` +
          `${grouped(operations.whileWriting)} of them while writes were in flight`,
      ],
      ['downstream', downstreamText(downstream, report.drained)],
      [
        'traffic',
        `${bytesText(traffic.intraAzBytes)} within zones, ${bytesText(traffic.crossAzBytes)} between zones`,
      ],
      ['replication', replicationText(report.replication)],
      ...(report.rehearsal === null ? [] : [['rehearsal', rehearsalText(report.rehearsal)]]),
      ...(report.recovery === null ? [] : [['recovery', recoveryText(report.recovery)]]),
    ]),
    table(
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
    table(
      [
        ['check', 'evaluated', 'violated', ''],
        ...report.checks.map((check) => [
          check.id,
          grouped(check.evaluations),
          grouped(check.violations),
          check.first === null ? '' : `first at ${seconds(check.first.atMs)}: ${check.first.words}`,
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
      table(
        [['incidents', ''], ...report.incidents.map((incident) => [seconds(incident.atMs), incident.words])],
        [0],
      ),
    );
  }
  if (report.warnings.length > 0)
    sections.push(report.warnings.map((warning) => `warning: ${warning}`).join('\n'));
  sections.push(outcomeText(report.outcome));
  return `${sections.join('\n\n')}\n`;
}

/** Formats two tables: what each reader got, and how its reads were served and at what cost. */
function readersText(readers: readonly ReaderReport[]): string[] {
  const time = (ms?: number) => (ms === undefined ? '—' : milliseconds(ms));
  const got = readers.map(
    ({ id, az, issued, answered, failed, waiting, latency, staleness, longestGapMs }) => [
      ...[id, az, ...[issued, answered, failed, waiting].map((count) => grouped(count))],
      ...[latency?.p50Ms, latency?.p99Ms, staleness?.p50Ms, issued === 0 ? undefined : longestGapMs].map(
        time,
      ),
    ],
  );
  const ways = readers.map(({ id, served: { lease, readIndex, follower, stale }, ...rest }) => [
    ...[id, ...[lease, readIndex, follower, stale, rest.fallbacks].map((count) => grouped(count))],
    ...[bytesText(rest.crossAzBytes), `$${rest.costUsd.toFixed(8)}`],
  ]);
  return [
    table(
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
        ...got,
      ],
      [2, 3, 4, 5, 6, 7, 8, 9],
    ),
    table(
      [
        ['keys served', 'lease', 'read index', 'follower', 'stale', 'fallbacks', 'between zones', 'cost'],
        ...ways,
      ],
      [1, 2, 3, 4, 5, 6, 7],
    ),
  ];
}

function streamText(stream: StreamReport): string {
  const { id, scope, barrierRpc, barrierMs, openBarriers, views, restarts, logKeptBytes, rowsRepeated } =
    stream;
  const time = (ms: number | null = null) => (ms === null ? '—' : seconds(ms));
  const open =
    openBarriers === null
      ? ''
      : `; ${openBarriers.count} open, the oldest for ${time(openBarriers.oldestMs)}`;
  const rows = views.map(({ name, committedEpoch, safeEpoch, lagMs, feedLagMs: changefeedLagMs, heldBy }) => [
    name,
    String(committedEpoch ?? '—'),
    String(safeEpoch ?? '—'),
    ...[lagMs?.p50, lagMs?.p99, changefeedLagMs].map(time),
    heldBy ?? '',
  ]);
  return [
    `streaming cluster ${id}: scope ${scope}, at most ${bytesText(logKeptBytes)} of log, ${grouped(rowsRepeated)} rows repeated`,
    table(
      [['view', 'epoch', 'safe epoch', 'age p50', 'age p99', 'changefeed lag', ''], ...rows],
      [1, 2, 3, 4, 5],
    ),
    `barriers by ${barrierRpc === 'unary' ? 'unary calls' : 'stream'}: collected after p50 ${time(barrierMs?.p50)}, p99 ${time(barrierMs?.p99)}${open}`,
    ...restarts.map(
      ({ atMs, cause, tookMs, affected, waiting }) =>
        `restart at ${seconds(atMs)} (${cause}) ${tookMs === null ? 'is not over' : `took ${seconds(tookMs)}`}: ${(tookMs === null ? waiting : affected).join(', ')}`,
    ),
  ].join('\n');
}

function downstreamText(downstream: Report['downstream'], drained: boolean): string {
  if (downstream === null) return '—';
  const { compared, missing, extra, stale, equal, wrongTables } = downstream;
  const tables = wrongTables === undefined ? '' : `, ${wrongTables.join(' and ')} unlike upstream`;
  const differences = `${grouped(missing)} missing, ${grouped(extra)} extra, ${grouped(stale)} stale${tables}`;
  return `${equal ? 'equal' : 'different'}: ${grouped(compared)} keys compared, ${differences}${drained ? '' : ' (not drained yet)'}`;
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
    `moved ${grouped(moved)} replicas (planned: ${grouped(plan.replicas)}) with ${bytesText(bytes)}, of which ${bytesText(crossZoneBytes)} between zones`,
    ...(dropped > 0 ? [`removed ${grouped(dropped)}`] : []),
    ...(restarted > 0 ? [`restarted ${grouped(restarted)} stores`] : []),
  ];
  return `${outcome} ${span(realS * 1_000)} on your clock (planned: at least ${span(plan.leastS * 1_000)}); ${parts.join('; ')}`;
}

function recoveryText({ way, rpoMs, rtoMs, lostTxns, tornTxns }: NonNullable<Report['recovery']>): string {
  const lost = `${seconds(rpoMs)} lost (RPO): ${grouped(lostTxns)} transactions gone, ${grouped(tornTxns)} torn`;
  if (way === null) return `not recovered; ${lost}`;
  return rtoMs === null
    ? `${way} is not done`
    : `${way} took ${seconds(rtoMs)} ${way === 'switchover' ? 'without service' : 'from the disaster on'} (RTO); ${lost}`;
}

function replicationText({
  mode,
  entries,
  copiesAcrossAz: copiesAcrossZone,
  savedBytes,
  fallbacks,
}: Report['replication']): string {
  if (entries === 0) return '—';
  const copies = `${(copiesAcrossZone / entries).toFixed(2)} copies of an entry between zones`;
  if (mode === 'leader') return copies;
  const direct = Object.entries(fallbacks).map(([cause, count]) => `${cause} ${grouped(count)}`);
  return `${mode}: ${copies}, ${bytesText(savedBytes)} saved; sent directly: ${direct.join(', ') || 'nothing'}`;
}

function quantileRow(name: string, quantiles: Quantiles | null): string[] {
  if (quantiles === null) return [name, '—', '—', '—', '—', '—'];
  const { count, p50Ms, p95Ms, p99Ms, maxMs } = quantiles;
  return [name, grouped(count), ...[p50Ms, p95Ms, p99Ms, maxMs].map(milliseconds)];
}

const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

function bytesText(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= 1_024 && unit < BYTE_UNITS.length - 1) {
    value /= 1_024;
    unit++;
  }
  return `${value.toFixed(unit === 0 ? 0 : 1)} ${BYTE_UNITS[unit] ?? ''}`;
}

function throughputText(throughput: Report['throughput']): string {
  if (throughput === null) return '—';
  const rate = (perS: number): string => grouped(Math.round(perS));
  return (
    `${rate(throughput.opsPerS)} operations/s: ${rate(throughput.readsPerS)} reads/s, ${rate(throughput.writesPerS)} writes/s, ` +
    `over ${throughput.seconds.toFixed(1)} s`
  );
}
