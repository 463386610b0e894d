// @module-tag long

import { env } from 'node:process';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { createEngine } from '../../src/engine/index.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { TraceEvent, TraceRecord } from '../../src/model/trace.ts';
import { slowWriteThresholdUs } from '../../src/scenario/document/distances.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import {
  countWrites,
  isRecounted,
  recountWorstLagUs,
  recountWorstViewAgeUs,
  writesOf,
} from '../figures/recount.ts';
import { withLightLoad } from '../light.ts';
import { partOf, TEST_ALL } from '../matrix.ts';
import { RUN_KINDS, type RunKind } from '../run-kinds.ts';
import { AMOUNT, amountOf, originOf, partsOf, reportOf, sectionOf, timelineOf } from './reading.ts';

/** Compares every time and figure of an incident report with a recount of the trace, and its statements with each other. */

const [MS, S] = [1_000, 1_000_000];
const SAMPLE_US = 100 * MS;
/** A checkpoint is a timestamp from PD, whose clock can be this far from the run's. */
const LAG_SLACK_US = 60 * MS;
/** `RECOUNTS=20 npx vitest run tests/write-up/recounted.test.ts` draws more. */
const SEEDS = Array.from({ length: Number(env['RECOUNTS'] ?? (TEST_ALL ? 2 : 1)) }, (_, i) => i + 1);

interface Case {
  readonly scenario: ScenarioDoc;
  readonly report: string;
  readonly trace: readonly TraceRecord[];
  /** The trace of the same run without its faults. */
  readonly healthy: readonly TraceRecord[];
  readonly electionUs: number;
  readonly until: number;
}

/** Replaces a run's script with a random fault, its repair in most runs, and in some a second fault after the recovery. */
function withFaults({ scenario, busy }: RunKind, rng: Rng): ScenarioDoc {
  const { cluster, config } = scenario;
  const electionMs = (config.raft.electionTicks * config.raft.tickUs) / MS;
  const store = `store-${rng.between(1, 3)}`;
  const cut = (from: string) => [
    `fault id=f fault=cut-link from=${from} to=${store}`,
    rng.between(0, 1) === 0 ? 'heal id=f' : `evictLeader store=${store.slice(-1)}`,
  ];
  const pairs = [
    [`kill process=${store}`, `restart process=${store}`],
    [`pause process=${store}`, `resume process=${store}`],
    ['killAz az=az-2', 'restartAz az=az-2'],
    [`fault id=f fault=stall-disk process=${store}`, 'heal id=f'],
    cut('client-1'),
    ...(cluster.captures.length === 0
      ? []
      : [cut('capture-a'), ['kill process=capture-a', 'restart process=capture-a']]),
  ];
  const [fault, repair] = must(pairs[rng.between(0, pairs.length - 1)], 'a fault');
  const atMs = Math.max(busy.from / MS, electionMs > 1_000 ? 0 : 2_500) + rng.between(1, 500);
  const repairMs = atMs + rng.between(electionMs / 2, 3 * electionMs);
  const isTwice = electionMs <= 1_000 && cluster.splitKeys.length < 20 && rng.between(0, 2) === 0;
  const commands = [
    `${atMs}ms ${fault}`,
    ...(isTwice || rng.between(0, 3) > 0 ? [`${repairMs}ms ${repair}`] : []),
    ...(isTwice ? [`${repairMs + 8 * electionMs}ms kill process=store-1`] : []),
  ];
  const untilUs = (repairMs + (isTwice ? 14 : rng.between(1, 7)) * electionMs) * MS;
  const workload = withLightLoad(scenario, 20).workload.map((load) => ({
    ...load,
    ...('endAtUs' in load && { endAtUs: untilUs + S }),
    // A pessimistic transfer from an empty account ends without a record.
    ...(load.kind === 'bank' && { balance: 10_000 }),
  }));
  const quiet = {
    ...scenario,
    workload,
    untilUs,
    seed: rng.between(1, 1_000),
    commands: [],
    stopWhenDrained: false,
  };
  return changedScenario(quiet, commands);
}

function traceOf(scenario: ScenarioDoc): TraceRecord[] {
  const engine = orThrow(createEngine(scenario, { history: false, checks: [] }));
  const records: TraceRecord[] = [];
  engine.observe({
    onRecord: (record) => {
      if (isRecounted(record) || /^(pd|process|stream\.moved)/.test(record.event.kind)) records.push(record);
    },
  });
  engine.advance(scenario.untilUs);
  return records;
}

const OUTAGE_END = /^(Writes are available again|The last blocked write finishes)/;
const is = (kinds: RegExp) => (event: TraceEvent) => kinds.test(event.kind);
const isAdvance = is(/^(changefeed\.checkpoint|stream\.visible)$/);
const isElection = (event: TraceEvent) => event.kind === 'raft.role-changed' && event.role === 'leader';
/** For each kind of row in the timeline, the trace events that may have happened at its time. */
const EVENTS_OF_ROWS: readonly (readonly [RegExp, (event: TraceEvent) => boolean])[] = [
  [/^(Fault|Operator): |under-replicated\.$/, is(/^(command\.applied|process\.crashed)$/)],
  [/^The leadership of /, isElection],
  [/^PD (rebuilds|removes|takes|transfers) /, is(/^pd\.operator-finished$/)],
  [/^(Last advance|First advance|The lag) of /, isAdvance],
  [
    OUTAGE_END,
    (event) =>
      isElection(event) || is(/^(client\.(acked|failed|unknown|answered)|txn\.|command\.applied)/)(event),
  ],
  [/^All Regions are fully replicated/, is(/^(process\.(started|resumed)|region\.updated)$/)],
  [/ is elected owner/, is(/^owner\.elected$/)],
  [/ is elected PD leader/, is(/^pd\.elected$/)],
  [/ steps down as PD leader/, is(/^pd\.stepped-down$/)],
  [/ registers in etcd| loses its session/, is(/^capture\./)],
  [/^The (lease of|etcd lease that) /, is(/^etcd\.lease-expired$/)],
  [/^Changefeed \S+ is now /, is(/^changefeed\.state-changed$/)],
  [/^The meta node tries to restart | moves from /, is(/^stream\.(restarting|moved)$/)],
];

function expectTrueTimeline({ scenario, report, trace, until }: Case): void {
  const rows = timelineOf(report);
  const near = (at: number) =>
    trace.filter((record) => Math.abs(record.at - at) <= MS / 2).map(({ event }) => event);
  const faultBefore = (at: number) =>
    must(
      rows.findLast((row) => row.at <= at && row.text.startsWith('Fault')),
      'a fault',
    ).at;
  const writes = writesOf(trace);
  expect(rows.map(({ at }) => at)).toEqual(rows.map(({ at }) => at).sort((a, b) => a - b));
  expect(rows.filter(({ text }) => /^(Fault|Operator): /.test(text)).map(({ at }) => Math.round(at))).toEqual(
    scenario.commands.map(({ at }) => at),
  );
  for (const { at, text } of rows) {
    const [, isEvent] = EVENTS_OF_ROWS.find(([pattern]) => pattern.test(text)) ?? [];
    const lastAt = /the last at T(.*?)\)/.exec(text)?.[1];
    if (isEvent !== undefined) {
      expect(near(at).some(isEvent), text).toBe(true);
      if (lastAt !== undefined)
        expect(near(originOf(report) + amountOf(lastAt).us).some(isEvent), text).toBe(true);
    } else if (/^Writes to .* become unavailable/.test(text)) {
      const isStart = writes.some((write) => Math.abs(write.at - at) <= 3 * MS);
      expect(isStart || near(at).some(is(/^(command\.applied|txn\.|client\.)/)), text).toBe(true);
    } else if (/^PD (marks|declares) /.test(text)) {
      const { storeDisconnectedUs, maxStoreDownUs } = scenario.config.pd;
      const timeoutUs = text.includes('Down') ? maxStoreDownUs : storeDisconnectedUs;
      // The timeout runs from the last heartbeat before the fault, or from the election of a new PD leader.
      const electedAt =
        trace.findLast((record) => record.at <= at && record.event.kind === 'pd.elected')?.at ?? 0;
      expect(at - timeoutUs, text).toBeLessThanOrEqual(Math.max(faultBefore(at), electedAt) + SAMPLE_US);
      expect(at - timeoutUs, text).toBeGreaterThanOrEqual(originOf(report) - storeDisconnectedUs);
    } else if (text.startsWith('The run ends')) expect(at).toBeCloseTo(until, -3);
    else expect(text).toMatch(/^(Service has recovered|Service looks normal|Alert: )/);
  }
}

/** Checks each figure of one incident's impact, and fails if the text has one that no rule checks. */
function expectTrueImpact(text: string, from: number, to: number, each: Case): void {
  const { scenario, report, trace, healthy, electionUs } = each;
  const [origin, waitsUs] = [originOf(report), slowWriteThresholdUs(scenario)];
  const [own, normal] = [trace, healthy].map((records) => countWrites(writesOf(records), from, to, waitsUs));
  const rows = timelineOf(report).filter(({ at }) => at >= from - MS && (at < to - MS || to === each.until));
  let rest = text;
  const check = (pattern: string, expectation: (...found: string[]) => void) => {
    rest = rest.replaceAll(
      new RegExp(pattern.replaceAll('#', `(${AMOUNT})`), 'g'),
      (_, ...found: string[]) => {
        expectation(...found);
        return '';
      },
    );
  };
  const expectAbout = (printed: string, us: number | null | undefined, slackUs = 0) =>
    expect(
      Math.abs(amountOf(printed).us - (us ?? NaN)),
      `${printed} against ${us} µs in: ${text}`,
    ).toBeLessThanOrEqual(amountOf(printed).slack + slackUs);
  const timesOf = (pattern: RegExp) => rows.filter((row) => pattern.test(row.text)).map(({ at }) => at);

  const numberOf = (printed: string) => Number(printed.replaceAll(',', ''));
  // A transaction has no record until it has its timestamp, so the trace lacks those that wait for PD.
  const expectCount = (printed: string, count: number, slackUs?: number) =>
    expect(Math.abs(numberOf(printed) - count), text).toBeLessThanOrEqual(slackUs === 0 ? 0 : 4);
  const totalOf = (counts: typeof own) =>
    (counts?.answered ?? 0) + (counts?.failed ?? 0) + (counts?.waiting ?? 0);
  check(String.raw`[Nn]one of ([\d,]+) writes? failed`, (count = '') => {
    expect(own?.failed).toBe(0);
    expectCount(count, totalOf(own), own?.slackUs);
  });
  check(String.raw`Of ([\d,]+) writes?, ([\d,]+) failed`, (count = '', failed = '') => {
    expect(numberOf(failed)).toBe(own?.failed);
    expectCount(count, totalOf(own), own?.slackUs);
  });
  check(String.raw`had completed ([\d,]+)`, (count = '') =>
    expectCount(count, own?.answered ?? 0, own?.slackUs),
  );
  check(String.raw`instead of the normal ([\d,]+)`, (count = '') =>
    expectCount(count, totalOf(normal), normal?.slackUs),
  );
  check('took #, the same as without the incident', (printed = '') => {
    expectAbout(printed, own?.slowestUs, own?.slackUs);
    expectAbout(printed, normal?.slowestUs, normal?.slackUs);
  });
  check('(?:took|had taken|taking up to) #', (printed = '') =>
    expectAbout(printed, own?.slowestUs, own?.slackUs),
  );
  check('the slowest takes #', (printed = '') => expectAbout(printed, normal?.slowestUs, normal?.slackUs));
  check(
    String.raw`unavailable for (?:a total of )?(?:up to )?#(?: in (\d+) periods)?`,
    (printed = '', periods = '1') => {
      const [starts, ends] = [timesOf(/become unavailable/), timesOf(OUTAGE_END)];
      const totalUs = starts.reduce((sum, start, i) => sum + (ends[i] ?? to) - start, 0);
      expect(starts).toHaveLength(Number(periods));
      // Waits for row locks count in the total too, but have no row in the timeline.
      if (scenario.workload.some(({ kind }) => kind === 'bank'))
        expect(amountOf(printed).us).toBeGreaterThan(totalUs - electionUs / 2);
      else expectAbout(printed, totalUs, starts.length * Math.max(2 * SAMPLE_US, electionUs / 5));
    },
  );
  check('(?<=no progress for .*) after the last advance at T#', (printed = '') =>
    expect(
      timelineOf(report).some(
        ({ at, text: row }) =>
          row.startsWith('Last advance') &&
          Math.abs(at - origin - amountOf(printed).us) <= amountOf(printed).slack + MS,
      ),
    ).toBe(true),
  );
  check('Changefeed (\\S+) made no progress for #', (id, printed = '') => {
    const checkpoints = trace.flatMap(({ at, event }) =>
      event.kind === 'changefeed.checkpoint' && event.changefeed === id && at <= to
        ? { at, ts: event.checkpoint }
        : [],
    );
    const advances = checkpoints.filter(({ ts }, i) => ts !== checkpoints[i - 1]?.ts).map(({ at }) => at);
    const pauses = advances.flatMap((at, i) =>
      (advances[i + 1] ?? to) > from ? (advances[i + 1] ?? to) - at : [],
    );
    expectAbout(printed, Math.max(...pauses));
  });
  check('(?:made no progress for|times, for up to) #', (printed = '') => {
    const starts = timelineOf(report).filter((row) => row.text.startsWith('Last advance'));
    const ends = [...timesOf(/^(First advance|The lag) of /), to];
    expect(
      starts.some(({ at }) =>
        ends.some((end) => Math.abs(end - at - amountOf(printed).us) <= amountOf(printed).slack + MS),
      ),
    ).toBe(true);
  });
  const worstLagUs = (records: readonly TraceRecord[], start: number) =>
    recountWorstLagUs(records, scenario.cluster.changefeeds[0]?.id ?? '', start, to);
  check('(?<=Replication: .*)(?:lag reached|at up to) #', (printed = '') =>
    expectAbout(printed, worstLagUs(trace, from), LAG_SLACK_US),
  );
  check('(?<=Views: .*)(?:lag reached|at up to) #', (printed = '') =>
    expect(amountOf(printed).us).toBeLessThanOrEqual(
      (recountWorstViewAgeUs(trace, from, to) ?? 0) + amountOf(printed).slack + LAG_SLACK_US,
    ),
  );
  check('(?<=Replication: .*)lag was still #', (printed = '') =>
    expectAbout(printed, worstLagUs(trace, to), LAG_SLACK_US),
  );
  check('(?<=Replication: .*)lag stays within #', (printed = '') => {
    expect(amountOf(printed).us).toBeLessThanOrEqual(
      worstLagUs(healthy, 0) + amountOf(printed).slack + LAG_SLACK_US,
    );
    expect(amountOf(printed).us).toBeGreaterThanOrEqual(
      worstLagUs(healthy, from + 3 * electionUs) - 2 * SAMPLE_US - LAG_SLACK_US,
    );
  });
  check('(?<=Views: .*)lag (?:stays within|was still) #', (printed = '') =>
    expect(amountOf(printed).us).toBeLessThanOrEqual(
      Math.max(...[healthy, trace].map((records) => recountWorstViewAgeUs(records, 0, to) ?? 0)) +
        2 * SAMPLE_US,
    ),
  );
  check('back to normal at T#', (printed = '') =>
    expect(
      timesOf(/^The lag of /).some(
        (at) => Math.abs(at - origin - amountOf(printed).us) <= amountOf(printed).slack + MS,
      ),
    ).toBe(true),
  );
  check('under-replicated until T#', (printed = '') =>
    expect(
      timelineOf(report).some(
        (row) =>
          row.text.startsWith('All Regions') &&
          Math.abs(row.at - origin - amountOf(printed).us) <= amountOf(printed).slack + MS,
      ),
    ).toBe(true),
  );
  check('Down at T#', (printed = '') =>
    expectAbout(printed, must(timesOf(/^PD declares /)[0], 'PD’s verdict') - origin, MS),
  );
  check('Reader “(.*?)” (?:got no response for|had gone up to) #', (reader = '', printed = '') => {
    const answers = trace.flatMap(({ at, event }) =>
      event.kind === 'txn.read' && event.client.endsWith(reader) && at <= to ? at : [],
    );
    const silences = answers.map((at, i) => (answers[i + 1] ?? to) - at);
    expect(amountOf(printed).us).toBeLessThanOrEqual(Math.max(...silences) + amountOf(printed).slack);
  });
  expect(rest).not.toMatch(/\d (ms|s|min)\b/);
}

function expectNoContradictions({ scenario, report, trace, electionUs }: Case): void {
  const [summary, impact, followUps] = ['Summary', 'Impact', 'Follow-ups'].map((heading) =>
    sectionOf(report, heading),
  );
  const rows = timelineOf(report);
  const count = (pattern: RegExp) => rows.filter(({ text }) => pattern.test(text)).length;
  const last = must(rows.at(-1), 'the end');
  const isOngoing = summary?.includes('Status: Ongoing') === true;
  const isOutageOpen = count(/become unavailable/) > count(OUTAGE_END);
  expect(last.text.includes('has not recovered')).toBe(isOngoing);
  expect(impact?.includes('had been unavailable')).toBe(isOutageOpen);
  expect(isOngoing || !(isOutageOpen || impact?.includes('stall had not ended'))).toBe(true);
  expect(report.split('\n')[0]?.includes('writes unavailable')).toBe(count(/become unavailable/) > 0);
  expect(followUps?.includes('Restore full replication')).toBe(
    count(/under-replicated\.$/) > count(/^All Regions are fully/),
  );
  if (isOngoing) expect(followUps).not.toMatch(/^None/);
  if (summary?.includes('Status: Resolved') === true)
    expect(followUps).not.toMatch(/still (down|hung|active)|full replication/);

  // Every sentence of the summary's impact is in the Impact section, and so has been recounted.
  for (const [, line = ''] of summary?.matchAll(/^- Impact: (.*)$/gm) ?? [])
    for (const sentence of line.split(/(?<=\.) (?=[A-Z\d])/).filter((text) => !text.includes(' delayed too')))
      expect(impact).toContain(sentence);

  // What the script never undoes is a follow-up, and nothing else is.
  const stopped = new Set<string>();
  for (const { event } of trace) {
    if (event.kind === 'process.crashed' || event.kind === 'process.paused') stopped.add(event.process);
    if (event.kind === 'process.started' || event.kind === 'process.resumed') stopped.delete(event.process);
  }
  const given = (kind: string) => scenario.commands.some((command) => command.do === kind);
  expect(/still (down|hung)|already down|with a panic/.test(followUps ?? '')).toBe(stopped.size > 0);
  expect(followUps?.includes('still active')).toBe(given('fault') && !given('heal'));
  expect(followUps?.includes('evict-leader scheduler')).toBe(given('evictLeader'));

  // Nothing is blocked between a recovery and the next command, and each recovery has the same time wherever it appears.
  const recoveries = rows.filter(({ text }) => /^Service (has recovered|looks normal)/.test(text));
  const stated = [
    ...(summary?.matchAll(new RegExp(`Resolution: .*(?:back to normal at|normal from) T(${AMOUNT})`, 'g')) ??
      []),
  ];
  expect(stated).toHaveLength(recoveries.length);
  for (const [i, { at }] of recoveries.entries()) {
    const { us, slack } = amountOf(stated[i]?.[1] ?? '');
    expect(Math.abs(originOf(report) + us - at)).toBeLessThanOrEqual(slack);
    const nextAt = scenario.commands.find((command) => command.at >= at)?.at ?? last.at;
    const later = rows.filter((row) => row.at > at + MS && row.at < nextAt - 2 * electionUs);
    expect(
      later.filter(({ text }) => /unavailable|available again|blocked write|stall|^The lag of/.test(text)),
    ).toEqual([]);
    const { slowestUs } = countWrites(writesOf(trace), at, nextAt, Infinity);
    if (scenario.workload.every(({ kind }) => kind !== 'bank'))
      expect(slowestUs ?? 0).toBeLessThan(electionUs / 4);
  }
}

const CASES = SEEDS.flatMap((seed) => partOf(RUN_KINDS, 2).map((kind) => ({ name: kind.name, kind, seed })));

test.each(CASES)(
  'the incident report agrees with the trace and with itself in $name, seed $seed',
  ({ kind, seed }) => {
    const scenario = withFaults(kind, Rng.fromSeed(seed).fork(kind.name));
    const { raft } = scenario.config;
    const report = reportOf(scenario);
    const [trace, healthy] = [traceOf(scenario), traceOf({ ...scenario, commands: [] })];
    const each = {
      scenario,
      report,
      trace,
      healthy,
      electionUs: raft.electionTicks * raft.tickUs,
      until: scenario.untilUs,
    };
    expect(Math.round(originOf(report))).toBe(scenario.commands[0]?.at);
    expectTrueTimeline(each);
    const later = [...sectionOf(report, 'Summary').matchAll(/^### Incident \d, from T(.*)$/gm)]
      .slice(1)
      .map(([, time = '']) => {
        const { us, slack } = amountOf(time);
        return must(
          scenario.commands.find(({ at }) => Math.abs(at - originOf(report) - us) <= slack),
          'the command that starts the incident',
        ).at;
      });
    const edges = [scenario.commands[0]?.at ?? 0, ...later, each.until];
    for (const [i, part] of partsOf(sectionOf(report, 'Impact')).entries())
      expectTrueImpact(part, edges[i] ?? 0, edges[i + 1] ?? 0, each);
    expectNoContradictions(each);
  },
);
