import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Report } from '../../model/report.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { scenarioFromDefinition, STORY_PRODUCTION_CONFIG } from '../../scenario/library/story.ts';
import { DEFAULT_MIXED } from '../../scenario/workloads/mixed.ts';
import { runScenario } from '../run-scenario.ts';
import type { Io } from '../io.ts';
import type { CliDependencies } from '../dependencies.ts';
import { formatTable } from '../table.ts';

/**
 * `bench replication`: what follower replication saves and costs. The same writes run with the leader serving every replica, and with one
 * copy per zone. Time is simulated and bytes are counted, so the results are the same on every machine.
 */

/** The replicas of a Region by zone, the leader's zone first. */
export interface ReplicaPlacement {
  readonly name: string;
  readonly zones: readonly { readonly voters: number; readonly learners: number }[];
}

const zone = (voters: number, learners = 0) => ({ voters, learners });

export const BENCH_REPLICA_PLACEMENTS: readonly ReplicaPlacement[] = [
  { name: '1-1-1', zones: [zone(1), zone(1), zone(1)] },
  { name: '1-1-1, learners in two zones', zones: [zone(1, 1), zone(1, 1), zone(1)] },
  { name: '1-1-1, learners in two others', zones: [zone(1), zone(1, 1), zone(1, 1)] },
  { name: '1-1-1, a learner per zone', zones: [zone(1, 1), zone(1, 1), zone(1, 1)] },
  { name: '1-1-1, two learners per zone', zones: [zone(1, 2), zone(1, 2), zone(1, 2)] },
  { name: '2-2-1, leader in a zone of two', zones: [zone(2), zone(2), zone(1)] },
  { name: '1-2-2, leader in the zone of one', zones: [zone(1), zone(2), zone(2)] },
];

const VALUE_SIZES = [100, 1_000, 10_000] as const;
const STANDARD_SIZE = 1_000;
/** The index in `BENCH_REPLICA_PLACEMENTS` of the layout on which value sizes are compared. */
const STANDARD_PLACEMENT = 3;

/** The replication modes besides `broadcast` that send one copy per zone. They are measured on the standard layout. */
const OTHER_MODES = ['ranges', 'forward', 'pull'] as const;
type Mode = 'leader' | 'broadcast' | (typeof OTHER_MODES)[number];

/** When the writes begin. Elections are over by then. */
const WRITES_START_US = 1_500 * US_PER_MS;
const WRITE_DURATION_US = 8 * US_PER_S;

/** Returns the share of the entry copies leaving the leader's zone that is saved by sending only one copy per zone. */
export function expectedCrossZoneSaving({ zones }: ReplicaPlacement): number {
  const remoteZoneReplicas = zones.slice(1).map(({ voters, learners }) => voters + learners);
  const remoteReplicaCount = remoteZoneReplicas.reduce((sum, count) => sum + count, 0);
  return 1 - remoteZoneReplicas.filter((count) => count > 0).length / remoteReplicaCount;
}

export function placementScenario(
  { name, zones }: ReplicaPlacement,
  mode: Mode,
  valueBytes: number,
  seed: number,
): ScenarioDoc {
  const stores: ClusterSpec['stores'][number][] = [];
  zones.forEach(({ voters }, i) => stores.push(...Array.from({ length: voters }, () => ({ az: zoneOf(i) }))));
  zones.forEach(({ learners }, i) =>
    stores.push(...Array.from({ length: learners }, () => ({ az: zoneOf(i), learners: true }))),
  );
  return scenarioFromDefinition({
    id: 'bench-replication',
    title: name,
    shows: '',
    seed,
    cluster: { stores, replicas: zones.reduce((sum, { voters }) => sum + voters, 0) },
    config: { ...STORY_PRODUCTION_CONFIG, replication: { ...STORY_PRODUCTION_CONFIG.replication, mode } },
    workload: [
      {
        ...DEFAULT_MIXED,
        kind: 'mixed',
        id: 'w',
        threads: 8,
        keys: 400,
        readPercent: 0,
        deletePercent: 0,
        valueBytes,
        startAtUs: WRITES_START_US,
        endAtUs: WRITES_START_US + WRITE_DURATION_US,
        thinkUs: 10 * US_PER_MS,
      },
    ],
    untilUs: WRITES_START_US + WRITE_DURATION_US + US_PER_S,
  });
}

function zoneOf(index: number): string {
  return `az-${index + 1}`;
}

interface Row {
  readonly mode: string;
  readonly placement: string;
  readonly valueBytes: number;
  /** The mean number of copies of a Raft log entry that are sent between zones. */
  readonly copies: number;
  readonly copiesBefore: number;
  readonly saved: number;
  readonly expected: number;
  /** The share of all bytes between zones that follower replication saves, including responses, headers and client traffic. */
  readonly savedOfAll: number;
  readonly writeP50Ratio: number;
  readonly writeP99Ratio: number;
  readonly targetLagMs: number;
  readonly targetLagBeforeMs: number;
}

export function compareReplicationModes(
  placement: ReplicaPlacement,
  valueBytes: number,
  before: Report,
  after: Report,
): Row {
  const a = before.replication;
  const b = after.replication;
  const ratio = (pick: (report: Report) => number | undefined): number =>
    (pick(after) ?? NaN) / (pick(before) ?? NaN);
  return {
    mode: b.mode,
    placement: placement.name,
    valueBytes,
    copies: b.copiesAcrossAz / b.entries,
    copiesBefore: a.copiesAcrossAz / a.entries,
    saved: 1 - b.payloadAcrossAzBytes / b.entries / (a.payloadAcrossAzBytes / a.entries),
    expected: expectedCrossZoneSaving(placement),
    savedOfAll: 1 - ratio((report) => report.traffic.crossAzBytes),
    writeP50Ratio: ratio((report) => report.latency.write?.p50Ms),
    writeP99Ratio: ratio((report) => report.latency.write?.p99Ms),
    targetLagMs: b.targetLag?.p50Ms ?? NaN,
    targetLagBeforeMs: a.targetLag?.p50Ms ?? NaN,
  };
}

export async function benchReplication(
  json: boolean,
  io: Io,
  deps: CliDependencies,
): Promise<Result<number>> {
  const standard = BENCH_REPLICA_PLACEMENTS[STANDARD_PLACEMENT] as ReplicaPlacement;
  const benchCases: readonly { placement: ReplicaPlacement; valueBytes: number; mode?: Mode }[] = [
    ...BENCH_REPLICA_PLACEMENTS.map((placement) => ({ placement, valueBytes: STANDARD_SIZE as number })),
    ...VALUE_SIZES.filter((size) => size !== STANDARD_SIZE).map((valueBytes) => ({
      placement: standard,
      valueBytes,
    })),
    ...OTHER_MODES.map((mode) => ({ placement: standard, valueBytes: STANDARD_SIZE, mode })),
  ];
  const rows: Row[] = [];
  for (const { placement, valueBytes, mode: other = 'broadcast' } of benchCases) {
    io.err(`measuring ${placement.name}, ${valueBytes} B, ${other} …\n`);
    const reports: Report[] = [];
    for (const mode of ['leader', other] as const) {
      const report = await runScenario(placementScenario(placement, mode, valueBytes, 1), deps, io, {
        progress: false,
      });
      if (!report.ok) return report;
      if (!report.value.ok) return fail(`${placement.name}, ${mode}: a check was violated`);
      reports.push(report.value);
    }
    rows.push(compareReplicationModes(placement, valueBytes, reports[0] as Report, reports[1] as Report));
  }
  if (json) {
    await io.out(`${JSON.stringify({ rows })}\n`);
    return ok(0);
  }
  const headings = [
    'replicas by zone, the leader’s first',
    'mode',
    'write',
    'copies across zones',
    'entries saved',
    'formula',
    'all bytes saved',
    'write p50',
    'write p99',
    'freshness p50',
  ];
  const lines = rows.map((row) => [
    row.placement,
    row.mode,
    `${row.valueBytes} B`,
    `${row.copiesBefore.toFixed(2)} → ${row.copies.toFixed(2)}`,
    percent(row.saved),
    percent(row.expected),
    percent(row.savedOfAll),
    `× ${row.writeP50Ratio.toFixed(3)}`,
    `× ${row.writeP99Ratio.toFixed(3)}`,
    `${row.targetLagBeforeMs.toFixed(2)} → ${row.targetLagMs.toFixed(2)} ms`,
  ]);
  await io.out(`${formatTable([headings, ...lines], [2, 3, 4, 5, 6, 7, 8, 9])}\n\n${NOTES}\n`);
  return ok(0);
}

const NOTES =
  'The formula: 1 − other zones ÷ replicas in them. All bytes: with responses, headers, heartbeats, clients and PD.\n' +
  'Freshness: from the leader’s log to the disk of a replica in another zone, all of them together.';

function percent(share: number): string {
  // Adding 0 turns −0 into 0, so that no sign is printed.
  return `${(Math.round(1_000 * share) / 10 + 0).toFixed(1)}%`;
}
