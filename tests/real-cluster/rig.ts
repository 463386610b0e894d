import type { Result } from '../../src/base/result.ts';
import { createEngineCore, type EngineCore } from '../../src/engine/core.ts';
import { refusalText, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { physicalMs, type Ts } from '../../src/model/ts.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import type { Message } from '../../src/sim/actor.ts';

/** A callback, and the time in the experiment's seconds at which to run it. */
export type Planned = readonly [at: number, work: () => unknown];

export const us = (seconds: number): number => Math.round(seconds * US_PER_S);

/** A story's cluster and settings on production timers, without its script. */
export const clusterOfStory = (id: string): ScenarioDoc => ({
  ...withTimers(storyOf(id), 'real'),
  commands: [],
  beats: [],
});

function orThrow<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/**
 * Drives one simulated run of an experiment. Its times are seconds from the experiment's start ("moment 0"), which is second `zero` of the
 * run.
 */
export class Rig {
  readonly engine: EngineCore;

  constructor(
    document: object,
    readonly zero: number,
  ) {
    // Some experiments lose changes on purpose, so no check may stop the run.
    this.engine = orThrow(createEngineCore(orThrow(parseScenario(document)), { history: false, checks: [] }));
    this.engine.expectCommands(true);
  }

  get now(): number {
    return (this.engine.at - us(this.zero)) / US_PER_S;
  }

  physicalOf(ts: Ts): number {
    return physicalMs(ts) / 1_000 - this.zero;
  }

  act(line: string): void {
    const result = this.engine.act(orThrow(parseAction(line)));
    if (!result.ok) throw new Error(`${line}: ${refusalText(result.error)}`);
  }

  /** The trace has no messages, so this reports each as it is sent. */
  watchMessages(onSend: (from: string, to: string, message: Message) => void): void {
    const { world } = this.engine.runAtCursor;
    const send = world.send.bind(world);
    world.send = (from, to, message) => {
      onSend(from.id, to, message);
      send(from, to, message);
    };
  }

  /**
   * Plays the run to its end, and does each planned piece of work at its time, ties in the given order. `approach` can take over advancing
   * the run to each.
   */
  play(plan: readonly Planned[], approach?: (untilUs: number) => void): void {
    for (const [at, work] of plan.toSorted((a, b) => a[0] - b[0])) {
      approach?.(us(this.zero + at));
      this.engine.advance(us(this.zero + at));
      work();
    }
    this.engine.advance(this.engine.doc.untilUs);
    const [refusal] = this.engine.refusals;
    if (refusal) throw new Error(`a step was refused: ${refusalText(refusal.reason)}`);
  }
}
