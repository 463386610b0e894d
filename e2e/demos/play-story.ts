import path from 'node:path';
import type { Demo } from '../../src/playwright/index.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { expect } from '../helpers.ts';
import { onAllScreens } from './screens.ts';

/** A caption as it stood on the page. */
interface Narration {
  readonly at: number;
  readonly words: string;
}

export interface StoryOptions {
  /** Folder for a picture per beat; null: none are taken. */
  readonly pictures: string | null;
  /** Takes them with the dock closed, on every screen and in both themes. */
  readonly screens?: boolean;
}

/** Captions a demo waits for at most: a story has a dozen. */
const CAPTIONS_MAX = 60;

/**
 * Plays a story as a viewer would follow it: from caption to caption, each of them on the page when its event happens,
 * to the end; then asks whether what was promised came out.
 */
export async function playStory(demo: Demo, scenario: ScenarioDoc, options: StoryOptions): Promise<void> {
  await expect(demo.page.getByRole('heading', { name: scenario.title })).toBeVisible();

  const reported: Narration[] = [];
  const note = async (words: string) => {
    // The first story is told from its trace, in other words.
    if (scenario.id !== 'a-store-dies') await expect.poll(() => demo.sentence()).toContain(words);
    reported.push({ at: (await demo.raftide.moment()).at, words });
    if (options.pictures !== null) {
      const name = path.join(options.pictures, `${scenario.id}-${String(reported.length).padStart(2, '0')}`);
      if (options.screens === true) await onAllScreens(demo, name);
      else await demo.picture(`${name}.png`);
    }
    await demo.hold('3.5s');
  };

  const first = scenario.beats.find(({ on }) => 'at' in on && on.at === 0);
  if (first !== undefined) await note(first.caption);
  for (let i = 0; i < CAPTIONS_MAX; i++) {
    const next = await demo.raftide.runUntil('caption');
    if (!next.ok) break;
    await note(next.value.met);
  }

  expect(
    reported.map(({ words }) => words),
    'captions in the order of the story',
  ).toEqual(scenario.beats.map(({ caption }) => caption));
  expect(reported.map(({ at }) => at)).toEqual(reported.map(({ at }) => at).toSorted((a, b) => a - b));
  await expectVerdict(demo, scenario);
}

/**
 * The checks hold at the end, unless the story is told with a rule switched off or is one of a bug: then the violation is
 * what it shows, and one of its captions must be bound to it.
 */
async function expectVerdict({ raftide }: Demo, scenario: ScenarioDoc): Promise<void> {
  const { checks } = await raftide.report();
  const run = (await raftide.frame())?.run ?? 'running';
  const broken = checks.filter((check) => check.violations > 0).map((check) => check.id);
  const shown = scenario.beats.some(({ on }) => 'kind' in on && on.kind === 'check.violated');
  if (shown) expect(broken, 'the violation that is the point of the story').not.toEqual([]);
  else expect(broken, 'checks hold').toEqual([]);
  expect(run).not.toBe('running');
}
