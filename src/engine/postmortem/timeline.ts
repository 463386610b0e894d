import { must } from '../../base/assert.ts';
import { actionStatement } from '../../model/actions/index.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Incident, LagImpact, PdTask, Postmortem, TimelineEntry } from '../../model/postmortem.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { RecordOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { sortedIds } from './numbers.ts';
import { isDuringImpact, outagesIn } from './periods.ts';
import { keyScopeOf, namedRegions, realCountOf, type PlayedRun } from './played-run.ts';
import { commandWithId } from './steps.ts';

const ENTRIES_MAX = 60;
/** Events of one kind share an entry while they are less than this many election timeouts apart. */
const BURST_ELECTIONS = 2;
/** The kinds of trace record that other entries describe, or that only help to date those. */
const DESCRIBED_ELSEWHERE: readonly TraceKind[] = [
  ...(['command.applied', 'command.refused', 'fault.began', 'fault.healed'] as const),
  ...(['pd.operator-finished', 'check.violated'] as const),
];
/** The PD operators that respond to a failure or a command. Those that only balance the load are left out. */
const PD_TASKS: Readonly<Partial<Record<OperatorStatement[0], PdTask>>> = {
  'operator.replace-down-replica': 'rebuild',
  'operator.add-missing-replica': 'rebuild',
  'operator.remove-down-replica': 'drop',
  'operator.replace-offline-replica': 'drain',
  'operator.remove-offline-replica': 'drain',
  'operator.evict-leader': 'transfer',
  'operator.leader-by-rule': 'transfer',
};
/** The kinds of entry that a long timeline drops first, in that order. */
const DISPENSABLE: readonly TimelineEntry['is'][][] = [
  ['elected', 'scheduled'],
  ['event', 'old-lease-expired', 'refused'],
  ['stall-began', 'stall-ended', 'caught-up'],
  ['outage-began', 'outage-ended', 'shortage-began', 'shortage-ended'],
  ['step'],
];

type Facts = Pick<Postmortem, 'incidents' | 'skips' | 'detection'>;

/** Returns what happened from the first command of the incident on, in order. */
export function timelineOf(facts: Facts, played: PlayedRun): Pick<Postmortem, 'timeline' | 'omittedEntries'> {
  const { run, steps, roles, recorder } = played;
  const from = Math.min(
    played.origin,
    steps.find(({ command }) => roles.get(command) !== 'routine')?.command.at ?? Infinity,
  );
  const records = recorder.records.filter(({ at }) => at >= from);
  // The sort is stable, so at equal times a cause precedes its effects.
  const all: TimelineEntry[] = [
    ...steps.flatMap((step) =>
      step.command.at >= from ? ({ is: 'step', at: step.command.at, step } as const) : [],
    ),
    ...refusalsIn(records, played),
    ...eventsIn(records, played),
    ...electionsIn(from, facts.incidents, played),
    ...repairsIn(records, from, facts.incidents, played),
    ...facts.incidents.flatMap((incident) => [
      ...outageEntriesOf(incident, played),
      ...lagEntriesOf(incident.lags),
    ]),
    ...shortageEntriesOf(from, played),
    ...(facts.detection.alerts ?? []).map(({ at, alert }) => ({ is: 'alert', at, alert }) as const),
    ...facts.incidents.flatMap(({ recovery }) =>
      'at' in recovery
        ? ({ is: recovery.is === 'recovered' ? 'recovered' : 'looks-recovered', at: recovery.at } as const)
        : [],
    ),
    ...facts.skips.map((skip) => ({ is: 'skip', at: skip.from, until: skip.to }) as const),
    { is: 'end', at: run.world.now },
  ];
  let timeline = all.toSorted((a, b) => a.at - b.at);
  for (const kinds of DISPENSABLE) {
    const excess = Math.max(0, timeline.length - ENTRIES_MAX);
    const candidates = timeline.filter(({ is }) => kinds.includes(is));
    const dropped = new Set(candidates.slice(Math.max(0, candidates.length - excess)));
    timeline = timeline.filter((entry) => !dropped.has(entry));
  }
  return { timeline, omittedEntries: all.length - timeline.length };
}

function ofKind<K extends TraceKind>(records: readonly TraceRecord[], kind: K): RecordOf<K>[] {
  return records.filter((record): record is RecordOf<K> => record.event.kind === kind);
}

/** Groups items with the same key into bursts. A burst ends at a pause, and at a command, which may be the cause of what follows. */
function burstsOf<T extends { readonly at: SimTime }>(
  items: readonly T[],
  keyOf: (item: T) => string,
  { criteria, steps }: PlayedRun,
): { first: T; all: T[]; at: SimTime; lastAt: SimTime }[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap((same) => {
    const bursts: T[][] = [];
    for (const item of same) {
      const previousAt = bursts.at(-1)?.at(-1)?.at ?? -Infinity;
      const isNew =
        item.at - previousAt >= BURST_ELECTIONS * criteria.electionUs ||
        steps.some(({ command: { at } }) => at > previousAt && at <= item.at);
      if (isNew) bursts.push([item]);
      else bursts.at(-1)?.push(item);
    }
    return bursts.map((all) => {
      const first = must(all[0], 'an item');
      return { first, all, at: first.at, lastAt: (all.at(-1) ?? first).at };
    });
  });
}

function refusalsIn(records: readonly TraceRecord[], { run, roles }: PlayedRun): TimelineEntry[] {
  return ofKind(records, 'command.refused').flatMap(({ at, event }) => {
    const command = commandWithId(event.id, run.scenario.commands);
    return command !== undefined && roles.has(command)
      ? { is: 'refused', at, says: actionStatement(command), why: event.reason }
      : [];
  });
}

function eventsIn(records: readonly TraceRecord[], played: PlayedRun): TimelineEntry[] {
  const notable = records.filter(
    ({ event }) =>
      !DESCRIBED_ELSEWHERE.includes(event.kind) &&
      (event.kind !== 'process.crashed' || event.panic !== undefined),
  );
  const violations = Map.groupBy(
    ofKind(played.recorder.records, 'check.violated'),
    ({ event }) => event.check,
  );
  const repeated = [
    ...burstsOf(notable, ({ event }) => JSON.stringify(event), played).map(({ all }) => all),
    ...violations.values(),
  ];
  return repeated.flatMap(([first, ...others]): TimelineEntry[] => {
    if (first === undefined) return [];
    const { at, event } = first;
    if (event.kind === 'etcd.lease-expired' && hasJustCrashed(event.owner, at, played))
      return [{ is: 'old-lease-expired', at, process: event.owner }];
    return [{ is: 'event', at, event, repeats: others.length, lastAt: (others.at(-1) ?? first).at }];
  });
}

/** True if a process has crashed so recently that a lease that expires now dates from before the crash. */
function hasJustCrashed(process: ProcessId, at: SimTime, { run, recorder }: PlayedRun): boolean {
  // etcd notices an expired lease with a delay, and renews all leases when it elects a leader.
  const withinUs = 2 * run.scenario.config.ticdc.sessionTtlUs;
  return ofKind(recorder.records, 'process.crashed').some(
    (crash) => crash.event.process === process && crash.at < at && at - crash.at <= withinUs,
  );
}

/** Returns the changes of leader that happened before an incident was over. */
function electionsIn(from: SimTime, incidents: readonly Incident[], played: PlayedRun): TimelineEntry[] {
  const elections = played.recorder.past.tracks.regions
    .elections({ from, to: played.run.world.now })
    .filter(({ at }) => isDuringImpact(at, incidents));
  return burstsOf(elections, () => '', played).map(({ all, at, lastAt }) => ({
    is: 'elected',
    at,
    lastAt,
    regions: namedRegions(
      all.map(({ region }) => region),
      played.run,
    ),
    stores: sortedIds(all.map(({ store }) => store)),
  }));
}

/** Returns what PD made of failed stores: their states, and the operators that moved replicas and leaders off them. */
function repairsIn(
  records: readonly TraceRecord[],
  from: SimTime,
  incidents: readonly Incident[],
  played: PlayedRun,
): TimelineEntry[] {
  const operators = ofKind(records, 'pd.operator-finished').flatMap(({ at, event: { says, region } }) => {
    const task = PD_TASKS[says[0]];
    // During the impact, every change of leader has an entry already.
    return task === undefined || (task === 'transfer' && isDuringImpact(at, incidents))
      ? []
      : { at, task, region };
  });
  const changes = played.recorder.storeChanges.filter(({ at }) => at >= from);
  return [
    ...burstsOf(changes, ({ state }) => state, played).map(
      ({ first: { state }, all, at, lastAt }): TimelineEntry => ({
        is: 'store-state',
        at,
        lastAt,
        state,
        stores: sortedIds(all.map(({ store }) => store)),
      }),
    ),
    ...burstsOf(operators, ({ task }) => task, played).map(
      ({ first: { task }, all, at, lastAt }): TimelineEntry => ({
        is: 'scheduled',
        at,
        lastAt,
        task,
        regions: namedRegions(
          all.map(({ region }) => region),
          played.run,
        ),
      }),
    ),
  ];
}

/** Returns the time of the election or command that ended an outage, if only a sample has noticed its end. */
function eventBehind(until: SimTime, { recorder }: PlayedRun): SimTime {
  if (until % SAMPLE_INTERVAL_US !== 0) return until;
  const from = until - SAMPLE_INTERVAL_US;
  const times = [
    ...recorder.past.tracks.regions.elections({ from, to: until }),
    ...ofKind(recorder.records, 'command.applied').filter(({ at }) => at >= from && at <= until),
  ].map(({ at }) => at);
  return times.length === 0 ? until : Math.max(...times);
}

function outageEntriesOf(incident: Incident, played: PlayedRun): TimelineEntry[] {
  const { run, criteria, steps } = played;
  return outagesIn(incident, played).flatMap(({ from, until, regions, endsWithWrite }): TimelineEntry[] => {
    // An outage is noticed by a sample or by the first write that it blocks, and that write may have been in flight when the fault struck.
    const noticeUs = Math.max(2 * SAMPLE_INTERVAL_US, criteria.electionUs / 5);
    const fault = steps.findLast(
      ({ command: { at }, isFault }) =>
        isFault &&
        from - at <= noticeUs &&
        at - from <= run.watch.thresholds.waitsUs &&
        at < (until ?? Infinity),
    );
    const began: TimelineEntry = {
      is: 'outage-began',
      at: fault?.command.at ?? Math.max(from, incident.from),
      keys: keyScopeOf(regions, run),
    };
    if (until === null) return [began];
    const endedAt = endsWithWrite ? until : eventBehind(until, played);
    return [began, { is: 'outage-ended', at: endedAt > began.at ? endedAt : until, endsWithWrite }];
  });
}

function lagEntriesOf(lags: readonly LagImpact[]): TimelineEntry[] {
  const entries = lags.flatMap(({ kind, id, stalls, caughtUpAt }) =>
    [
      ...stalls.flatMap(
        ({ from, until }) =>
          [
            ['stall-began', from],
            ['stall-ended', until === caughtUpAt ? null : until],
          ] as const,
      ),
      ['caught-up', caughtUpAt] as const,
    ].flatMap(([is, at]) => (at === null ? [] : { is, at, kind, id })),
  );
  return [
    ...Map.groupBy(entries, ({ is, at, kind }) => `${is} ${Math.round(at / US_PER_MS)} ${kind}`).values(),
  ].map((same) => {
    const { is, at, kind } = must(same[0], 'an entry');
    return { is, at, kind, ids: same.map(({ id }) => id) };
  });
}

function shortageEntriesOf(from: SimTime, { run, recorder }: PlayedRun): TimelineEntry[] {
  if (run.schedule.lost) return [];
  return recorder.shortages.flatMap(({ from: at, until, regions }): TimelineEntry[] => {
    if (at < from) return [];
    const began = { is: 'shortage-began', at, regions: realCountOf(regions, run) } as const;
    return until === null ? [began] : [began, { is: 'shortage-ended', at: until }];
  });
}
