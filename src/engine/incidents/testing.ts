import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import type { EventOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import { parseTimedCommand } from '../../scenario/actions/parse-action.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { setScenarioFields } from '../../scenario/document/set-fields.ts';
import { engineOf } from '../testing.ts';
import { STORY_CONFIG, STORY_PRODUCTION_CONFIG } from '../../scenario/library/story.ts';

/** The scenario of an incident test, written the way a bug report would give it. */
export interface Incident {
  readonly seconds: number;
  /** Use production timers instead of the faster ones of stories. */
  readonly realClocks?: true;
  readonly cluster?: object;
  readonly workload?: readonly object[];
  /** Settings written as for `--set`, without the prefix `config.`. */
  readonly set?: readonly string[];
  readonly limits?: object;
  /** The protocol rules that are switched off. */
  readonly off?: readonly string[];
  readonly mayBeRefused?: true;
  /** Commands written as for `--do`, without the prefix `at=`. */
  readonly script: readonly string[];
}

export const WRITE_ONLY_WORKLOAD = {
  kind: 'mixed',
  id: 'load',
  threads: 2,
  keys: 52,
  thinkUs: '100ms',
  readPercent: 0,
};
export const THREE_PDS = { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] }, etcd: null };

/** Runs an incident to its end, and returns the engine, the report and helpers to query the trace. Tests only. */
export function replayIncident(incident: Incident) {
  const {
    seconds,
    realClocks,
    cluster = {},
    workload = [],
    set = [],
    limits,
    off = [],
    mayBeRefused,
    script,
  } = incident;
  const commands = script
    .map((line) => valueOf(parseTimedCommand(`at=${line}`)))
    .map(({ at, action }) => ({ at, ...action }));
  const config = realClocks === true ? STORY_PRODUCTION_CONFIG : STORY_CONFIG;
  const scenario = valueOf(
    parseScenario({
      v: 1,
      id: 'incident',
      untilUs: seconds * US_PER_S,
      cluster,
      config,
      workload,
      commands,
      rules: { off },
      ...(limits && { limits }),
    }),
  );
  const engine = engineOf(
    valueOf(
      setScenarioFields(
        scenario,
        set.map((each) => `config.${each}`),
      ),
    ),
    false,
  );
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => records.push(record) });
  engine.advance(scenario.untilUs);
  if (engine.refusals.length > 0 && mayBeRefused !== true)
    throw new Error(`refused: ${JSON.stringify(engine.refusals)}`);

  /** Returns the events of one kind between two times in seconds, each with its own time as `s`. */
  const eventsOfKind = <K extends TraceKind>(kind: K, from = 0, to = Infinity) =>
    records
      .filter(({ at, event }) => event.kind === kind && at >= from * US_PER_S && at < to * US_PER_S)
      .map(({ at, event }) => ({ ...(event as EventOf<K>), s: at / US_PER_S }));
  const first = <K extends TraceKind>(kind: K, from = 0) =>
    must(eventsOfKind(kind, from)[0], `${kind} after ${from} s`);
  const leaders = (from: number, to = Infinity) =>
    eventsOfKind('raft.role-changed', from, to).filter(({ role }) => role === 'leader');
  return { engine, report: engine.report(), all: eventsOfKind, first, leaders };
}

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
