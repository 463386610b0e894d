// @module-tag long

import { env } from 'node:process';
import { expect, test } from 'vitest';
import { storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../../src/scenario/library/designs.ts';
import { TEST_ALL } from '../matrix.ts';
import { wrongLabels } from './labels.ts';
import { drawMoment, engineOf } from './moment.ts';

/** `LABELS=200 LABELS_FROM=5000 npx vitest run tests/figures/labels.test.ts` draws more, and others. */
const FIRST = Number(env['LABELS_FROM'] ?? 1);
const DRAWN = Array.from({ length: Number(env['LABELS'] ?? 2) }, (_, i) => FIRST + i);
/**
 * Ordinary work (1012, 2195), a failure during the start (1013, 1144), under another one (1015, 2002, 2060) or within the teeth of
 * what is at risk (1154), and a view that was slowed early (1158).
 */
const ONCE_FAILED = [1012, 1013, 1015, 1144, 1154, 1158, 2002, 2060, 2195];
const STORIES = TEST_ALL
  ? PUBLISHED_DESIGN_IDS.flatMap((id) => PUBLISHED_DESIGNS[id].stories)
  : ['dr-undo', 'ckpt-global-vs-partial'];
const SHOWN_US = 10 * US_PER_S;

test.each([...new Set([...DRAWN, ...ONCE_FAILED])])(
  'the labels at random moment %i fit their plots',
  async (seed) => {
    const { engine, story } = await drawMoment(seed, false);
    const wrong = wrongLabels(engine, Math.max(0, engine.at - SHOWN_US));
    expect(wrong, `${story.id} at ${engine.at} µs`).toEqual([]);
  },
);

test.each(STORIES)('the labels of %s fit their plots in every second', (id) => {
  const engine = engineOf(storyOf(id));
  const others = new Map();
  const wrong = new Set<string>();
  for (let at = US_PER_S; at <= engine.doc.untilUs && !engine.ended; at += US_PER_S) {
    engine.advance(at, Infinity, true);
    for (const each of wrongLabels(engine, 0, others)) wrong.add(each);
  }
  expect([...wrong]).toEqual([]);
});
