import { assert, must } from '../../base/assert.ts';
import type { Cause } from '../../model/cause.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { parseTimedCommand } from '../../scenario/actions/parse-action.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { createEngineCore } from '../core.ts';
import type { EngineCore } from '../core.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import { CauseSearchContext } from './search-context.ts';

/** Test helpers around a small cluster on production timers, which simulates about 250 events a second while idle. */

/** A time by which the test cluster has started up. */
export const CLUSTER_STARTED_AT = 12 * US_PER_S;

export const NO_CHANGEFEED = { captures: [], changefeeds: [] };
export const THREE_PDS = { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] }, etcd: null };

/**
 * A small test scenario. Store 1 leads Region 1, with the keys below `n`, and store 2 leads Region 2. Changefeed `cf` has a span for each:
 * the first on its owner `capture-a`, the second on `capture-b`. Store n is in `az-n`, `capture-b` in `az-2`, and all else in `az-1`.
 */
export function tinyScenario(cluster: object = {}, more: object = {}): ScenarioDoc {
  const parsed = parseScenario({
    v: 1,
    id: 'tiny',
    cluster: {
      splitKeys: ['n'],
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      changefeeds: [{ id: 'cf', spans: 2, sink: 'blackhole://' }],
      ...cluster,
    },
    workload: [],
    untilUs: '600s',
    ...more,
  });
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

/** Parses an action written as for `--do`. A fault needs only its kind and parameters, and gets the id `f` followed by its time in µs. */
export function commandAt(at: number, line: string): ScenarioCommand {
  const isFault = /^\w+-/.test(line);
  const parsed = parseTimedCommand(`at=${at}us ${isFault ? `fault id=f${at} fault=` : ''}${line}`);
  if (!parsed.ok) throw new Error(parsed.error);
  return { at, ...parsed.value.action };
}

/** A test script: strings are actions, each a millisecond after the previous item, and numbers are pauses in µs. */
export type TestScript = readonly (string | number)[];

/** Plays a scenario to `from` once. Each call of the returned function plays a script on a copy from there, and returns the last moment. */
export function scriptRunnerFor(
  scenario: ScenarioDoc,
  from = CLUSTER_STARTED_AT,
): (...script: TestScript) => CauseSearchContext {
  let settledRun: Run | null = null;
  return (...script) => {
    if (settledRun === null) {
      const startResult = startRun(scenario, false);
      if (!startResult.ok) throw new Error(startResult.error);
      settledRun = startResult.value;
      settledRun.advance(from, Infinity);
    }
    let at = from;
    const commands = script.flatMap((line) => {
      at += typeof line === 'number' ? line : US_PER_MS;
      return typeof line === 'number' ? [] : commandAt(at, line);
    });
    const run = settledRun.clone();
    run.scenario = { ...scenario, commands: [...scenario.commands, ...commands] };
    run.advance(at, Infinity);
    assert(run.schedule.refusals.length === 0, `refused: ${JSON.stringify(run.schedule.refusals)}`);
    return new CauseSearchContext(run);
  };
}

/** Creates an engine with history, and advances it to `until`. */
export function engineCoreAdvancedTo(scenario: ScenarioDoc, until: number): EngineCore {
  const engineResult = createEngineCore(scenario, { history: true });
  if (!engineResult.ok) throw new Error(engineResult.error);
  engineResult.value.advance(until);
  return engineResult.value;
}

export function regionOf(ctx: CauseSearchContext, id: RegionId): Region {
  return must(ctx.regions('upstream').byId(id), `Region ${id}`).region;
}

/** Stubs a method of one object so that some fields of its result are overridden, such as the list of what a server awaits. */
export function overrideMethodResult<K extends string, R extends object | null>(
  object: Record<K, (...args: never[]) => R>,
  method: K,
  changes: Partial<NonNullable<NoInfer<R>>>,
): void {
  const originalMethod = object[method].bind(object);
  object[method] = (...args) => ({ ...originalMethod(...args), ...changes });
}

/** Formats a cause in one line, such as `leader 1 > down store-1 (election)`: its chain, its root, and what ends it. */
export function formatCause(found: Pick<Cause, 'chain' | 'says' | 'end'> | null): string | null {
  if (found === null) return null;
  const path = [...found.chain, found.says].map((each) => each.flat(3).join(' ')).join(' > ');
  return `${path.replaceAll(/\b(cause|via)\./g, '')} (${found.end})`;
}
