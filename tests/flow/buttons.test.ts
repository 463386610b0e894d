// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { MessageFlow } from '../../src/model/flow.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { isFlowWorthDrawing } from '../../src/ui/messages/flow/action.ts';
import type { FlowDiagram } from '../../src/ui/messages/flow/columns.ts';
import { flowToMermaid } from '../../src/ui/messages/flow/mermaid.ts';
import { acted, buttonsOf, clickButton, flowAt, unaskedIn } from './acted.ts';
import { partOf } from '../matrix.ts';

const [MS, S] = [1_000, 1_000_000];

/** How long a button's flow takes, and what it has in this order; null if it gives way to all messages. */
type Expected = readonly [forUs: number, needs: readonly string[] | null];

const SPLIT: Expected = [200 * MS, ['append: split', 'MsgRequestVote', 'TsoResponse']];
const MOVE: Expected = [200 * MS, [': MsgTimeoutNow\\n', 'it becomes leader', 'TsoRequest', 'TsoResponse']];
const TAKE_OVER = ['capture . left', 'subscribe', 'scanned', 'spans? resumes?'];
/** The arrows that show a changed replication route: the next log entry and its ack. */
const NEW_ROUTE = ['store_1->>store_5: append', 'store_5->>store_1: ack'];
const NONE: Expected = [200 * MS, null];

/** A story of each design, a moment in it, and its buttons in order. */
const DESIGNS: readonly (readonly [story: string, at: number, Readonly<Record<string, Expected>>])[] = [
  [
    'ycsb-a',
    S,
    { split: SPLIT, merge: [200 * MS, ['prepare merge', 'commit merge']], move: MOVE, kill: NONE },
  ],
  [
    'capture-joins',
    4.3 * S,
    {
      'add-capture': [50 * MS, ['LeaseGrantRequest', 'TxnResponse']],
      'move-span': [
        1.2 * S,
        ['prepare span', 'subscribe', 'scanned', '(stop span|unsubscribe)', 'run span', 'span replicating'],
      ],
      kill: [5 * S, TAKE_OVER],
      'kill-owner': [5 * S, TAKE_OVER],
    },
  ],
  [
    'dr-undo',
    3.7 * S,
    {
      disaster: NONE,
      'roll-back': [
        500 * MS,
        ['GetRequest', 'read changes', 'subscribe', ': row', 'write back', 'prewrite', 'committed'],
      ],
      'roll-forward': NONE,
      flashback: [200 * MS, ['PrepareFlashbackToVersionResponse', 'rewrite', 'done']],
    },
  ],
  [
    'ckpt-global-vs-partial',
    2.2 * S,
    { 'slow-view': NONE, 'fail-view': NONE, 'kill-node': NONE, query: NONE },
  ],
  [
    'fr-vs-leader',
    0.6 * S,
    {
      // Stores 4 to 6 have the learners.
      move: [200 * MS, ['MsgTimeoutNow', 'append: new term', 'store_[13]->>store_2: ack']],
      'kill-agent': [400 * MS, NEW_ROUTE],
      'cut-agent': [400 * MS, NEW_ROUTE],
      split: [
        100 * MS,
        [
          'relay: split \\(MsgBroadcast\\)',
          'store_[23]->>store_[56]: append: split',
          'append: new term',
          'store_[23]->>store_1: ack',
        ],
      ],
    },
  ],
];

/** The flow that Messages draws after a click; null if the button is disabled, or all messages are shown instead. */
function flowAfter(engine: EngineCore, story: ScenarioDoc, id: string, forUs: number) {
  const found = clickButton(engine, id, forUs) ? flowAt(engine, story) : null;
  return found !== null && isFlowWorthDrawing(found.action, found.flow) ? found : null;
}

function lanesEndingOnErrors({ lanes, arrows }: MessageFlow): string[] {
  return lanes
    .filter(({ processes }) => arrows.findLast(({ to }) => processes.includes(to))?.content.what === 'error')
    .map(({ id }) => id);
}

/** The words of the bar on a step's lane, where the next step begins. */
function barAfter({ columns }: FlowDiagram, words: string): string | undefined {
  const i = columns.findIndex((column) => column.is === 'step' && column.words.startsWith(words));
  const end = columns.findIndex((column, j) => j > i && column.is === 'step');
  const step = must(columns[i], words);
  return columns
    .slice(0, end)
    .filter((column) => column.is === 'role')
    .findLast(({ lane }) => step.is === 'step' && lane === step.lane)?.words;
}

describe.each(partOf(DESIGNS, 2))('in %s', (id, at, buttons) => {
  const story = storyOf(id);
  test.each(Object.entries(buttons))(
    '%s shows its exchange without the workload, or gives way',
    (button, [forUs, needs]) => {
      const engine = acted(story, at, () => [], 0);
      expect(
        buttonsOf(engine)
          .slice(0, 4)
          .map((verb) => verb.id),
      ).toEqual(Object.keys(buttons));
      if (/^(roll|flash)/.test(button)) clickButton(engine, 'disaster', 10 * MS);
      const found = flowAfter(engine, story, button, forUs);
      expect(found === null).toBe(needs === null);
      if (found === null) return;
      const text = flowToMermaid(found.diagram);
      expect(text).toMatch(new RegExp((needs ?? []).join('[^]*')));
      if (needs !== NEW_ROUTE)
        expect(text).not.toMatch(/client|append: (write|transaction)|store_\d->>capture_.: row/);
      expect(lanesEndingOnErrors(found.flow)).toEqual([]);
      expect(unaskedIn(found.flow)).toEqual([]);
    },
  );
});

test('the flow of a moved span leaves out the three spans that the balancer is moving', () => {
  const story = storyOf('capture-joins');
  const engine = acted(story, 4.3 * S, () => [], 0);
  expect(engine.frame().captures.map(({ spans }) => spans.length)).toEqual([6, 3]);
  const text = flowToMermaid(must(flowAfter(engine, story, 'move-span', 1.2 * S), 'a flow').diagram);
  expect(text).toMatch(/prepare span[^]*span prepared[^]*unsubscribe[^]*run span/);
  expect(text).not.toMatch(/×|unsubscribe[^]*scanned/);
});

describe.each(['tso', 'hlc'])('on the first screen, with %s', (generation) => {
  const plain = storyOf('a-store-dies');
  const story = generation === 'hlc' ? changedScenario(plain, [], ['config.causalTs.generation=hlc']) : plain;
  test.each(['split', 'merge', 'move'])('%s draws each attempt of its test write', (button) => {
    const engine = acted(story, 1.5 * S, () => [], 0);
    const { flow, diagram, action } = must(flowAfter(engine, story, button, 400 * MS), 'a flow');
    const sent = engine
      .spaceTime(1.5 * S, engine.at, 0, ({ message }) => ({
        what: JSON.stringify(message),
        of: [],
        name: '',
        facts: [],
      }))
      .items.flatMap(({ message }) => message ?? [])
      .filter(({ from, content }) => from === 'client-1' && content?.what.includes('test-of-') === true);
    const ofClient = flow.arrows.filter(({ family }) => family === 'client');
    expect(action.spec.testWrite).toBeDefined();
    expect(ofClient.filter(({ from }) => from === 'client-1').map(({ seq }) => seq)).toEqual(
      sent.map(({ seq }) => seq),
    );
    expect(ofClient).toHaveLength(2 * sent.length);
    expect(ofClient.at(-1)?.content).toMatchObject({ what: 'raw.write-response', name: 'RawPutResponse' });
    expect(lanesEndingOnErrors(flow)).toEqual([]);
    if (button === 'move') expect(barAfter(diagram, 'it becomes leader')).toMatch(/^leader of Region \d$/);
  });
});
