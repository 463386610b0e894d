// @module-tag long

import { env } from 'node:process';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { Action } from '../../src/model/command.ts';
import type { MessageFlow } from '../../src/model/flow.ts';
import type { Frame } from '../../src/model/frame.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { overlaps } from '../../src/ui/base/geometry.ts';
import { upstreamRegions } from '../../src/ui/base/lookup.ts';
import { isFlowWorthDrawing } from '../../src/ui/messages/flow/action.ts';
import type { FlowDiagram } from '../../src/ui/messages/flow/columns.ts';
import { layoutFlow } from '../../src/ui/messages/flow/layout.ts';
import { flowToMermaid } from '../../src/ui/messages/flow/mermaid.ts';
import { defaultActionButtonVerbs } from '../../src/ui/narration/verbs.ts';
import { TEST_ALL } from '../matrix.ts';
import { acted, flowAt, unaskedIn } from './acted.ts';

const [MS, S] = [1_000, 1_000_000];
/** `FLOWS=20 npx vitest run tests/flow/flow.test.ts` draws more clicks. */
const SEEDS = Array.from({ length: Number(env['FLOWS'] ?? (TEST_ALL ? 5 : 2)) }, (_, i) => i + 1);

type Choose = (frame: Frame, rng: Rng) => Action;

function regionOf(frame: Frame, rng: Rng) {
  const regions = upstreamRegions(frame.regions);
  return must(regions[rng.below(regions.length)], 'a Region');
}
const verb =
  (id: string): Choose =>
  (frame, rng) =>
    must(
      defaultActionButtonVerbs(frame, regionOf(frame, rng), null, undefined).find((each) => each.id === id)
        ?.action,
      id,
    );
const capture =
  (isOwner: boolean): Choose =>
  ({ captures }) => ({
    do: 'kill',
    process: must(
      captures.find(({ owner }) => owner === isOwner),
      'a capture',
    ).process,
  });

/** What each protocol cannot do without, as patterns over the lines of its Mermaid text. */
const ELECTION = ['pre-vote\\?', ': vote\\?', ': yes$', 'append: new term', ': Region heartbeat'];
const RETRY = ['client_1->>store_.: write', 'store_.->>client_1: ok'];
const FOLLOW = ['capture_.->>store_.: subscribe', 'store_.->>capture_.: scanned, initialized'];
const CASES: readonly (readonly [name: string, choose: Choose, forUs: number, needs: readonly string[]])[] = [
  [
    'a split',
    verb('split'),
    600 * MS,
    [
      'pd->>.*: split',
      'new IDs',
      ': Region \\d',
      'append: .*split',
      'ack',
      ...ELECTION,
      'split done',
      'EpochNotMatch',
      'routes\\?',
      ...FOLLOW,
    ],
  ],
  [
    'a merge',
    verb('merge'),
    800 * MS,
    ['pd->>.*: merge', 'prepare merge', 'ack', 'commit merge', 'EpochNotMatch|RegionNotFound', ...FOLLOW],
  ],
  [
    'a leader transfer',
    verb('move'),
    600 * MS,
    [
      'pd->>.*: transfer leader',
      'ready\\?',
      'ready$',
      ': MsgTimeoutNow$',
      ...ELECTION.slice(1),
      'NotLeader',
      ...FOLLOW,
    ],
  ],
  ['the death of a capture', capture(false), 4 * S, ['capture . left', 'routes\\?', ...FOLLOW]],
  [
    'the death of the owner',
    capture(true),
    4.5 * S,
    ['capture . left', 'your spans\\?', 'my spans', 'routes\\?', ...FOLLOW],
  ],
  [
    'the death of a leader',
    (frame, rng) => ({ do: 'kill', process: `store-${regionOf(frame, rng).leader}` }),
    3 * S,
    [...ELECTION, ...RETRY],
  ],
  [
    'a write',
    (_, rng) => ({ do: 'put', key: ['apple', 'mango', 'walnut'][rng.below(3)] ?? '', value: '1' }),
    2 * S,
    [
      'client_1->>.*: write',
      'append: write',
      'ack',
      'client_1: ok',
      ': row$',
      'still leader\\?',
      ': resolved ts',
      'downstream: write',
      'save checkpoint',
    ],
  ],
];

/** Every second seed stamps by HLC. */
function storyFor(seed: number, id = 'a-store-dies') {
  const story = storyOf(id, { commands: [], seed });
  return seed % 2 === 0 ? changedScenario(story, [], ['config.causalTs.generation=hlc']) : story;
}

/** The space-time diagram lists what a replay delivers, and knows nothing of the rule. */
function expectInTrace(engine: EngineCore, { arrows }: MessageFlow): void {
  const sent = arrows.map(({ seq, dueAt, outcome }) => {
    const { items, pending } = engine.spaceTime(dueAt, dueAt);
    const found = [...items.flatMap(({ message }) => message ?? []), ...pending].find(
      (each) => each.seq === seq,
    );
    return (
      found && {
        from: found.from,
        to: found.to,
        at: found.sentAt,
        isLost: outcome !== 'waits' && found.dropped,
      }
    );
  });
  expect(sent).toEqual(
    arrows.map(({ from, to, at, outcome }) => ({ from, to, at, isLost: outcome === 'lost' })),
  );
}

/** No arrow stands left of a step before it, or of a message that its sender had received. */
function expectOrdered({ columns }: FlowDiagram): void {
  for (const [i, column] of columns.entries())
    for (const { from, message } of column.is === 'arrows' ? column.arrows : []) {
      const causes = columns.slice(i + 1).filter((later) => {
        if (later.is !== 'arrows') return later.is === 'step' && later.at < message.at;
        return later.arrows.some((other) => other.to === from && other.message.dueAt <= message.at);
      });
      expect(causes).toEqual([]);
    }
}

/** Each election that was won has the vote that made its majority of three. */
function expectVotes({ arrows }: MessageFlow): void {
  for (const won of arrows.filter(({ content }) => content.of.includes('new-term'))) {
    const [region] = won.content.facts;
    const grants = arrows.filter(
      ({ to, at, content }) =>
        content.name === 'MsgRequestVoteResponse' && content.what === 'yes' && to === won.from && at < won.at,
    );
    expect(grants.map(({ content }) => content.facts[0])).toContainEqual(region);
  }
}

function expectLegible(diagram: FlowDiagram): void {
  for (const w of [390, 1440]) {
    const layout = layoutFlow(diagram, { w, h: 185 }, () => '');
    const { arrows, bars, marks, shades } = layout.drawing;
    const labels = [...arrows, ...bars, ...marks]
      .flatMap(({ text }) => text ?? [])
      .concat(shades.flatMap(({ texts }) => texts))
      .filter(({ words }) => words !== '');
    const bad = labels.filter(
      (label) =>
        label.box.x + label.box.w > layout.w ||
        labels.some((other) => other !== label && overlaps(other.box, label.box)) ||
        bars.some((bar) => bar.text !== label && overlaps(bar.box, label.box)),
    );
    expect(bad).toEqual([]);
  }
}

function expectComplete(
  engine: EngineCore,
  found: ReturnType<typeof flowAt>,
  needs: readonly string[],
): void {
  const { action, flow, diagram } = must(found, 'a flow');
  const text = flowToMermaid(diagram).replaceAll(/ \(\w+\)$/gm, '');
  expect(
    needs.filter((need) => !new RegExp(need, 'm').test(text)),
    text,
  ).toEqual([]);
  expect([action.isFinished, isFlowWorthDrawing(action, flow)], text).toEqual([true, true]);
  expect(flow.arrows.length, text).toBeLessThanOrEqual(35);
  expectInTrace(engine, flow);
  expectOrdered(diagram);
  expectVotes(flow);
  expect(unaskedIn(flow), text).toEqual([]);
  expectLegible(diagram);
}

describe.each(CASES)('the flow of %s', (name, choose, forUs, needs) => {
  test.each(SEEDS)('has what its protocol needs, and only messages that were sent (seed %i)', (seed) => {
    // `owner-switch` has three captures. Of two, the new owner has only itself to ask, which takes no message.
    const [story, rng] = [
      storyFor(seed, name.endsWith('owner') ? 'owner-switch' : undefined),
      Rng.fromSeed(seed),
    ];
    const engine = acted(story, rng.between(1.6 * S, 2 * S), (run) => [choose(run.frame(), rng)], forUs);
    const stamps = seed % 2 === 1 && /split|merge|transfer/.test(name) ? [': timestamps$'] : [];
    expectComplete(engine, flowAt(engine, story), [...needs, ...stamps]);
  });
});

test.each(CASES.slice(0, 3))(
  'on production timers, the flow of %s is complete too',
  (_, choose, forUs, needs) => {
    const [story, rng] = [withTimers(storyFor(1), 'real'), Rng.fromSeed(9)];
    const engine = acted(story, 5 * S, (run) => [choose(run.frame(), rng)], 4 * forUs);
    expectComplete(engine, flowAt(engine, story), needs);
  },
);

test.each(TEST_ALL ? SEEDS : [storyOf('a-store-dies').seed])(
  'a story’s own command has a flow, with the dead store and the tick that times out (seed %i)',
  (seed) => {
    const story = storyOf('a-store-dies', { seed });
    const engine = acted(story, 0, () => [], 6.2 * S);
    const found = flowAt(engine, story);
    expectComplete(engine, found, [...ELECTION, ...RETRY, 'timestamps\\?', ': timestamps$']);
    const { columns } = must(found, 'a flow').diagram;
    expect(columns).toContainEqual(expect.objectContaining({ is: 'role', words: 'down' }));
    expect(columns).toContainEqual(
      expect.objectContaining({ is: 'step', number: 2, timer: expect.stringMatching(/tick$/) }),
    );
  },
);

test('an unfinished flow shows the steps that are expected, and a disaster gives way to all messages', () => {
  const story = storyFor(1);
  const engine = acted(story, 1.6 * S, (run) => [capture(false)(run.frame(), Rng.fromSeed(1))], 100 * MS);
  const { action, flow, diagram } = must(flowAt(engine, story), 'a flow');
  expect([flow.arrows, isFlowWorthDrawing(action, flow)]).toEqual([[], true]);
  expect(diagram.columns.filter(({ at }) => at === Infinity)).toHaveLength(4);

  const undo = storyOf('dr-undo', { commands: [] });
  const lost = must(
    flowAt(
      acted(undo, 1.5 * S, () => [{ do: 'disaster' }], 2 * S),
      undo,
    ),
    'a flow',
  );
  expect(isFlowWorthDrawing(lost.action, lost.flow)).toBe(false);
});

test('a visitor’s key is text in Mermaid', () => {
  const story = storyFor(1);
  const engine = acted(story, S, () => [{ do: 'put', key: 'a;<b>#%%\\n', value: '1' }], 50 * MS);
  const text = flowToMermaid(must(flowAt(engine, story), 'a flow').diagram);
  expect(text).toContain('a#59;#60;b#62;#35;#37;#37;#92;');
  expect(text.replaceAll(/#\d+;|-?->>/g, '')).not.toMatch(/[;<>#%\\]/);
});
