import { expect, test } from 'vitest';
import { engineOf, storyOf } from './engine/testing.ts';
import { tellOutcome } from './model/tell-outcome.ts';
import { english } from './model/words/index.ts';
import { put } from './model/words/statement.ts';
import { CATALOGUE, rowOf } from './scenario/library/catalogue.ts';

test.each(CATALOGUE.map(({ id }) => id))('%s ends ok, unless its row says why not', (id) => {
  const engine = engineOf(storyOf(id), false);
  engine.advance(engine.doc.untilUs);
  const { outcome } = engine.report();
  const told = tellOutcome(outcome).map((sentence) => put(sentence, english));
  expect(outcome.result, told.join(' ')).toBe(rowOf(id)?.degradedBy === undefined ? 'ok' : 'degraded');
  expect(engine.frame().outcome).toEqual(outcome);
});
