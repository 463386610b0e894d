// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { isFlowWorthDrawing } from '../../src/ui/messages/flow/action.ts';
import { flowToMermaid } from '../../src/ui/messages/flow/mermaid.ts';
import { partOf } from '../matrix.ts';
import { acted, clickButton, flowAt, unaskedIn } from './acted.ts';

const [MS, S] = [1_000, 1_000_000];

test.each([8.5, ...partOf([1.2, 2.3, 3.1], 3)])(
  'every vote for PD’s new leader was asked for, at %d s',
  (atS) => {
    const story = storyOf('a-store-dies');
    const engine = acted(story, atS * S, () => [{ do: 'kill', process: 'pd-1' }], 5 * S);
    const { flow, diagram } = must(flowAt(engine, story), 'a flow');
    expect(flowToMermaid(diagram)).toMatch(/pre-vote\?[^]*: yes[^]*: vote\?[^]*: yes/);
    expect(unaskedIn(flow)).toEqual([]);
  },
);

test.each([
  ['transfer', /TsoRequest[^]*PessimisticLockRequest[^]*PrewriteRequest[^]*append: transaction[^]*committed/],
  ['hold-row', /TsoRequest[^]*PessimisticLockRequest[^]*: locked/],
  ['large-txn', /PrewriteRequest[^]*CommitRequest[^]*committed/],
])('%s draws the messages of its own transaction alone', (button, needs) => {
  const story = storyOf('txn-bank');
  const engine = acted(story, 1.5 * S, () => [], 0);
  clickButton(engine, button, (button === 'large-txn' ? 2_000 : 300) * MS);
  const { flow, diagram, action } = must(flowAt(engine, story), 'a flow');
  expect(isFlowWorthDrawing(action, flow)).toBe(true);
  expect(flowToMermaid(diagram)).toMatch(needs);
  expect(unaskedIn(flow)).toEqual([]);
  const requests = flow.arrows.filter(({ content }) =>
    /^(PessimisticLock|Prewrite)Request$/.test(content.name),
  );
  const startTs = requests.map(({ content }) => content.facts.find(([name]) => name === 'ts')?.[1]);
  expect(new Set(startTs).size).toBe(1);
});
