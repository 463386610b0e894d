import { must } from '../../base/assert.ts';
import type { ZoneId } from '../../model/ids.ts';
import { LAYOUT_FAILURE_AT, LAYOUT_OBSERVED_UNTIL } from '../../model/layouts.ts';
import type { FailureRunResult, LayoutWorkload, LayoutRunResult } from '../../model/layouts.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { parseTimedCommand } from '../actions/parse-action.ts';
import { citiesOf } from '../document/cities.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { DEFAULT_BANK } from '../workloads/bank.ts';
import type { BankWorkload } from '../workloads/bank.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';
import { DEFAULT_READS } from '../workloads/reads.ts';
import type { ReadsWorkload } from '../workloads/reads.ts';
import { possibleFailuresOf } from './failures.ts';
import type { FailureKind, LayoutFailure } from './failures.ts';
import { regionCount } from './layout.ts';
import type { Result } from '../../base/result.ts';
import type { Outcome } from '../../model/outcome.ts';

/**
 * Specifies one run of a deployment layout. `run` is the id of the failure to inject, `rest:ZONE` for a healthy run, or `reads` for the run
 * that measures reads.
 */
export interface LayoutJob {
  readonly layout: ScenarioDoc;
  readonly load: LayoutWorkload;
  readonly seed: number;
  readonly run: string;
}

/** The result of one run of a deployment layout. `outcome` is taken at the time when an operator would intervene. */
export type LayoutJobResult = Result<{ readonly run: LayoutRunResult; readonly outcome: Outcome }>;

/** The seeds with which deployment layouts are run: always on the page, and by default on the command line. */
export const LAYOUT_SEEDS = [1, 2, 3] as const;

export const READS_RUN_ID = 'reads';
export const healthyRunId = (zone: ZoneId): string => `rest:${zone}`;

const THINK_US = 300 * US_PER_MS;
const ACCOUNTS_EACH = 10;
/**
 * The write latency that counts as an outage. It is fixed for all deployment layouts, and high enough that a slow link does not look like
 * an outage.
 */
const WAITS_US = 2 * US_PER_S;
/** The staleness of a layout's stale reads. It exceeds two rounds of the safe ts, so that followers can answer. */
export const STALENESS_US = 45 * US_PER_S;

/** The order in which failures are run. The largest come first, since they distinguish layouts best. */
const FAILURE_RUN_ORDER: readonly FailureKind[] = [
  'city',
  'zone',
  'store',
  'pd-leader',
  'capture',
  'cut-cities',
  'cut-zones',
  'slow',
];

/** Returns the ids of a deployment layout's runs for one seed, the most useful first. `only` limits which failures are included. */
export function layoutRunIds(layout: ScenarioDoc, only: readonly string[] | null = null): string[] {
  const failures = possibleFailuresOf(layout)
    .filter(({ id }) => only?.includes(id) ?? true)
    .sort((a, b) => FAILURE_RUN_ORDER.indexOf(a.kind) - FAILURE_RUN_ORDER.indexOf(b.kind));
  return [
    ...layout.cluster.azs.map(({ id }) => healthyRunId(id)),
    ...failures.map(({ id }) => id),
    READS_RUN_ID,
  ];
}

/**
 * Returns a layout's scenario with its workload in `zone` and no failure. Each Region has its own thread, so a stuck Region does not block
 * the others.
 */
export function scenarioWithLoad(
  { layout, load, seed }: Omit<LayoutJob, 'run'>,
  zone: ZoneId,
  untilUs: number,
): ScenarioDoc {
  const count = regionCount(layout);
  const threads = Array.from({ length: count }, (_, i) => i);
  const workload =
    load === 'txn'
      ? threads.map((i) => bank(`region-${i + 1}`, { firstAccount: i * ACCOUNTS_EACH }))
      : [
          {
            ...DEFAULT_MIXED,
            kind: 'mixed',
            id: 'puts',
            threads: count,
            keys: count,
            thinkUs: THINK_US,
            readPercent: 0,
          } as const,
        ];
  // The first key of each thread. In the `mixed` workload each thread has one key here, and the keys' first letters are seven apart in the
  // alphabet.
  const firstKeys =
    load === 'txn'
      ? threads.map((i) => `t1_r${i * ACCOUNTS_EACH}`)
      : threads.map((i) => String.fromCharCode(97 + ((7 * i) % 26))).sort();
  const cluster = { ...layout.cluster, clientAz: zone, splitKeys: firstKeys.slice(1) };
  return { ...layout, seed, cluster, workload, untilUs, waitsUs: WAITS_US, rate: 2 };
}

/**
 * Returns the scenario that measures a leader read and a stale read from each city, as far as `LIMITS.workloads` allows. It always has a
 * bank workload, whose accounts are read.
 */
export function readsScenario({ layout, seed }: Omit<LayoutJob, 'run' | 'load'>): ScenarioDoc {
  const base = scenarioWithLoad({ layout, load: 'txn', seed }, layout.cluster.clientAz, 2 * STALENESS_US);
  const readers = citiesOf(layout)
    .slice(0, (LIMITS.workloads - 1) / 2)
    .flatMap(({ zones }, i): ReadsWorkload[] => {
      const sharedFields = {
        ...DEFAULT_READS,
        kind: 'reads',
        az: must(zones[0], 'a zone'),
        thinkUs: US_PER_S,
      } as const;
      return [
        { ...sharedFields, id: `leader-${i}`, startAtUs: STALENESS_US },
        { ...sharedFields, id: `stale-${i}`, replicaRead: 'closest-replicas', stalenessUs: STALENESS_US },
      ];
    });
  return { ...base, workload: [bank('bank', { accounts: regionCount(layout) * ACCOUNTS_EACH }), ...readers] };
}

/** Returns the scenario that replays one cell of the layouts table, to be watched from a second before its failure. */
export function failureReplayScenario(
  job: Omit<LayoutJob, 'run'>,
  failure: LayoutFailure,
  played: FailureRunResult,
): ScenarioDoc {
  const commands = played.commands.map((text) => {
    const parsed = parseTimedCommand(text);
    const { at, action } = must(parsed.ok ? parsed.value : null, `the command ${text}`);
    return { at, ...action };
  });
  const scenario = scenarioWithLoad(
    job,
    failure.from,
    Math.max(LAYOUT_OBSERVED_UNTIL, played.untilMs * US_PER_MS),
  );
  return {
    ...scenario,
    id: withSuffix(job.layout.id, '-layout'),
    title: withSuffix(job.layout.title || job.layout.id, ` · ${failure.id}`),
    commands,
  };
}

/** Appends a suffix to a name, shortening the name so that the document stays valid. A suffix with long zone names is shortened too. */
function withSuffix(name: string, suffix: string): string {
  const maxPrefixChars = Math.max(LIMITS.nameChars / 2, LIMITS.nameChars - suffix.length);
  return `${name.slice(0, maxPrefixChars)}${suffix}`.slice(0, LIMITS.nameChars);
}

export const FAILURE_REPLAY_FROM = LAYOUT_FAILURE_AT - US_PER_S;

function bank(id: string, changes: Partial<BankWorkload>): BankWorkload {
  return {
    ...DEFAULT_BANK,
    kind: 'bank',
    id,
    threads: 1,
    accounts: ACCOUNTS_EACH,
    thinkUs: THINK_US,
    sumPercent: 0,
    ...changes,
  };
}
