import { expect, test } from 'vitest';
import { changed } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { toldOf } from '../../src/ui/narration/testing.ts';

const STORY = storyOf('first-light');

test.each([
  ['a[b[0]]c', ['2s splitRegion region=1 key="a[b[0]]c"']],
  ['**secret**', ['2s put key=a value="**secret**"']],
  ['[[x|y]]', ['1s put key=a value="[[x|y]]"', '2s get key=a']],
])('the sentence quotes %s as it was typed', (text, script) => {
  const engine = engineAt(changed(STORY, script), 2.5 * US_PER_S);
  expect(toldOf(engine, STORY).plain).toContain(text);
});
