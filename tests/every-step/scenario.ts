import type { Result } from '../../src/base/result.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { Action } from '../../src/model/command.ts';
import { US_PER_S as SEC, type SimTime } from '../../src/model/time.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import type { Operation, Script } from './operations.ts';

/** One in each half of the first Region, and one in the second. */
export const KEYS = ['a', 'k', 'x'];

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

export function actionOf(text: string): Action {
  return valueOf(parseAction(text));
}

/** The operation without a fault, on fast timers. */
export function scenarioOf(operation: Operation, off: readonly string[], loadEnd: SimTime): ScenarioDoc {
  const { cluster, workload, action, at, script = [] } = operation;
  // Logs are compacted early, so that a replica that was away needs a snapshot.
  const changed: Operation['config'] = { raft: { logGcCountLimit: 6 }, ...operation.config };
  const config = Object.entries(storyOf('dr-undo').config).map(([part, fields]) => [
    part,
    { ...fields, ...changed[part] },
  ]);
  const firstWrites: Script =
    workload.length === 0 ? KEYS.map((key) => [0.3 * SEC, `put key=${key} value=0`]) : [];
  const commands = firstWrites
    .concat(script, action === null ? [] : [[at, action]])
    .sort(([a], [b]) => a - b);
  return valueOf(
    parseScenario({
      v: 1,
      id: 'every-step',
      seed: 1,
      cluster: { azs: ['az-1', 'az-2', 'az-3', 'dr'].map((id) => ({ id, name: id })), ...cluster },
      config: Object.fromEntries(config),
      rules: { off, on: isFenced(operation) ? ['R-FENCE'] : [] },
      workload: workload.map((spec) => ({ ...spec, endAtUs: loadEnd })),
      commands: commands.map(([moment, text]) => ({ at: moment, ...actionOf(text) })),
      untilUs: 90 * SEC,
      stopOnViolation: true,
    }),
  );
}

/** Only a downstream cluster can refuse the writes of a capture that has lost its lease. */
export function isFenced({ cluster }: Operation): boolean {
  return 'recovery' in cluster && cluster.recovery !== null;
}
