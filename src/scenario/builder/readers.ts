import { must } from '../../base/assert.ts';
import type { ZoneId } from '../../model/ids.ts';
import { type ReadPolicy, readClientProcess } from '../../model/reads.ts';
import { FAST_TIMERS_CONFIG } from '../document/defaults.ts';
import { downstreamSiteOf, withSiteDistances } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { TIMER_SETTINGS, timersInUseOf, timerValueIn } from '../document/timers.ts';
import { DEFAULT_READS, type ReadsWorkload } from '../workloads/reads.ts';
import { firstBankWorkload, hasReadWorkloads, readWorkloadsOf } from '../workloads/traits.ts';
import { bankLoad, workloadPresetOf, setWorkloadPreset } from './load.ts';
import type { EditResult, EditRefusal } from './refusal.ts';
import { applyRenaming, replaceCommands } from '../document/renaming.ts';

export function zoneOfReader({ cluster }: ScenarioDoc, reader: ReadsWorkload): ZoneId {
  return reader.az ?? cluster.clientAz;
}

/** Adds a read client that reads from the leader, as TiDB does by default. Also adds a bank workload if there is none. */
export function addReader(scenario: ScenarioDoc, zone: ZoneId): EditResult {
  const next = firstBankWorkload(scenario) === undefined ? withBank(scenario) : scenario;
  if (typeof next === 'string') return next;
  if (next.workload.length >= LIMITS.workloads) return 'limit';
  const { startAtUs } = must(firstBankWorkload(next), 'a bank');
  const reader = { ...DEFAULT_READS, kind: 'reads', id: freeId(next), az: zone, startAtUs } as const;
  return { ...withReachOf(zone, withTimersOfReads(next)), workload: [...next.workload, reader] };
}

/** Removes a read client and the commands that name it. The bank workload stays. */
export function removeReader(scenario: ScenarioDoc, id: string): EditResult {
  const withoutReaderCommands = replaceCommands(
    scenario,
    scenario.commands.map((each) => ('reader' in each && each.reader === id ? null : each)),
  );
  return {
    ...applyRenaming(withoutReaderCommands, new Map([[readClientProcess(id), null]])),
    workload: scenario.workload.filter((spec) => spec.id !== id),
  };
}

export function moveReader(scenario: ScenarioDoc, id: string, zone: ZoneId): EditResult {
  return withReader(withReachOf(zone, scenario), id, (reader) => ({ ...reader, az: zone }));
}

/**
 * Prepares the scenario for a client in `zone`. If that is the downstream site, its distances are written out, since `net.crossClusterUs`
 * applies only to servers.
 */
function withReachOf(zone: ZoneId, scenario: ScenarioDoc): ScenarioDoc {
  return zone === downstreamSiteOf(scenario) ? withSiteDistances(scenario) : scenario;
}

/** Changes a read client's read policy. A bounded read needs a staleness above 0. */
export function setReadPolicy(scenario: ScenarioDoc, id: string, change: Partial<ReadPolicy>): EditResult {
  return withReader(scenario, id, (reader) => {
    const next = { ...reader, ...change };
    if (next.stalenessUs > 0) return next;
    return change.bounded === true ? 'needs-staleness' : { ...next, bounded: false };
  });
}

/** Adds a bank workload. It replaces a workload that the scenario editor can recreate, and runs alongside any other. */
function withBank(scenario: ScenarioDoc): EditResult {
  if (workloadPresetOf(scenario) !== null) return setWorkloadPreset(scenario, 'bank');
  return { ...scenario, workload: [...scenario.workload, { ...bankLoad(1), id: freeId(scenario, 'bank-') }] };
}

/**
 * Returns an unused id from `a`, `b`, … `z`, `aa`. An id that a command still names is skipped, since reusing it would change that
 * command's meaning.
 */
function freeId({ workload, commands }: ScenarioDoc, prefix = ''): string {
  for (let i = 0; ; i++) {
    const id = prefix + String.fromCodePoint(0x61 + (i % 26)).repeat(1 + Math.floor(i / 26));
    const isUsedByCommand = commands.some((each) => 'reader' in each && each.reader === id);
    if (!isUsedByCommand && !workload.some((spec) => spec.id === id)) return id;
  }
}

/**
 * Sets the fast timers for reads in a document that is on fast timers but has none for reads. Its safe ts would otherwise advance only
 * every 20 s.
 */
function withTimersOfReads(scenario: ScenarioDoc): ScenarioDoc {
  const { config } = scenario;
  const areUnset = TIMER_SETTINGS.filter(({ group }) => group === 'reads').every(
    (setting) => timerValueIn(config, setting) === setting.real,
  );
  return areUnset && !hasReadWorkloads(scenario) && timersInUseOf(scenario).timers === 'watchable'
    ? { ...scenario, config: { ...config, reads: FAST_TIMERS_CONFIG.reads } }
    : scenario;
}

function withReader(
  scenario: ScenarioDoc,
  id: string,
  change: (reader: ReadsWorkload) => ReadsWorkload | EditRefusal,
): EditResult {
  const reader = must(
    readWorkloadsOf(scenario).find((each) => each.id === id),
    `reader ${id}`,
  );
  const next = change(reader);
  return typeof next === 'string'
    ? next
    : { ...scenario, workload: scenario.workload.map((spec) => (spec === reader ? next : spec)) };
}
