import { expect } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { isDeepEqual } from '../../src/base/deep-equal.ts';
import { isSameFailure } from '../../src/engine/fork/same-failure.ts';
import { createEngine } from '../../src/engine/index.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { faultEndingCommands } from '../../src/hunt/fault-repairs.ts';
import type { RunRules } from '../../src/model/config.ts';
import { VIOLATION_GRACE_US, type ForkExplanation } from '../../src/model/fork.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { isContinueRunCommand } from '../../src/scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { misorderedValuesIn } from '../../src/ui/breaking/fork/misordered.ts';
import { describeFailureFork } from '../../src/ui/breaking/fork/describe-fork.ts';
import type { BrokenRuleResult } from '../../src/ui/breaking/run-both.ts';
import { loadLanguage } from '../../src/ui/strings/index.ts';
import { RECORDED } from './cards.ts';
import { RACES } from './races.ts';

/** Judges the cards of a fork by plain runs of its document. */

/** It sizes a cache when a store is built, and is not consulted again. */
const WITHOUT_STEP = ['R-BATCH-LIST'];

/** Another store has already made the same mistake, and breaks the check later. */
const ON_SEVERAL_STORES = ['R-TXN-CONFLICT-CHECK'];

/** A whole run of the ordinary engine, without keyframes. With `rule`, that holds from a moment on. */
function traceOf(scenario: ScenarioDoc, until: number, rule = '', onFrom = Infinity): TraceRecord[] {
  let now = () => 0;
  const rules: RunRules = { ...scenario.rules, switch: { rule, consult: () => now() >= onFrom } };
  const made = createEngine(rule === '' ? scenario : { ...scenario, rules }, { history: false });
  const engine = must(made.ok ? made.value : null, 'an engine');
  const records: TraceRecord[] = [];
  now = () => engine.at;
  engine.observe({ onRecord: (record) => records.push(record) });
  engine.advance(until);
  return records;
}

const violated = (records: readonly TraceRecord[]) =>
  records.flatMap(({ event }) => (event.kind === 'check.violated' ? event.check : []));

function expectInOrder(cards: ForkExplanation['cards'], records: readonly TraceRecord[]): void {
  let last = -1;
  for (const { at, events } of cards)
    for (const event of events) {
      const from = last;
      last = records.findIndex((each, n) => n > from && each.at === at && isDeepEqual(each.event, event));
      expect(last, `${event.kind} at ${at}`).toBeGreaterThan(from);
    }
  const moments = cards.map(({ at }) => at);
  expect(moments).toEqual(moments.toSorted((a, b) => a - b));
}

export async function expectTrueCards(
  rule: string,
  both: BrokenRuleResult,
  fork: ForkExplanation,
): Promise<void> {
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
    await loadLanguage(language);
    const description = describeFailureFork(fork, both);
    const text = [
      ...[...description.cards, ...description.instead].map((card) => card.text + card.lapse),
      description.origin,
      description.later,
    ].join('\n');
    expect(text).not.toMatch(/undefined|NaN|\d{10}|\b(cdc|etcd|raft|raw|kv|txn)\.[a-z]/);
    for (const value of misorderedValuesIn(fork) ?? []) expect(text).toContain(value);
  }
}

/** Runs only the commands that an explanation names, with the healings of their faults, unless that is the run itself. */
export function expectNamedToFail({ scenario }: BrokenRuleResult, { needs, origin }: ForkExplanation): void {
  const healings = faultEndingCommands(scenario.commands).filter((_, i) => needs.all.includes(i));
  const commands = scenario.commands.filter(
    (each, i) => needs.all.includes(i) || healings.includes(each) || isContinueRunCommand(each),
  );
  if (scenario.commands.every((each) => each.at > origin.at || commands.includes(each))) return;
  // Without its later commands, a run may come to rest before the harm.
  const engine = engineOf({ ...scenario, commands, stopWhenDrained: false }, false);
  const fails = () => engine.violations.some((each) => isSameFailure(each, origin, commands));
  for (let at = origin.at; at <= origin.at + VIOLATION_GRACE_US && !fails(); at += VIOLATION_GRACE_US / 10)
    engine.advance(at);
  expect(fails(), JSON.stringify(commands)).toBe(true);
}

export function expectStepToDecide(
  rule: string,
  { scenario }: BrokenRuleResult,
  fork: ForkExplanation,
): void {
  const { cards, origin, instead, ending } = fork;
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
}
