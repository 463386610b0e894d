// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { createEngine, type Engine } from '../../src/engine/index.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { fillPlaceholders } from '../../src/scenario/library/lessons/answer.ts';
import {
  actionsOfButtonPress,
  isPressed,
  buttonLabelsOf,
  replayedCommands,
  commandsUpTo,
  type ExerciseButton,
} from '../../src/scenario/library/lessons/switches.ts';
import { scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { traceKindsToKeep } from '../../src/ui/subjects/for-story.ts';
import { drawsOf } from '../matrix.ts';
import { ORACLES } from './answers/index.ts';
import { Trace } from './answers/oracle.ts';
import { YOUR_TURNS, type YourTurn } from './your-turn.ts';

/** It shares no rhythm with the servers' timers. */
const LOOKS_EVERY_US = 97 * US_PER_MS;

/** Presses switches as the page does, and has each answer that it sees judged by the oracle. */
class Reader {
  readonly seen = new Set<string>();
  engine: Engine;
  private trace = new Trace();
  private pictured: TraceRecord[] = [];
  private readonly run: ScenarioDoc;

  constructor(private readonly turn: YourTurn) {
    this.run = must(scenarioOfLesson(turn), 'a step');
    this.engine = this.start(this.run);
  }

  isOn(each: ExerciseButton) {
    return isPressed(each, this.engine.doc.commands, this.engine.at);
  }

  /** False if the switch is disabled. */
  press(each: ExerciseButton): boolean {
    const { engine, run, turn } = this;
    if ('replays' in each) {
      this.engine = this.start({ ...run, commands: replayedCommands(each, run.commands, turn.at) });
      return true;
    }
    const actions = actionsOfButtonPress(each, engine.frame(), engine.doc.commands);
    if (actions.length === 0 || actions.some((action) => engine.impossible(action) !== null)) return false;
    for (const action of actions)
      expect(
        performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' }).ok,
        each.label,
      ).toBe(true);
    return true;
  }

  wait(us: number): void {
    const from = this.engine.at;
    for (let waited = 0; waited < us + LOOKS_EVERY_US; waited += LOOKS_EVERY_US) {
      this.engine.advance(from + Math.min(waited, us));
      this.look();
    }
  }

  private start(run: ScenarioDoc): Engine {
    const built = createEngine(run, { history: true, isOpenEnded: true });
    const engine = must(built.ok ? built.value : null, 'an engine');
    const kinds = new Set(traceKindsToKeep(run));
    [this.trace, this.pictured] = [new Trace(), []];
    engine.observe({
      onRecord: (record) => {
        this.trace.add(record);
        if (kinds.has(record.event.kind)) this.pictured.push(record);
      },
    });
    engine.advance(this.turn.at);
    return engine;
  }

  private look(): void {
    const { engine, trace, turn } = this;
    const { of, sentences } = must(turn.answers, 'answers');
    const answer = of(engine.frame(), commandsUpTo(engine.at, engine.doc.commands), this.pictured);
    if (answer === null) return;
    this.seen.add(answer.kind);
    trace.now = engine.at;
    const sentence = fillPlaceholders(sentences[answer.kind] ?? '', answer);
    expect(sentence).toMatch(/^[^{*]*\*\*[^{*]+\*\*[^{*]*$/);
    const claims = oracleOf(turn).claims(trace, answer.figures ?? {})[answer.kind];
    expect(must(claims, `the claims of ${answer.kind}`), `${engine.at} µs: ${sentence}`).not.toContain(false);
  }
}

function oracleOf({ name }: YourTurn) {
  return must(ORACLES[name], `an oracle for ${name}`);
}

describe.each(YOUR_TURNS)('$name', (turn) => {
  const { switches, answers } = turn;

  test('reaches every kind of answer, and each is true of the trace', () => {
    const seen = oracleOf(turn).plays.flatMap((play) => {
      const reader = new Reader(turn);
      for (const [, label = '', seconds] of play.matchAll(/(.+?) ([\d.]+)(?:, |$)/g)) {
        expect(
          reader.press(
            must(
              switches.find((each) => buttonLabelsOf(each).includes(label)),
              label,
            ),
          ),
          label,
        ).toBe(true);
        reader.wait(Number(seconds) * US_PER_S);
      }
      return [...reader.seen];
    });
    expect(new Set(seen)).toEqual(new Set(Object.keys(must(answers, 'answers').sentences)));
  });

  test('takes presses in any order, and every answer is true of the trace', async () => {
    expect(switches.length).toBeLessThanOrEqual(5);
    // A replay forgets the presses before it.
    const length = switches.every((each) => 'replays' in each) ? 3 : 24;
    const press = fc.tuple(fc.constantFrom(...switches), fc.constantFrom(0, 1, 150, 700, 2_000, 4_000));
    const holds = fc.property(fc.array(press, { minLength: length, maxLength: length }), (plan) => {
      const reader = new Reader(turn);
      for (const [each, ms] of plan) {
        const before = reader.isOn(each);
        const isTaken = reader.press(each);
        if ('on' in each)
          expect([each.label, isTaken, reader.isOn(each)]).toEqual([each.label, true, !before]);
        reader.wait(ms * US_PER_MS);
      }
      expect(reader.engine.frame().run).not.toBe('violated');
      expect(reader.engine.refusals).toEqual([]);
    });
    await fc.assert(holds, { numRuns: drawsOf(3), endOnFailure: true, plugins: [fc.unbiased()] });
  });
});
