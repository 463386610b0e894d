// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/index.ts';
import type { Action } from '../../src/model/command.ts';
import { topicOfStory, STORY_TOPICS } from '../../src/scenario/library/catalogue.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { refTo } from '../../src/ui/base/refs.ts';
import { isOneClickAction } from '../../src/ui/offers/offer.ts';
import { allOfferedActions, offeredActionsFor } from '../../src/ui/offers/offers.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { withLightLoad } from '../light.ts';
import { judgedBy } from '../offers.ts';
import { partOf, TEST_ALL } from '../matrix.ts';

const CLICK_US = 1_300_000;
/** A hundred Regions offer 2,600 actions that differ only in their target: of such a story, a few of each kind are taken. */
const OFFERS_MAX = 150;
const OF_A_KIND = TEST_ALL ? 2 : 1;
/** Each kind of action and of fault is also followed for two seconds, in the first story that offers it. */
const followed = new Set<string>();
const kindOf = (action: Action): string => (action.do === 'fault' ? action.fault : action.do);

/** The story of each group that has the fewest Regions and still something to do. */
const STORIES = STORY_TOPICS.map((group) => {
  const scenarios = libraryList().flatMap((entry) =>
    topicOfStory(entry.id) === group ? [must(libraryDoc(entry.id), entry.id)] : [],
  );
  const lasting = scenarios.filter(
    ({ untilUs, stopWhenDrained }) => untilUs > 4 * CLICK_US && !stopWhenDrained,
  );
  const size = ({ cluster }: (typeof scenarios)[number]) =>
    (cluster.splitKeys.length + 1) * cluster.stores.length;
  return [
    group,
    must((lasting.length > 0 ? lasting : scenarios).toSorted((a, b) => size(a) - size(b))[0], group),
  ] as const;
});

/** What the sentence must contain to name the action: each Region, store, process, zone or changefeed that it is about. */
function namesOf(action: Action): readonly RegExp[] {
  const given: Record<string, unknown> = action.do === 'fault' ? action.with : action;
  return Object.entries(given).flatMap(([name, value]) => {
    // The sentence names the table or span that moves.
    if (action.do === 'moveSpan' && name === 'changefeed') return [];
    // The downstream cluster's only store is drawn nowhere, so its number would name nothing.
    if (value === 'r-store-101' || (name === 'store' && value === 101))
      return [/downstream store|store[- ]101/];
    if (['region', 'store', 'target', 'changefeed', 'view'].includes(name))
      return [new RegExp(`\\b${String(value)}\\b`)];
    if (!['process', 'az', 'from', 'to'].includes(name)) return [];
    return [
      new RegExp(
        String(value)
          .replace(/^az:/, '')
          .replace(/^az-(\d)/, '(az-|zone )$1')
          .replace(/^(.+)-compute-(\d+)$/, '$&|node $2 of “$1”')
          .replace(/^(?:r-)?(store|capture)-/, '$1[- ]'),
        'i',
      ),
    ];
  });
}

test.each(partOf(STORIES, 5))(
  'every action that is offered in a story of “%s” gets a sentence that names it',
  (_, original) => {
    const story = withLightLoad(original, 10);
    const built = createEngine({ ...story, stopOnViolation: false }, { history: true });
    if (!built.ok) throw new Error(built.error);
    const engine = built.value;
    // Each action costs a replay up to the click, so a busy story gets it sooner.
    engine.advance(CLICK_US, 2_000);
    while (engine.frame().flights.length === 0) engine.step('event');
    engine.advance(engine.at);
    const { at } = engine;
    const script = story.commands.filter((command) => command.at <= at);
    const frame = engine.frame();
    const before = narrateRun(engine, story, 0).plain;
    const message = offeredActionsFor(frame, refTo.message(frame.flights[0]?.id ?? 0));
    const offers = judgedBy(engine, [...allOfferedActions(frame), ...message])
      .filter(isOneClickAction)
      .filter(({ impossible }) => impossible === '');
    expect(offers.length).toBeGreaterThan(10);
    const isSampled = !TEST_ALL || offers.length > OFFERS_MAX;
    const taken: string[] = [];
    for (const { action, words } of offers) {
      if (isSampled && taken.filter((kind) => kind === kindOf(action)).length >= OF_A_KIND) continue;
      engine.rewrite(script);
      engine.seek(at);
      expect(engine.act(action), words).toEqual({ ok: true, value: null });
      engine.advance(at + 10_000);
      const sentences = [narrateRun(engine, story, 0).plain];
      taken.push(kindOf(action));
      if (!followed.has(kindOf(action))) {
        followed.add(kindOf(action));
        engine.advance(at + 2_000_000);
        sentences.push(narrateRun(engine, story, 0).plain);
      }
      for (const sentence of sentences) {
        expect(sentence, words).not.toBe(before);
        expect(sentence, words).not.toMatch(
          /undefined|NaN|null|\[\[|\b(do|fault|no|cancel)\.[a-z]|\s\s|\.\./,
        );
        expect(sentence, words).not.toMatch(/(?<![\w-])(capture-[a-z]|store-\d+)(?![\w#-])/);
        expect(sentence, words).toMatch(
          action.do === 'disaster' || action.do === 'switchover' ? /upstream cluster|Switch/ : /^You /,
        );
        const zones = frame.azs.filter(
          ({ id, name }) =>
            sentence.includes(name) && new RegExp(`"(az:)?${id}"`).test(JSON.stringify(action)),
        );
        for (const name of namesOf(action))
          expect(`${sentence} ${zones.map(({ id }) => id).join(' ')}`, words).toMatch(name);
      }
    }
    expect(taken.length).toBeGreaterThan(TEST_ALL ? Math.min(offers.length, OFFERS_MAX) / 5 : 10);
  },
  300_000,
);
