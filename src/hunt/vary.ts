import type { Rng } from '../base/rng.ts';
import { US_PER_MS } from '../model/time.ts';
import { inOrder } from '../scenario/document/commands.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { DEFAULT_MIXED } from '../scenario/workloads/mixed.ts';
import { unitsOf } from './shrink.ts';

type Change = (doc: ScenarioDoc, rng: Rng) => ScenarioDoc;

const CHANGES_MAX = 3;

/** A few random changes to a scenario's script and load. One that makes the document invalid is left out. */
export function vary(doc: ScenarioDoc, rng: Rng): ScenarioDoc {
  let varied = doc;
  for (let left = rng.between(1, CHANGES_MAX); left > 0; left--) {
    const changed = pick(CHANGES, rng)?.(varied, rng) ?? varied;
    if (validate(changed) === null) varied = changed;
  }
  return varied;
}

function pick<T>(all: readonly T[], rng: Rng): T | undefined {
  return all[rng.below(Math.max(1, all.length))];
}

/** From a millisecond to two seconds, each order of magnitude as likely as the next. */
function span(rng: Rng): number {
  const least = US_PER_MS << rng.below(11);
  return rng.between(least, 2 * least);
}

/** Moves one command, or one and all that follow it. */
const shift: Change = (doc, rng) => {
  const first = rng.below(Math.max(1, doc.commands.length));
  const last = rng.chance(1, 2) ? first : Infinity;
  const by = rng.chance(1, 2) ? span(rng) : -span(rng);
  const commands = doc.commands.map((command, i) =>
    i < first || i > last ? command : { ...command, at: Math.min(doc.untilUs, Math.max(0, command.at + by)) },
  );
  return { ...doc, commands: inOrder(commands) };
};

const drop: Change = (doc, rng) => {
  const unit = pick(unitsOf(doc.commands), rng) ?? [];
  return { ...doc, commands: doc.commands.filter((_, i) => !unit.includes(i)) };
};

/** Clients that read and write a few keys all the time notice what a script's single put does not. */
const addLoad: Change = (doc, rng) => ({
  ...doc,
  workload: [
    ...doc.workload,
    {
      ...DEFAULT_MIXED,
      kind: 'mixed',
      id: 'hunt',
      threads: rng.between(2, 4),
      keys: 2 << rng.below(4),
      thinkUs: (20 * US_PER_MS) << rng.below(3),
      valueBytes: 64,
    },
  ],
  stopWhenDrained: false,
});

const CHANGES: readonly Change[] = [shift, shift, drop, addLoad];
