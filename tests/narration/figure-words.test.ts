import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { figuresOf } from '../../src/model/figures.ts';
import { figureWords } from '../../src/ui/compare/figure-words.ts';

test.each([
  ['fr-2-2-1', 2, 'replication'],
  ['txn-deadlock', 2, 'transactions'],
  ['reads-zone-cut', 5, 'reads'],
  ['ckpt-slow-view', 3, 'streaming'],
  ['dr-nothing', 12, 'recovery'],
])('no figure of %s is shown by its name in the code', (id, seconds, part) => {
  const engine = engineOf(storyOf(id), false);
  engine.advance(seconds * 1_000_000);
  const report = engine.report();
  // The table leaves out `outcome.atMs`, which repeats `simMs`.
  const names = figuresOf(report, report)
    .map(({ name }) => name)
    .filter((name) => name !== 'outcome.atMs');
  expect(names.map((name) => name.split('.')[0])).toContain(part);
  expect(names.map(figureWords).filter((words) => /[a-z\d][A-Z][a-z]/.test(words))).toEqual([]);
});
