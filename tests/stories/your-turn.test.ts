import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { click } from '../../src/engine/free-play.ts';
import { createEngine } from '../../src/engine/index.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { DESIGN_IDS, type DesignId } from '../../src/scenario/library/designs.ts';
import {
  actionsOf,
  isPressed,
  replayedCommands,
  type Switch,
} from '../../src/scenario/library/lessons/switches.ts';
import { stepRun } from '../../src/scenario/library/path-runs.ts';
import { drawsOf } from '../matrix.ts';
import { yourTurnOf } from './your-turn.ts';

function readerOf(design: DesignId) {
  const turn = yourTurnOf(design);
  const run = must(stepRun(turn), 'a step');
  const built = createEngine(run, { history: true, isOpenEnded: true });
  const engine = must(built.ok ? built.value : null, 'an engine');
  engine.advance(turn.at);
  return {
    engine,
    isOn: (each: Switch) => isPressed(each, engine.doc.commands, engine.at),
    wait: (us: number) => engine.advance(engine.at + us),
    press(each: Switch): boolean {
      if ('replays' in each) {
        engine.seek(turn.at);
        return engine.rewrite(replayedCommands(each, run.commands, turn.at)).ok;
      }
      return actionsOf(each, engine.frame(), engine.doc.commands)
        .map((action) => click(engine, action, { keeps: 'nothing', continues: 'always' }))
        .every(({ ok }) => ok);
    },
  };
}

describe.each(DESIGN_IDS)('Your turn in %s', (design) => {
  test('takes presses in any order, and afterwards every switch still works', () => {
    const { switches } = yourTurnOf(design);
    expect(switches.length).toBeLessThanOrEqual(5);
    const toggles = switches.filter((each) => 'on' in each);
    const presses = fc.array(fc.tuple(fc.constantFrom(...switches), fc.constantFrom(0, 1, 150, 700, 2_000)), {
      minLength: 16,
      maxLength: 24,
    });
    const holds = fc.property(presses, (plan) => {
      const { engine, isOn, press, wait } = readerOf(design);
      for (const [each, ms] of plan) {
        const before = isOn(each);
        const isTaken = press(each);
        if ('on' in each) expect([each.label, isTaken, isOn(each)]).toEqual([each.label, true, !before]);
        wait(ms * US_PER_MS);
      }
      for (const wanted of [true, false]) {
        for (const each of toggles) if (isOn(each) !== wanted) expect(press(each), each.label).toBe(true);
        wait(5 * US_PER_S);
      }
      for (const each of switches) {
        expect(press(each), each.label).toBe(true);
        wait(US_PER_S);
      }
      expect(engine.frame().run).not.toBe('violated');
      expect(engine.refusals).toEqual([]);
    });
    fc.assert(holds, { numRuns: drawsOf(3), endOnFailure: true });
  });
});
