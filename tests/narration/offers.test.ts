// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { dropTargetsFor } from '../../src/ui/offers/drop-targets.ts';
import { isOneClickAction } from '../../src/ui/offers/offer.ts';
import { allOfferedActions, offeredActionsFor } from '../../src/ui/offers/offers.ts';
import { judgedBy, quickButtons } from '../offers.ts';

const engine = engineAt(storyOf('first-light', { commands: [] }), 1_500_000);
const offersAbout = (ref: string) => judgedBy(engine, offeredActionsFor(engine.frame(), ref));

test('the inspector offers every action that a script is told of, once', () => {
  const processes = engine.frame().processes.map(({ id }) => `process:${id}`);
  for (const ref of [
    'region:2',
    'peer:2@1',
    'store:1',
    'capture:capture-a',
    'changefeed:cf-1',
    ...processes,
  ]) {
    const offers = offersAbout(ref);
    const scripted = must(engine.inspect(ref), ref).actions.map(({ action }) => action);
    expect(
      offers.map(({ action }) => action),
      ref,
    ).toEqual(expect.arrayContaining(scripted));
    expect(new Set(offers.map(({ words }) => words)).size, ref).toBe(offers.length);
  }
});

test('an offer has the words of the menus, and the refusal of the engine', () => {
  const restart = offersAbout('store:1').find(({ action }) => action.do === 'restart');
  expect(restart).toMatchObject({ words: 'Restart store 1', impossible: 'store 1 is running' });
});

test('a dead store takes no leader, and its quick button restarts it', () => {
  const run = engineAt(storyOf('first-light', { commands: [] }), 500_000);
  run.act({ do: 'kill', process: 'store-3' });
  const frame = run.frame();
  expect(
    dropTargetsFor(frame, 'peer:1@1', judgedBy(run, allOfferedActions(frame).filter(isOneClickAction))),
  ).toMatchObject([
    { store: 2, impossible: '' },
    { store: 3, impossible: 'store 3 is down', offers: [] },
  ]);
  expect(quickButtons(run, 'store:3').map(({ action }) => action.do)).toEqual(['restart']);
});

test.each(['first-light', 'fr-vs-leader', 'ddl-by-name'])(
  'what asks for a value in %s is open until the processes are down',
  (id) => {
    const run = engineAt(storyOf(id, { commands: [] }), 500_000);
    // A fault can also begin while its process is down.
    const reasons = () =>
      judgedBy(run, allOfferedActions(run.frame())).flatMap((each) =>
        isOneClickAction(each) || each.group === 'faults' ? [] : each.impossible,
      );
    expect([...new Set(reasons())]).toEqual(['']);
    for (const { id: process } of run.frame().processes) run.act({ do: 'kill', process });
    expect(reasons()).not.toContain('');
  },
);

test('a run that has ended for good refuses everything', () => {
  const frame = { ...engine.frame(), run: 'violated' } as const;
  for (const { impossible } of judgedBy(engine, allOfferedActions(frame), frame))
    expect(impossible).toMatch(/^the run has ended/);
});
