// @module-tag long

import { describe, expect, it } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/index.ts';
import type { Engine } from '../../src/engine/index.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { withLightLoad, smallOf } from '../light.ts';
import { tellerOf } from './teller.ts';

const S = 1_000_000;
const storyOf = (id: string): ScenarioDoc => must(libraryDoc(id), id);
const SCENARIO = storyOf('a-store-dies');
const SMALL = smallOf(SCENARIO);

function engineOf(scenario: ScenarioDoc): Engine {
  const built = createEngine(scenario, { history: true });
  if (!built.ok) throw new Error(built.error);
  return built.value;
}

/** A story in which a visitor clicks at these seconds, which ends its script. Gives what is said at any second, in their order. */
function visit(story: ScenarioDoc, ...clicks: readonly (readonly [seconds: number, action: string])[]) {
  const added = clicks.map(([seconds, text]) => {
    const action = parseAction(text);
    if (!action.ok) throw new Error(action.error);
    return { at: Math.round(seconds * S), ...action.value };
  });
  const script = story.commands.filter(({ at }) => at <= (added[0]?.at ?? Infinity));
  const engine = engineOf({ ...story, commands: [...script, ...added] });
  const tell = tellerOf(engine, story);
  return (seconds: number) => {
    engine.seek(Math.round(seconds * S));
    return tell();
  };
}

describe('the first story', () => {
  it('tells a death, a vote, what they cost, and then invites the visitor', () => {
    const at = visit(SCENARIO);
    expect(at(2.1).plain).toBe(
      'A TiKV database in three availability zones, replicated to a second cluster.',
    );
    expect(at(4.4).plain).toBe(
      'Store 3 has crashed. Regions 3 and 6 have no leader, so their writes are waiting.',
    );
    expect(at(4.751).plain).toBe(
      'Store 3 has crashed. Store 1 needs two of three votes to become leader of Region 6.',
    );
    expect(at(4.8).plain).toBe(
      'Store 3 has crashed. Store 1 got two of three votes to become leader of Region 6.',
    );
    expect(at(6.5).plain).toMatch(
      /^Store 3 has crashed\. Six writes stalled, the slowest for 1\.3 s\. Lag peaked at 2\.\d s\. No writes were lost\.$/,
    );
    expect(at(7.1).plain).toMatch(/^Store 3 is back up\. Your turn/);
  });

  it('follows one write under the checkpoint before the store dies', () => {
    const engine = engineOf(SCENARIO);
    engine.advance(2 * S);
    const follower = engine.followWrite(2.6 * S, 4);
    while (!follower.advance(1_000));
    const { write, stampedAt, committedAt, answeredAt, resolvedAt, copiedAt, checkpointedAt, ts } = must(
      follower.followed,
      'a write',
    );
    const moments = [
      write.at,
      stampedAt,
      committedAt,
      answeredAt,
      resolvedAt,
      copiedAt,
      checkpointedAt,
      3.75 * S,
    ].map((at) => at ?? NaN);
    expect(moments).toEqual(moments.toSorted((a, b) => a - b));
    expect(new Set(moments).size).toBe(moments.length);
    engine.advance(3.7 * S);
    const acked = engine.trace({
      before: 3.7 * S,
      limit: 1_000,
      kinds: ['client.acked'],
      region: null,
      process: null,
      text: '',
    });
    expect(acked.records).toContainEqual(
      expect.objectContaining({ at: answeredAt, event: expect.objectContaining({ key: write.key, ts }) }),
    );
  });
});

describe('a visitor who leaves the script', () => {
  it('is told what was asked until it has happened', () => {
    const at = visit(SCENARIO, [2, 'splitRegion region=4']);
    expect(at(2.001).plain).toBe('You asked PD to split Region 4.');
    expect(at(2.005).plain).toBe('You split Region 4 in two.');
    expect(at(2.005).highlights.cut?.region).toBe(7);
  });

  it.each([
    ['drainCapture process=capture-b', 'chose to move all spans off capture B'],
    ['heal id=f', 'healed the link between capture B and store 3'],
  ])('has the remedy %s measured against its incident, however soon it comes', (remedy, did) => {
    const { plain, experiment } = visit(
      SCENARIO,
      [2, 'fault id=f fault=cut-link from=capture-b to=store-3'],
      [4, remedy],
    )(8);
    expect(plain).toMatch(
      new RegExp(`^You ${did}\\. Lag dropped to 1\\.\\d s; otherwise it would have been 4`),
    );
    expect(experiment?.pair.without.lags[0]?.worstUs).toBeGreaterThan(4 * S);
  });

  it('gets a new comparison for a later click, whose second run has the earlier ones', () => {
    const { plain, experiment } = visit(
      SCENARIO,
      [10, 'pauseChangefeed changefeed=cf-1'],
      [12, 'transferLeader region=4 store=3'],
    )(16);
    expect(plain).toMatch(/^You transferred the leader of Region 4 to store 3\./);
    expect(plain).not.toContain('behind');
    expect(experiment?.pair.without.lags[0]?.worstUs).toBeGreaterThan(3 * S);
  });

  it('is told of a store that led nothing', () => {
    const at = visit(SCENARIO, [8.5, 'kill process=store-3']);
    expect(at(8.9).plain).toBe('You killed store 3. It had no leaders.');
    expect(at(11).plain).not.toContain('waited');
  });

  it('is told that nothing is answered without a majority, and when that is over', () => {
    const at = visit(
      SMALL,
      [1, 'kill process=store-2'],
      [5, 'kill process=store-3'],
      [15, 'restart process=store-2'],
    );
    for (const seconds of [7.5, 14])
      expect(at(seconds).plain).toContain(
        'You killed store 3. Writes are unavailable. Every Region has lost quorum: store 2 and store 3 are down.',
      );
    expect(at(25).plain).toMatch(/^You restarted store 2\. Writes recovered/);
  });

  it('is told when PD could not finish what was asked', () => {
    const at = visit(
      SMALL,
      [2, 'fault id=f fault=stall-disk process=store-3'],
      [7, 'transferLeader region=1 store=3'],
    );
    expect(at(15.5).plain).toMatch(
      /^You asked PD to transfer the leader of Region 1 to store 3\. (That had not finished after 8\.0 s|PD gave up)/,
    );
  });

  it('is told when PD has no majority', () => {
    expect(visit(SCENARIO, [3, 'kill process=pd-1'], [3, 'kill process=pd-2'])(4).plain).toBe(
      'You killed pd-2. PD has lost quorum and cannot allocate timestamps: pd-1 and pd-2 are down.',
    );
  });

  it('is told of a zone by the kind of its fault, whatever the id', () => {
    expect(visit(SCENARIO, [3, 'fault id=mine fault=partition-az az=az-2'])(3.2).plain).toMatch(
      /^You isolated AZ 2\./,
    );
  });

  it('is told why an action was refused, and what a read got', () => {
    expect(visit(SCENARIO, [3, 'restart process=store-1'])(3.1).plain).toMatch(
      /^The last action was rejected: .*store 1/,
    );
    expect(visit(SCENARIO, [3, 'put key=g value=hello'], [6, 'get key=g'])(6.1).plain).toMatch(
      /^You sent “get.*Result: .*hello/,
    );
  });

  it('is told what a dead queue, a dead capture and a slow view do', () => {
    const queue = visit(withLightLoad(storyOf('mq-consumer'), 10), [2, 'kill process=kafka-1']);
    for (const seconds of [4, 12])
      expect(queue(seconds).plain).toBe('You killed kafka-1. Changefeed cf-1 is waiting for a restart.');
    expect(visit(storyOf('owner-switch'), [1.5, 'kill process=capture-b'])(2).plain).toBe(
      'You killed capture B. Its spans are stalled until its lease expires.',
    );
    const views = storyOf('ckpt-slow-view');
    expect(visit(views, [1, 'slowView view=rich rowUs=150000'])(views.untilUs / S).plain).toMatch(
      /^You slowed the view rich\. Per-database checkpoints block four other views\.$/,
    );
  });

  it('hears of a disaster as one event, and of its recovery with the report’s figures', () => {
    const story = storyOf('dr-undo');
    const commands = story.commands.map((command) => ({ ...command, at: command.at - 300_000 }));
    const engine = engineOf({ ...story, commands });
    const disasterAt = must(
      commands.find((command) => command.do === 'disaster'),
      'a disaster',
    ).at;
    const tell = tellerOf(engine, story);
    const said = new Set<string>();
    for (let at = disasterAt; at <= story.untilUs; at += 250_000) {
      engine.seek(at);
      said.add(tell().plain);
    }
    expect(
      [...said].filter((words) => !/upstream cluster is permanently lost|^Recovered by undo/.test(words)),
    ).toEqual([]);
    const { lostTxns, rpoMs } = must(engine.report().recovery, 'a recovery');
    expect([...said].at(-1)).toContain(
      `The last ${(rpoMs / 1_000).toFixed(1)} s and ${lostTxns} transactions are lost.`,
    );
  });
});
