import process from 'node:process';
import { openDemo } from '../../src/playwright/index.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { freshTest as test } from '../helpers.ts';
import { playStory } from './play-story.ts';

test.use({ hasPixels: true });

/** Which stories, and how: set by `npm run demos`. */
const only = process.env['DEMO_STORY'] ?? '';
const film = process.env['DEMO_VIDEO'] !== undefined;
const screens = process.env['DEMO_SCREENS'] !== undefined;
const pictures = process.env['DEMO_PICTURES'] ?? 'test-results/demos/pictures';

for (const { id } of libraryList()) {
  const scenario = libraryDoc(id);
  if (scenario === null || (only !== '' && !only.split(',').includes(id))) continue;
  test(id, async ({ page }) => {
    const look = screens ? 'story' : 'instruments';
    const demo = await openDemo(id, { page, url: './', look, pace: film ? 1 : 0 });
    if (film) await demo.record(`test-results/demos/films/${id}.webm`);
    await playStory(demo, scenario, { pictures, screens });
    await demo.close();
  });
}
