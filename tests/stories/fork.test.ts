import { afterEach, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { samePlain } from '../../src/base/same.ts';
import { CONCERNS } from '../../src/engine/fork/concerns.ts';
import { findStep } from '../../src/engine/fork/search.ts';
import { createEngine } from '../../src/engine/index.ts';
import { variantOf } from '../../src/engine/recovery/testing.ts';
import type { RunRules } from '../../src/model/config.ts';
import type { Fork } from '../../src/model/fork.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { BREAKABLE_RULES, GUARDED_RULES } from '../../src/scenario/rules/index.ts';
import { misorderedIn } from '../../src/ui/breaking/fork/misordered.ts';
import { tellFork } from '../../src/ui/breaking/fork/tell-fork.ts';
import { forkEn } from '../../src/ui/strings/en/fork/index.ts';
import { speak } from '../../src/ui/strings/index.ts';
import { forkZh } from '../../src/ui/strings/zh/fork/index.ts';
import { partOf } from '../matrix.ts';
import { bothOf, forkOf } from './broken.ts';
import { RECORDED } from './cards.ts';
import { RACES } from './races.ts';

/** It sizes a cache when a store is built, and is not consulted again. */
const WITHOUT_STEP = ['R-BATCH-LIST'];

/** Another store has already made the same mistake, and breaks the check later. */
const ON_SEVERAL_STORES = ['R-TXN-CONFLICT-CHECK'];

afterEach(() => speak('en'));

/** A whole run of the ordinary engine, without keyframes. With `rule`, that holds from a moment on. */
function traceOf(scenario: ScenarioDoc, until: number, rule = '', onFrom = Infinity): TraceRecord[] {
  let now = () => 0;
  const rules: RunRules = { ...scenario.rules, switch: { rule, consult: () => now() >= onFrom } };
  const made = createEngine(rule === '' ? scenario : { ...scenario, rules }, { history: false });
  const engine = must(made.ok ? made.value : null, 'an engine');
  const records: TraceRecord[] = [];
  now = () => engine.at;
  engine.onRecord = (record) => records.push(record);
  engine.advance(until);
  return records;
}

const violated = (records: readonly TraceRecord[]) =>
  records.flatMap(({ event }) => (event.kind === 'check.violated' ? event.check : []));

function expectInOrder(cards: Fork['cards'], records: readonly TraceRecord[]): void {
  let last = -1;
  for (const { at, events } of cards)
    for (const event of events) {
      const from = last;
      last = records.findIndex((each, n) => n > from && each.at === at && samePlain(each.event, event));
      expect(last, `${event.kind} at ${at}`).toBeGreaterThan(from);
    }
  const moments = cards.map(({ at }) => at);
  expect(moments).toEqual(moments.toSorted((a, b) => a - b));
}

test.each(partOf(BREAKABLE_RULES, 12).map(({ id }) => id))(
  '%s: each card is in its run, in the order shown, and in plain words',
  async (rule) => {
    const both = await bothOf(rule);
    const fork = await forkOf(both);
    const { cards, origin, arrows } = fork;
    expect(cards.length).toBeGreaterThanOrEqual(2);
    expect(cards.length).toBeLessThanOrEqual(6);
    expect(cards.filter(({ isStep }) => isStep)).toHaveLength(WITHOUT_STEP.includes(rule) ? 0 : 1);
    expect(ON_SEVERAL_STORES.includes(rule) ? ['later'] : ['clean', 'spared']).toContain(fork.ending);
    expect(fork.needs.isProved).toBe(true);
    expect(both.halves === null && fork.history !== null, 'drawn as a race').toBe(RACES.includes(rule));
    expect(RECORDED.map(({ kind }) => kind)).toContain(origin.says[0]);
    expectInOrder(cards, traceOf(both.scenario, origin.at));
    for (const { from, to, messages } of arrows) {
      expect([messages[0]?.from, messages.at(-1)?.to]).toEqual([cards[from]?.process, cards[to]?.process]);
      expect(messages[0]?.sentAt).toBeGreaterThanOrEqual(cards[from]?.at ?? Infinity);
      expect(messages.at(-1)?.at).toBeLessThanOrEqual(cards[to]?.at ?? 0);
    }
    for (const language of ['zh', 'en'] as const) {
      await speak(language);
      const told = tellFork(fork, both);
      const text = [
        ...[...told.cards, ...told.instead].map((card) => card.text + card.lapse),
        told.origin,
        told.later,
      ].join('\n');
      expect(text).not.toMatch(/undefined|NaN|\d{10}|\b(cdc|etcd|raft|raw|kv|txn)\.[a-z]/);
      for (const value of misorderedIn(fork) ?? []) expect(text).toContain(value);
    }
  },
  120_000,
);

// A flag of the store, of its CDC endpoint and of the Raft core, a setting of the core, and a rule that is off by default.
test.each(['R-FLUSH-LEADER', 'R-KEEP-OBSERVING', 'R-VOTE-LOG-CHECK', 'R-PREVOTE', 'R-RTS-HONOUR-DISCARD'])(
  '%s prevents the harm from its step on, and no longer just after it',
  async (rule) => {
    const both = await bothOf(rule);
    const { scenario } = both;
    const { cards, origin, instead, ending } = await forkOf(both);
    const { at } = must(
      cards.find(({ isStep }) => isStep),
      'the step',
    );
    const saved = traceOf(scenario, scenario.untilUs, rule, at);
    expect(saved.filter((record) => record.at < at)).toEqual(traceOf(scenario, at - 1));
    expect(violated(saved)).not.toContain(origin.check);
    expect(violated(saved.filter((record) => record.at >= at)).length === 0).toBe(ending === 'clean');
    expectInOrder(instead, saved);
    expect(violated(traceOf(scenario, scenario.untilUs, rule, at + 1))).toContain(origin.check);
  },
);

test('a stale leader is told from the cut to the checkpoint, with the two timestamps marked', async () => {
  const both = await bothOf('R-CHECK-LEADER');
  const fork = await forkOf(both);
  expect(fork.cards.map(({ process, events }) => `${process} ${events[0]?.kind ?? 'step'}`)).toEqual([
    'store-1 fault.began',
    'store-3 raft.role-changed',
    'store-3 raw.proposed',
    'store-1 step',
    'store-1 cdc.resolved',
    'capture-a changefeed.checkpoint',
  ]);
  expect(misorderedIn(fork)?.join()).toMatch(/^3\s298 ms · 202,3\s498 ms · 1$/);
  expect(tellFork(fork, both).later).toContain('48 keys differ');
});

test('a visitor’s own run has a step, also for a rule without a story', async () => {
  const rule = 'R-REDO-ALL-SPANS';
  const own = variantOf('dr-redo', ['at=1.5s kill process=capture-a'], ['untilUs=6s']);
  const { cards, ending } = await forkOf(await bothOf(rule, own));
  expect(ending).toBe('clean');
  expect(cards.map(({ isStep, events }) => (isStep ? 'step' : events[0]?.kind))).toEqual(
    expect.arrayContaining(['process.crashed', 'txn.commit-proposed', 'step']),
  );
});

test('no step is claimed for a harm that another rule’s absence has done', async () => {
  const { scenario, damage } = await bothOf('R-VOTE-LOG-CHECK');
  const search = findStep(scenario, 'R-READ-EPOCH-RECHECK', [damage.check], damage);
  let next = search.next();
  while (next.done !== true) next = search.next();
  expect(next.value.broken.consultations.length).toBeGreaterThan(0);
  expect([next.value.step, next.value.ending]).toEqual([null, 'harmed']);
});

test('every guarded rule has its clause in both languages, and concerns name only rules', () => {
  const ids = GUARDED_RULES.map(({ id }) => id).sort();
  for (const { lapses } of [forkEn, forkZh]) expect(Object.keys(lapses).sort()).toEqual(ids);
  expect(ids).toEqual(expect.arrayContaining(Object.keys(CONCERNS)));
});
