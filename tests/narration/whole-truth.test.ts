// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { Engine } from '../../src/engine/api.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { createEngine } from '../../src/engine/index.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { physicalMs } from '../../src/model/ts.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import { rulesSwitchedOff } from '../../src/scenario/rules/switched-off.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { describeCurrentWait } from '../../src/ui/narration/situation.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { withAndWithoutActionRows } from '../../src/ui/narration/with-and-without-table.ts';
import { readClientsAt, staleReadsLeftUs } from '../../src/ui/reads/readers.ts';
import { targetBarWords } from '../../src/ui/stage/target-bar-words.ts';
import { tell, namesOf } from '../../src/ui/strings/index.ts';
import { commitHistoriesPictureAt } from '../../src/ui/subjects/histories.ts';
import { openTab } from '../page/tab.ts';
import { actionButtonVerbsByPlace, isRegionChanging } from '../../src/ui/actions/action-button-verbs.ts';
import type { TraceRecord } from '../../src/model/trace.ts';

/** The page's summaries must cover everything that they stand for. */

function actionOf(text: string) {
  const parsed = parseAction(text);
  return must(parsed.ok ? parsed.value : null, text);
}

function clicked(story: string, ...clicks: readonly (readonly [seconds: number, action: string])[]): Engine {
  const built = createEngine(storyOf(story), { history: true, isOpenEnded: true });
  const engine = must(built.ok ? built.value : null, story);
  for (const [seconds, text] of clicks) {
    engine.advance(seconds * US_PER_S, Infinity, true);
    expect(performClickedAction(engine, actionOf(text), { keeps: 'nothing', continues: 'always' })).toEqual({
      ok: true,
      value: null,
    });
  }
  return engine;
}

test('the headline and the bar count every Region that waits', () => {
  const engine = clicked(
    'a-store-dies',
    [2, 'kill process=store-1'],
    [6, 'kill process=store-2'],
    [10, 'restart process=store-1'],
    [10, 'restart process=store-2'],
  );
  const [reported, bars] = [new Set<string>(), new Set<string>()];
  for (let at = 10 * US_PER_S; at < 13 * US_PER_S; at += 50_000) {
    engine.advance(at);
    const frame = engine.frame();
    const waiting = new Set(
      frame.outcome.service.waits
        .filter(({ cause }) => cause.end === 'election')
        .flatMap(({ regions }) => regions),
    );
    const words = stripMarkup(describeCurrentWait(frame) ?? '');
    reported.add(words);
    bars.add(targetBarWords({ frame, scenario: engine.doc, changefeed: 'cf-1' }, undefined)[1]);
    const named = [...words.matchAll(/(\d+) Regions|Regions? ((?:\d+(?:, | and )?)+)/g)].flatMap(
      ([, count, ids = '']) =>
        count === undefined
          ? ids.split(/\D+/).filter(Boolean)
          : Array.from({ length: Number(count) }, (_, i) => `#${i}`),
    );
    expect(new Set(named).size, words).toBeGreaterThanOrEqual(waiting.size);
  }
  expect([...reported]).toContain('Writes to 6 Regions are waiting for an election.');
  expect([...bars]).toContain('; 6 Regions have no leader');
});

test('the headline names every reader that waits', () => {
  const engine = clicked(
    'reads-three-ways',
    [6, 'setReads reader=stale stalenessUs=0'],
    [8, 'fault id=cut fault=partition-az az=az-3'],
    [13, 'setReads reader=leader replicaRead=follower'],
  );
  engine.advance(15 * US_PER_S);
  expect(engine.frame().outcome.reads?.waits).toHaveLength(3);
  expect(narrateRun(engine, storyOf('reads-three-ways')).plain).toContain(
    'Readers “leader”, “nearest” and “stale” are waiting',
  );
});

describe('the countdown of stale reads', () => {
  const leftUs = (engine: Engine, id: string) => {
    const frame = engine.frame();
    const reader = must(
      readClientsAt(frame, null, frame.at).find((each) => each.id === id),
      id,
    );
    const own = frame.reads?.replicas.filter(({ store }) =>
      frame.stores.some((each) => each.id === store && each.az === reader.az),
    );
    const ageUs = frame.at - 1_000 * Math.min(...(own ?? []).map(({ ts }) => physicalMs(ts)));
    return staleReadsLeftUs(reader, ageUs, frame.at);
  };

  test.each([15, 6])('of %i s ago ends when the reads do', (seconds) => {
    const engine = clicked(
      'reads-three-ways',
      [1, `setReads reader=stale stalenessUs=${seconds}s`],
      [17, 'fault id=cut fault=partition-az az=az-3'],
    );
    engine.advance(18 * US_PER_S);
    const endsAt = engine.at + must(leftUs(engine, 'stale'), 'a countdown');
    let answeredAt = 0;
    engine.observe({
      onRecord: ({ at, event }) => {
        if (event.kind === 'read.served' && event.reader === 'reader-stale') answeredAt = at;
      },
    });
    engine.advance(endsAt + 1.2 * US_PER_S);
    expect(Math.abs(answeredAt - endsAt)).toBeLessThan(0.5 * US_PER_S);
    expect(leftUs(engine, 'stale')).toBeNull();
  });

  test('does not run for a reader that still waits for PD', () => {
    const engine = clicked(
      'reads-three-ways',
      [17, 'fault id=cut fault=partition-az az=az-3'],
      [18, 'setReads reader=leader replicaRead=closest-replicas stalenessUs=15s'],
    );
    engine.advance(19 * US_PER_S);
    expect(leftUs(engine, 'leader')).toBeNull();
  });
});

test('the picture of a redo recovery ends with the transactions that were lost', () => {
  const engine = engineAt(storyOf('dr-redo'), 0);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => void records.push(record) });
  engine.advance(14 * US_PER_S);
  const subject = { is: 'histories', intervalUs: 2 * US_PER_S, bank: null } as const;
  const { txns, counts } = commitHistoriesPictureAt(subject, engine.frame(), records);
  expect(counts.missing).toBeGreaterThan(0);
  expect(txns.after.slice(-counts.missing).map(({ state }) => state)).toEqual(
    Array(counts.missing).fill('missing'),
  );
});

test('the answer to a scan fits a headline', () => {
  const engine = clicked('a-store-dies', [3, 'scan']);
  engine.advance(3.2 * US_PER_S);
  const { plain } = narrateRun(engine, storyOf('a-store-dies'));
  expect(plain).toMatch(/keys, .*=\d+…"; …/);
  expect(plain.length).toBeLessThan(260);
});

test('a link from a process to itself is refused, and a share of lost messages is a percentage', () => {
  const engine = engineAt(storyOf('a-store-dies'), US_PER_S);
  for (const fault of ['cut-link', 'slow-link', 'lossy-link'])
    expect(engine.impossible(actionOf(`fault id=f fault=${fault} from=store-1 to=store-1`))).toEqual([
      'no.link-to-itself',
      'store-1',
    ]);
  expect(engine.impossible(actionOf('fault id=f fault=cut-link from=az:az-1 to=az:az-1'))).toBeNull();
  expect(tell(['fault.link-lossy', 'store-1', 'store-2', 'both', 5_000], namesOf(null))).toContain('0.5%');
});

test('a rule counts as switched off also if only its story had it on', () => {
  const { rules } = storyOf('zombie-writer');
  expect(
    [rules, withRuleSwitched(rules, 'R-FENCE', false)].map((each) => rulesSwitchedOff(each, rules)),
  ).toEqual([[], ['R-FENCE']]);
});

test('Move leader acts on the Region of its label, right after Split and Merge', async () => {
  const tab = await openTab('#/a-store-dies?t=2s');
  for (const id of ['split', 'merge'] as const) {
    await tab.click(id);
    tab.controller.pause();
    await tab.controller.idle();
  }
  const { state } = tab;
  const label = actionButtonVerbsByPlace(state, undefined, isRegionChanging(state.episode, state.cursor))
    .shown[2];
  await tab.click('move');
  const moved = tab.state.commands.find((each) => each.do === 'transferLeader');
  expect(label).toMatchObject({ action: { do: 'transferLeader', region: must(moved, 'a transfer').region } });
});

describe('after two of three stores have died', () => {
  const kills = [
    [1, 'kill process=store-1'],
    [1, 'kill process=store-2'],
  ] as const;

  test('no row of the table makes a restart look like harm', () => {
    const engine = clicked('a-store-dies', ...kills, [3, 'restart process=store-1']);
    engine.advance(7 * US_PER_S);
    const { experiment } = narrateRun(engine, storyOf('a-store-dies'), 400_000, 10 * US_PER_S);
    const rows = withAndWithoutActionRows(must(experiment, 'a comparison'), 'cf-1');
    expect(rows.map(({ name }) => name)).toContain('Writes unavailable');
    for (const { name, cells } of rows)
      expect(Number.parseFloat(cells[0]), name).toBeLessThan(Number.parseFloat(cells[1]));
  });

  test('the sentence tells of writes that have failed', () => {
    const engine = clicked('a-store-dies', ...kills);
    engine.advance(65 * US_PER_S);
    expect(narrateRun(engine, storyOf('a-store-dies')).plain).toMatch(/are down\..* \d+ writes have failed/);
  });
});

test('the sentence about a lost disk says that Regions are short of a replica', () => {
  const engine = clicked('a-store-dies', [0.5, 'evictLeader store=3'], [2, 'loseDisk store=3']);
  engine.advance(2.5 * US_PER_S);
  expect(narrateRun(engine, storyOf('a-store-dies')).plain).toContain('6 Regions are still under-replicated');
});
