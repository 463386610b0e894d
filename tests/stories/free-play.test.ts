import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { click } from '../../src/engine/free-play.ts';
import { createEngine } from '../../src/engine/index.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { CATALOGUE } from '../../src/scenario/library/catalogue.ts';
import { wayBackOf } from '../../src/ui/base/playable.ts';
import { toldOf } from '../../src/ui/narration/testing.ts';
import { chosenRegion, verbsOf } from '../../src/ui/narration/verbs.ts';
import { partOf } from '../matrix.ts';

/** Their upstream cluster is lost for good, so the verb goes back to before the disaster. */
const CANNOT_GO_ON = [
  'ddl-no-way-back',
  'dr-nothing',
  'dr-syncpoint',
  'dr-undo',
  'dr-redo',
  'dr-flashback',
  'dr-gc-too-short',
];

/** At their end PD cannot give an order: it is cut off from a leader, or has just restarted. The page offers the way out. */
const NEED_A_WAY_OUT = ['hlc-transfer', 'hlc-unapplied', 'write-without-pd'];

const MODE = { keeps: 'repairs', continues: 'always' } as const;

test.each(
  partOf(
    CATALOGUE.map(({ id }, nth) => [id, nth] as const),
    48,
  ),
)(
  '%s takes a verb at its end, and measures it under load',
  (id, nth) => {
    const story = storyOf(id);
    const built = createEngine(story, { history: true, isOpenEnded: true });
    const engine = must(built.ok ? built.value : null, 'an engine');
    engine.advance(story.untilUs);
    const wayBack = wayBackOf(engine.frame());
    expect(wayBack?.why).toBe(CANNOT_GO_ON.includes(id) ? 'disaster' : undefined);
    if (wayBack !== null) engine.seek(wayBack.to);
    if (NEED_A_WAY_OUT.includes(id)) {
      engine.act({ do: 'continueRun' });
      for (const fault of engine.frame().faults) engine.act({ do: 'heal', id: fault.id });
      engine.advance(engine.at + story.config.store.regionHeartbeatUs);
    }

    const frame = engine.frame();
    const past = engine.print(frame.at - 1);
    const actions = verbsOf(frame, chosenRegion(frame, null, null), null, undefined).flatMap(
      ({ action }) => action ?? [],
    );
    const action = must(actions[nth % actions.length], 'a verb that is possible');
    expect(click(engine, action, MODE)).toEqual({ ok: true, value: null });
    engine.advance(must(toldOf(engine, story, Infinity).experiment?.closedAt, 'a close'));

    const { plain, opening, experiment } = toldOf(engine, story);
    expect(opening).toMatch(/^You (split|merged|moved|killed|cut off|reconnected) /);
    expect(plain).not.toMatch(/too soon|did not settle|no write was there|keep the run/i);
    expect(experiment?.pair.without.writes).toBeGreaterThan(0);
    expect([engine.state, engine.violations]).toEqual(['running', []]);
    expect(engine.print(frame.at - 1)).toEqual(past);
    // A replay throws where it differs from the first pass.
    const { at, fingerprint } = engine;
    engine.seek(frame.at - 1);
    engine.advance(at);
    expect(engine.fingerprint).toBe(fingerprint);
  },
  300_000,
);
