import { initialTables, qualifiedTableName } from '../../model/catalogue.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc, WorkloadSpec } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { keyAtFraction } from '../library/many-regions.ts';
import { type BankWorkload, DEFAULT_BANK } from '../workloads/bank.ts';
import { DEFAULT_JOURNAL } from '../workloads/journal.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';
import { readsProblem, type ReadsWorkload } from '../workloads/reads.ts';
import { firstBankWorkload, readWorkloadsOf, nonReadWorkloadsOf } from '../workloads/traits.ts';
import { DEFAULT_YCSB } from '../workloads/ycsb.ts';
import { fitChangefeedsToWorkload, sinkKindOf, withChangefeed } from './changefeeds.ts';
import { divideRanges, resampleRegions } from './placed-regions.ts';
import { withFieldChanges, type EditResult, withClusterChanges } from './refusal.ts';
import { replaceCommands } from '../document/renaming.ts';

export const WORKLOAD_PRESETS = ['none', 'mixed', 'bank', 'ycsb', 'tables'] as const;
export type WorkloadPreset = (typeof WORKLOAD_PRESETS)[number];

/** Each thread's pause between operations. The scenario editor's workloads share it, so that they can be compared. */
const THINK_US = 200 * US_PER_MS;
const OPS_PER_THREAD = 5;
const USUAL_READ_PERCENT = { mixed: 0, bank: 5 } as const;
/** The bank's number of accounts: far more than threads, since otherwise most transfers conflict. */
const ACCOUNT_COUNT = 60;
/** The tables of the `tables` workload besides the accounts, each with its threads' think time as a multiple of `THINK_US`. */
const TABLES = { journal: 1, audit: 3 } as const;
/** When the workload starts. The first elections are over by then, at any distance that the presets have. */
const WORKLOAD_START_US = 600 * US_PER_MS;

/** Returns which of the scenario editor's workloads a scenario has, ignoring `reads` workloads; null if it is none of them. */
export function workloadPresetOf(scenario: ScenarioDoc): WorkloadPreset | null {
  const workload = nonReadWorkloadsOf(scenario);
  if (workload.map(({ id }) => id).join() === ['load', ...Object.keys(TABLES)].join()) return 'tables';
  return workload.length > 1
    ? null
    : (WORKLOAD_PRESETS.find((load) => load === (workload[0]?.kind ?? 'none')) ?? null);
}

/** Returns the thread count that the builder shows: the total of all tables for the `tables` workload, or else the first workload's. */
export function threadCountOf(scenario: ScenarioDoc): number | undefined {
  const workload = nonReadWorkloadsOf(scenario);
  return workloadPresetOf(scenario) === 'tables'
    ? workload.reduce((sum, { threads }) => sum + threads, 0)
    : workload[0]?.threads;
}

/** Divides `count` evenly among the tables, and returns the share of the table at `index`. The first tables get the remainder. */
function shareOfTable(count: number, index: number): number {
  return Math.ceil((count - index) / (1 + Object.keys(TABLES).length));
}

/** Returns the percentage of reads in the first workload; null if its kind fixes that. */
export function readPercentOf(scenario: ScenarioDoc): number | null {
  const [spec] = nonReadWorkloadsOf(scenario);
  if (spec?.kind === 'mixed') return spec.readPercent;
  return spec?.kind === 'bank' ? spec.sumPercent : null;
}

/** Returns the workload's percentage of reads if the user has changed it; null if it is the builder's default. */
export function chosenReadPercentOf(scenario: ScenarioDoc): number | null {
  const percent = readPercentOf(scenario);
  const usual = USUAL_READ_PERCENT[nonReadWorkloadsOf(scenario)[0]?.kind === 'bank' ? 'bank' : 'mixed'];
  return percent === usual ? null : percent;
}

export function bankLoad(threads: number): BankWorkload {
  return {
    ...DEFAULT_BANK,
    kind: 'bank',
    id: 'load',
    threads,
    startAtUs: WORKLOAD_START_US,
    accounts: ACCOUNT_COUNT,
    thinkUs: THINK_US,
    sumPercent: USUAL_READ_PERCENT.bank,
  };
}

/**
 * Replaces a scenario's workload, keeping its threads and a chosen share of reads, and adapts the Regions, changefeeds and read clients to its keys. The former workload's tables and schema
 * changes are removed.
 */
export function setWorkloadPreset(scenario: ScenarioDoc, load: WorkloadPreset): EditResult {
  const threads = threadCountOf(scenario) ?? 8;
  const chosenReads = chosenReadPercentOf(scenario);
  const sharedFields = { id: 'load', threads, startAtUs: WORKLOAD_START_US };
  const bank = { ...bankLoad(threads), sumPercent: chosenReads ?? USUAL_READ_PERCENT.bank };
  const workloads: Readonly<Record<WorkloadPreset, readonly WorkloadSpec[]>> = {
    none: [],
    mixed: [
      {
        ...DEFAULT_MIXED,
        ...sharedFields,
        kind: 'mixed',
        keys: 1_000,
        thinkUs: THINK_US,
        readPercent: chosenReads ?? USUAL_READ_PERCENT.mixed,
        valueBytes: 128,
      },
    ],
    bank: [bank],
    tables: [
      { ...bank, threads: shareOfTable(threads, 0) },
      ...Object.entries(TABLES).map(([id, pauses], i): WorkloadSpec => ({
        ...DEFAULT_JOURNAL,
        kind: 'journal',
        id,
        threads: Math.max(1, shareOfTable(threads, i + 1)),
        startAtUs: WORKLOAD_START_US,
        tables: [qualifiedTableName(id)],
        thinkUs: pauses * THINK_US,
      })),
    ],
    ycsb: [
      {
        ...DEFAULT_YCSB,
        ...sharedFields,
        kind: 'ycsb',
        records: 100,
        targetOpsPerS: threads * OPS_PER_THREAD,
        arrivals: 'random',
      },
    ],
  };
  const scenarioWithLoad = { ...scenario, workload: workloads[load] };
  const readers = readWorkloadsOf(scenario).map((reader) => fitted(reader, scenarioWithLoad));
  if (readers.length > 0 && firstBankWorkload(scenarioWithLoad) === undefined) return 'readers-need-bank';
  if (readers.some(({ id }) => scenarioWithLoad.workload.some((spec) => spec.id === id)))
    return 'reader-named-so';
  if (scenarioWithLoad.workload.length + readers.length > LIMITS.workloads) return 'limit';
  const plain = replaceCommands(
    scenario,
    scenario.commands.map((command) => (command.do === 'ddl' || 'filter' in command ? null : command)),
  );
  const next = fitChangefeedsToWorkload({
    ...withClusterChanges(plain, {
      tables: load === 'tables' ? Object.keys(TABLES).map((name) => ({ name })) : undefined,
    }),
    workload: [...scenarioWithLoad.workload, ...readers],
  });
  if (typeof next === 'string' || load === 'none') return next;
  return next.cluster.changefeeds.reduce(
    (from, { id, spans }) => (typeof from === 'string' || spans === 1 ? from : setSpanCount(from, id, spans)),
    setRegionCount(next, scenario.cluster.splitKeys.length + 1),
  );
}

/**
 * Divides a changefeed into `count` spans. Its field `spans` divides the alphabet, which would leave all keys of a bank or of YCSB in one
 * span, so those are divided by `splitKeys`.
 */
export function setSpanCount(scenario: ScenarioDoc, id: string, count: number): EditResult {
  return withChangefeed(scenario, id, (changefeed) => {
    const [spec] = nonReadWorkloadsOf(scenario);
    const keyCount = spec?.kind === 'bank' ? spec.accounts : Infinity;
    if (count < 1 || count > Math.min(LIMITS.spans, keyCount)) return 'limit';
    const sinkKind = sinkKindOf(changefeed);
    if (sinkKind === 's3' || sinkKind === 'mysql') return 'whole-tables';
    const dividesKeys =
      (spec?.kind === 'bank' || spec?.kind === 'ycsb') &&
      scenario.cluster.tables === undefined &&
      changefeed.startKey + changefeed.endKey === '';
    const splitKeys = Array.from({ length: count - 1 }, (_, i) => boundaryOf(spec, i + 1, count));
    return withFieldChanges(
      changefeed,
      dividesKeys && count > 1 ? { spans: 1, splitKeys } : { spans: count, splitKeys: undefined },
    );
  });
}

/** Adapts a read client to a new bank workload: if the bank lacks its accounts, it reads any that the bank has. */
function fitted(reader: ReadsWorkload, loaded: ScenarioDoc): ReadsWorkload {
  if (readsProblem(reader, loaded) === null) return reader;
  return withFieldChanges(reader, {
    firstAccount: undefined,
    accounts: undefined,
    keys: Math.min(reader.keys, ACCOUNT_COUNT),
  });
}

/** Replaces the first workload that is not a `reads` workload. */
function withFirst(scenario: ScenarioDoc, next: WorkloadSpec): ScenarioDoc {
  const [first] = nonReadWorkloadsOf(scenario);
  return { ...scenario, workload: scenario.workload.map((spec) => (spec === first ? next : spec)) };
}

function withEachTable(
  scenario: ScenarioDoc,
  change: (spec: WorkloadSpec, index: number) => WorkloadSpec,
): ScenarioDoc {
  const tables = nonReadWorkloadsOf(scenario);
  const workload = scenario.workload.map((spec) => {
    const index = tables.findIndex((each) => each === spec);
    return index < 0 ? spec : change(spec, index);
  });
  return { ...scenario, workload };
}

export function setThreads(scenario: ScenarioDoc, threads: number): EditResult {
  const [spec] = nonReadWorkloadsOf(scenario);
  if (spec === undefined) return 'no-load';
  if (threads < 1 || threads > LIMITS.threads) return 'limit';
  if (workloadPresetOf(scenario) !== 'tables') return withFirst(scenario, withThreads(spec, threads));
  return withEachTable(scenario, (each, i) => ({ ...each, threads: Math.max(1, shareOfTable(threads, i)) }));
}

function withThreads(spec: WorkloadSpec, threads: number): WorkloadSpec {
  // YCSB's target rate is for all threads together, so it is scaled with their number.
  if (spec.kind === 'ycsb')
    return { ...spec, threads, targetOpsPerS: Math.ceil((spec.targetOpsPerS * threads) / spec.threads) };
  // Each thread of a mixed workload needs its own key.
  if (spec.kind === 'mixed') return { ...spec, threads, keys: Math.max(spec.keys, threads) };
  return { ...spec, threads };
}

export function setReadPercent(scenario: ScenarioDoc, percent: number): EditResult {
  const [spec] = nonReadWorkloadsOf(scenario);
  if (spec === undefined) return 'no-load';
  if (spec.kind === 'bank') return withFirst(scenario, { ...spec, sumPercent: percent });
  if (spec.kind !== 'mixed') return 'fixed-mix';
  const deletePercent = Math.min(spec.deletePercent, 100 - percent);
  return withFirst(scenario, { ...spec, readPercent: percent, deletePercent });
}

/** Divides the load of the first workload, or that of all three tables, among `count` Regions. */
export function setRegionCount(scenario: ScenarioDoc, count: number): EditResult {
  if (count < 1 || count > LIMITS.regions) return 'limit';
  const [first] = nonReadWorkloadsOf(scenario);
  if (first?.kind === 'ranges') return divideRanges(scenario, first, count);
  const { regions } = scenario.cluster;
  const next = withClusterChanges(scenario, { regions: regions && resampleRegions(regions, count) });
  if (workloadPresetOf(scenario) === 'tables') return divideTables(next, count);
  const spec = first && withKeysFor(first, count);
  const splitKeys = Array.from({ length: count - 1 }, (_, i) => boundaryOf(spec, i + 1, count));
  return withClusterChanges(spec === undefined ? next : withFirst(next, spec), { splitKeys });
}

/** Gives each table of the `tables` workload an equal share of `count` Regions. */
function divideTables(scenario: ScenarioDoc, count: number): ScenarioDoc {
  const next = withEachTable(scenario, (spec, i) => withKeysFor(spec, shareOfTable(count, i)));
  const tables = initialTables(scenario.cluster.tables);
  const startKeys = nonReadWorkloadsOf(next).flatMap((spec, i) => {
    const own = shareOfTable(count, i);
    const table = tables.find(({ name }) => name === qualifiedTableName(spec.id));
    return Array.from({ length: own }, (_, part) =>
      spec.kind === 'journal' && table !== undefined
        ? `t${table.id}_r${Math.floor((part * spec.rows) / own)}`
        : boundaryOf(spec, part, own),
    );
  });
  return withClusterChanges(next, { splitKeys: startKeys.slice(1) });
}

/** Enlarges a bank or journal workload so that each of `count` Regions has at least one row. */
function withKeysFor(spec: WorkloadSpec, count: number): WorkloadSpec {
  if (spec.kind === 'journal') return { ...spec, rows: Math.max(spec.rows, count) };
  return spec.kind === 'bank' ? { ...spec, accounts: Math.max(spec.accounts, count) } : spec;
}

function boundaryOf(spec: WorkloadSpec | undefined, index: number, count: number): string {
  if (spec?.kind === 'bank')
    return `t1_r${(spec.firstAccount ?? 0) + Math.floor((index * spec.accounts) / count)}`;
  // YCSB's keys are `user` and a hash below 2^63, whose leading digits lie between 1000 and 9223.
  if (spec?.kind === 'ycsb') return `user${1_000 + Math.floor((index * 8_223) / count)}`;
  return keyAtFraction(index / count);
}
