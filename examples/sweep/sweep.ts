import { createEngine, decodeLink, explain, ruleList, sweep } from 'raftide';
import type { Result, Statement, Violation } from 'raftide';

// Sweeps a story with and without one rule of the protocol, and replays the first failure from its link.

const STORY = 'h1-transfer-without-flush';
const RULE = 'R-FLUSH-LEADER';
const seeds = { from: 1, to: 3 };

function valueOf<T>(result: Result<T, string | Statement>): T {
  if (!result.ok) throw new Error(explain(result.error));
  return result.value;
}

async function violationsAt(link: string): Promise<readonly Violation[]> {
  const { doc } = valueOf(await decodeLink(link));
  const engine = valueOf(createEngine(doc, { history: false }));
  engine.runUntil('violation', '1m');
  return engine.violations;
}

console.log(`${RULE}: ${ruleList().find(({ id }) => id === RULE)?.words}`);

const kept = valueOf(await sweep(STORY, { seeds, on: [RULE] }));
console.log(`with the rule, ${kept.failures.length} of ${kept.seeds} seeds fail`);

const broken = valueOf(await sweep(STORY, { seeds, off: [RULE] }));
console.log(`without it, ${broken.failures.length} of ${broken.seeds} seeds fail`);
for (const { seed, failure, link } of broken.failures)
  console.log(`  seed ${seed} violates ${failure}: ${link}`);

const [first] = broken.failures;
if (!kept.ok || first === undefined) throw new Error('expected failures without the rule, and none with it');
for (const violation of await violationsAt(first.link))
  console.log(`seed ${first.seed}, at ${violation.at / 1e6} s: ${explain(violation)}`);
