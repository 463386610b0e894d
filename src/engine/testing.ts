import { must } from '../base/assert.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import { parseTimedCommand } from '../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import type { Engine } from './api.ts';
import { createEngine } from './index.ts';

const MS = 1_000;

/** Returns a story of the library with some fields changed. Tests only. */
export function storyOf(id: string, changes: Partial<ScenarioDoc> = {}): ScenarioDoc {
  return { ...must(libraryDoc(id), `story ${id}`), ...changes };
}

/** Returns the scenario with think times multiplied by `times`, since most events of a run come from its load. Tests only. */
export function withLighterLoad(scenario: ScenarioDoc, times: number): ScenarioDoc {
  const workload = scenario.workload.map((load) =>
    'thinkUs' in load ? { ...load, thinkUs: times * load.thinkUs } : load,
  );
  return { ...scenario, workload };
}

/** Returns the scenario with a load that ends at `endAtUs`. Tests only. */
export function withLoadEndingAt(scenario: ScenarioDoc, endAtUs: number): ScenarioDoc {
  return { ...scenario, workload: scenario.workload.map((load) => ({ ...load, endAtUs })) };
}

/** Creates an engine at the beginning of a run; throws if the document is invalid. Tests only. */
export function engineOf(scenario: ScenarioDoc, history = true): Engine {
  const engineResult = createEngine(scenario, { history });
  if (!engineResult.ok) throw new Error(engineResult.error);
  return engineResult.value;
}

/** Creates an engine with history, and advances it to `until` µs. Tests only. */
export function engineAt(scenario: ScenarioDoc, until: number): Engine {
  const engine = engineOf(scenario);
  engine.advance(until);
  return engine;
}

/** A scenario with a whole cluster and no commands. Tests only. */
export const FULL_CLUSTER_SCENARIO = storyOf('first-light', { commands: [] });

/** The cluster of `FULL_CLUSTER_SCENARIO` with a script that fits into three seconds. Tests only. */
export const SHORT_STORY = storyOf('first-light', {
  commands: [
    { at: 1_500 * MS, do: 'transferLeader', region: 2, store: 3 },
    { at: 2_500 * MS, do: 'splitRegion', region: 5, key: 's' },
  ],
  beats: [
    { id: 'welcome', on: { at: 0 }, caption: 'Welcome.' },
    { id: 'acks', on: { kind: 'client.acked', nth: 3 }, caption: 'Three answers.' },
    {
      id: 'transfer',
      on: { at: 1_500 * MS },
      caption: 'Leadership moves.',
      tryNext: 'transferLeader region=2 store=1',
    },
    {
      id: 'moved',
      on: { kind: 'raft.transfer-started', nth: 1, region: 2, process: 'store-2' },
      caption: 'It has begun.',
    },
  ],
});

/** Formats a refusal in English; '' if `reason` is null. */
export function refusalText(reason: RefusalStatement | null): string {
  return reason === null ? '' : formatStatement(reason, english);
}

/** Plays a story with another script for `seconds`. Lines are written as for `--do`, without `at=`. Tests only. */
export function playScript(id: string, seconds: number, script: readonly string[]): Engine {
  const commands = script.map((line) => {
    const parsed = parseTimedCommand(`at=${line}`);
    if (!parsed.ok) throw new Error(parsed.error);
    return { at: parsed.value.at, ...parsed.value.action };
  });
  const engine = engineOf(storyOf(id, { commands, untilUs: seconds * 1_000 * MS }), false);
  engine.advance(engine.doc.untilUs);
  if (engine.refusals.length > 0) throw new Error(`refused: ${JSON.stringify(engine.refusals)}`);
  return engine;
}
