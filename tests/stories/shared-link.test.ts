// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import {
  addedCommandIndexes,
  sortCommands,
  userAddedPredicate,
} from '../../src/scenario/document/commands.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { originalScenarioOf } from '../../src/scenario/library/original.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { groupCommandsIntoEpisodes } from '../../src/ui/narration/episode.ts';
import { traceNarrationStart } from '../../src/ui/narration/caption-validity.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';

const SCRIPTED = libraryList()
  .map(({ id }) => must(libraryDoc(id), id))
  .filter(({ commands }) => commands.length > 0);

function clicked(story: ScenarioDoc): ScenarioDoc {
  const at = Math.min(story.untilUs, (story.commands.at(-1)?.at ?? 0) + 1_000);
  return { ...story, commands: sortCommands([...story.commands, { at, do: 'pause', process: 'client-1' }]) };
}

/** What the page of the sender has, and what the page of the reader makes of the link. */
async function bothSides(opened: ScenarioDoc, sent: ScenarioDoc) {
  const sender = { scenario: sent, original: originalScenarioOf(opened) };
  const clicks = addedCommandIndexes(sent.commands, sender.original);
  const link = await encodeLink(sent, { at: null, selection: null, clicks }, null, { release: true });
  const read = link.ok ? await decodeLink(link.value) : link;
  if (!read.ok) throw new Error(`${sent.id}: ${read.error}`);
  const { doc: scenario, view } = read.value;
  return { sender, reader: { scenario, original: originalScenarioOf(scenario, view.clicks) } };
}

/** With the run itself, this is all that a sentence is made from. */
function textsOf({ original, scenario }: { original: ScenarioDoc; scenario: ScenarioDoc }) {
  const { commands } = scenario;
  return {
    from: traceNarrationStart(original, scenario, commands),
    episodes: groupCommandsIntoEpisodes(original, scenario, commands),
  };
}

const clicksIn = (side: Parameters<typeof textsOf>[0]) =>
  textsOf(side).episodes.flatMap(({ isMine, commands }) => (isMine ? commands : []));

test('in every story with a script, the reader of a link made after a click is told what its sender was', async () => {
  expect(SCRIPTED.length).toBeGreaterThan(100);
  for (const story of SCRIPTED) {
    const { sender, reader } = await bothSides(story, clicked(story));
    expect(textsOf(reader), story.id).toEqual(textsOf(sender));
    expect(clicksIn(reader), story.id).toMatchObject([{ do: 'pause', process: 'client-1' }]);
  }
});

test('on production timers the captions give way, and the script is still not the reader', async () => {
  for (const story of SCRIPTED) {
    const slow = withTimers(story, 'real');
    if (slow === story) continue;
    const { reader } = await bothSides(slow, slow);
    expect([textsOf(reader).from, clicksIn(reader)], story.id).toEqual([-1, []]);
  }
});

test('a link of somebody’s own scenario says which commands were clicks', async () => {
  const own = { ...storyOf('first-light'), id: 'my-own' };
  const { sender, reader } = await bothSides(own, clicked(own));
  expect(textsOf(reader)).toEqual(textsOf(sender));
  expect(clicksIn(reader)).toHaveLength(1);
});

test('a link says itself which commands were clicks, whatever the script is today', async () => {
  const sent = clicked({ ...storyOf('txn-bank'), commands: [{ at: 1_234, do: 'kill', process: 'store-1' }] });
  for (const clicks of [[], [1]]) {
    const link = orThrow(
      await encodeLink(sent, { at: null, selection: null, clicks }, null, { release: true }),
    );
    const { doc, view } = orThrow(await decodeLink(link));
    const reader = { scenario: doc, original: originalScenarioOf(doc, view.clicks) };
    expect(clicksIn(reader)).toEqual(clicks.map((index) => sent.commands[index]));
    // Today's captions end where the former script begins.
    expect(textsOf(reader).from).toBe(1_234);
  }
});

/** Made with 27575bd, each with the actions that its sender clicked. */
const OLD_LINKS: readonly { name: string; clicked: readonly string[]; link: string }[] = JSON.parse(
  readFileSync(new URL('../../src/scenario/testdata/links-without-release.json', import.meta.url), 'utf8'),
);

test.each(OLD_LINKS)('the old link $name opens whole, and only its clicks are the sender’s', async (old) => {
  const { doc, view, ignored } = orThrow(await decodeLink(old.link));
  expect(ignored).toEqual([]);
  for (const scenario of [doc, withTimers(doc, 'real')]) {
    const added = scenario.commands.filter(userAddedPredicate(originalScenarioOf(scenario, view.clicks)));
    expect(added.map((command) => command.do)).toEqual(old.clicked);
  }
});

test.each([4_600_000, 8_500_000])('a later click does not change the sentence at %i µs', async (at) => {
  const story = storyOf('a-store-dies');
  const sent = {
    ...story,
    commands: sortCommands([...story.commands, { at: 9_000_000, do: 'splitRegion', region: 4 }]),
  };
  const { reader } = await bothSides(story, sent);
  const [untouched, read] = [story, reader.scenario].map((scenario) => {
    const engine = engineOf(scenario);
    engine.seek(at);
    return narrateRun(engine, reader.original).plain;
  });
  expect(read).toBe(untouched);
  expect(read).not.toMatch(/^You/);
});
