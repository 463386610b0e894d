// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { PublishedDesignId } from '../../src/scenario/library/designs.ts';
import { actionsOfButtonPress } from '../../src/scenario/library/lessons/switches.ts';
import { LEARNING_PATHS, scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { spansPictureAt } from '../../src/ui/subjects/spans.ts';
import { engineOf } from '../figures/moment.ts';

function stopOf(design: PublishedDesignId, id: string) {
  const { on, switches = [] } = must(
    LEARNING_PATHS[design].flatMap(({ stops }) => stops).find((stop) => stop.id === id),
    id,
  );
  return { at: must('at' in on ? on.at : null, 'a fixed moment'), switches };
}

function engineAtStop(design: PublishedDesignId, id: string): EngineCore {
  const step = 1 + LEARNING_PATHS[design].findIndex(({ stops }) => stops.some((stop) => stop.id === id));
  const run = must(scenarioOfLesson({ design, step }), 'a step');
  const engine = engineOf({ ...run, stopWhenDrained: false, untilUs: 60 * US_PER_S });
  engine.advance(stopOf(design, id).at);
  return engine;
}

/** Presses a switch for the first time, and plays four seconds. */
function press(engine: EngineCore, design: PublishedDesignId, label: string): void {
  const pressed = stopOf(design, 'your-turn').switches.find((each) => each.label === label);
  if (pressed === undefined || 'replays' in pressed) throw new Error(`no switch ${label}`);
  for (const action of actionsOfButtonPress(pressed, engine.frame(), engine.doc.commands))
    expect(engine.act(action).ok).toBe(true);
  engine.advance(engine.at + 4 * US_PER_S);
}

describe('the TiCDC path', () => {
  test('follows one transfer, which leaves in mid-motion and is the SQL of the next stop', () => {
    const engine = engineAtStop('ticdc', 'sorter');
    const sorter = () => engine.sorter('cf-1', '');
    const followed = must(sorter().lines.at(-1), 'a transfer');
    const { at } = stopOf('ticdc', 'watermark');
    engine.advance(engine.at + (at - engine.at) / 4);
    expect(sorter().lines).toContainEqual(followed);
    engine.advance(at);
    expect(sorter().sent[0]?.ts).toBe(followed.ts);
    expect(sorter().depth).toBeGreaterThan(0);
  });

  test('shows a move, a reassignment and an election, and a target that catches up after all captures were down', () => {
    const engine = engineAtStop('ticdc', 'owner');
    // A lane for each capture: it writes, prepares or has orphaned a table. The owner has a star.
    const lanesAt = (id: string) => {
      engine.advance(stopOf('ticdc', id).at);
      const { captures, columns } = spansPictureAt(engine.frame());
      return captures.map(
        ({ isOwner }, row) =>
          (isOwner ? '*' : '') + columns.map(({ holdings }) => holdings[row]?.[0] ?? '.').join(''),
      );
    };
    expect(lanesAt('move')).toEqual(['*wwwwww', '...ppp']);
    expect(lanesAt('orphans')).toEqual(['*ww....', '...oo.', '..w..w']);
    expect(lanesAt('reassigned')).toEqual(['*ww.w..', '......', '..w.ww']);
    expect(lanesAt('elected')).toEqual(['......', '......', '*wwwwww']);

    const lateTables = () => spansPictureAt(engine.frame()).columns.filter(({ isLate }) => isLate).length;
    press(engine, 'ticdc', 'Kill capture C');
    expect(lateTables()).toBe(6);
    press(engine, 'ticdc', 'Kill capture A');
    expect(lateTables()).toBe(0);
  });
});

describe('the path of partial checkpoints', () => {
  const design = 'partial-checkpoints';
  const freshViews = (engine: EngineCore) =>
    engine
      .frame()
      .streams.map(({ views }) =>
        views.filter(({ ageUs }) => ageUs !== null && ageUs < 2 * US_PER_S).map(({ name }) => name),
      );

  test('has clusters that agree until the node dies', () => {
    const engine = engineAtStop(design, 'both');
    const ages = engine.frame().streams.flatMap(({ views }) => views.map(({ ageUs }) => ageUs));
    expect(new Set(ages).size).toBe(1);
    engine.advance(stopOf(design, 'contained').at);
    expect(freshViews(engine)).toEqual([[], ['accounts', 'rich']]);
  });

  test.each([
    ['accounts', []],
    ['levels', ['accounts', 'rich']],
  ])('spares the views that do not read a slow “%s”', (view, spared) => {
    const engine = engineAtStop(design, 'your-turn');
    press(engine, design, `Slow “${view}”`);
    expect(freshViews(engine)).toEqual([[], spared]);
  });
});
