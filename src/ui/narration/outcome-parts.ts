import { tellWait, waitsOf } from '../../model/cause.ts';
import type { Wait } from '../../model/cause.ts';
import type { Outcome } from '../../model/outcome.ts';
import { tellCommands, tellDelivery, tellReads, tellService } from '../../model/tell-outcome.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import { tellOnStage } from '../base/cause-words.ts';
import { say, tell, tellCheck } from '../strings/index.ts';
import { withRealIds, withRealRegions } from '../subjects/imported.ts';
import { isLockWait } from '../../model/outcome.ts';

/** A scenario with what its run came to. A frame and a report both have the last two. */
export interface JudgedRun {
  readonly scenario: ScenarioDoc;
  /** A report has no titles. */
  readonly checks: readonly { readonly id: string; readonly title?: string }[];
  readonly outcome: Outcome;
}

const WAITS_MAX = 4;

export interface OutcomePart {
  readonly id: 'waiting' | 'safety' | 'service' | 'reads' | 'delivery' | 'notJudged' | 'commands';
  /** Never empty: a part with nothing to tell says so. */
  readonly sentences: readonly string[];
}

/** The parts of an outcome, in the language of the page. Reads have one only with readers, and commands only when something is wrong with them. */
export function partsOf(run: JudgedRun): readonly OutcomePart[] {
  const { scenario, outcome } = run;
  const words = say.outcome;
  const { withoutServiceMs, gaps } = outcome.service;
  const service = tellService(withRealRegions(outcome, scenario)).map(tell);
  if (withoutServiceMs > 0 && !gaps.every(isLockWait))
    service.push(words.withoutService(withoutServiceMs, outcome.atMs));
  const delivery = [
    ...tellDelivery(outcome).map(tell),
    ...outcome.damage.map((says) => tell(['outcome.damage', says])),
  ];
  const notJudged = outcome.notJudged.map(({ says }) => say.result.alone(tell(says)));
  const reads = outcome.atMs === 0 ? [] : tellReads(outcome).map(tell);
  const commands = tellCommands(outcome).map(tell);
  const stage = { azs: scenario.cluster.azs, tables: null };
  const waiting = waitsOf(outcome)
    .slice(0, WAITS_MAX)
    .map((wait) =>
      isImported(scenario) ? tellRealWait(wait, scenario) : tellOnStage(tellWait(wait), stage),
    );
  return [
    ...(waiting.length > 0 ? [{ id: 'waiting', sentences: waiting } as const] : []),
    { id: 'safety', sentences: safetyOf(run) },
    { id: 'service', sentences: outcome.atMs === 0 ? [tell(['outcome.nothing-yet'])] : service },
    ...(reads.length > 0 ? [{ id: 'reads', sentences: reads } as const] : []),
    { id: 'delivery', sentences: delivery.length > 0 ? delivery : [words.noDelivery] },
    { id: 'notJudged', sentences: notJudged.length > 0 ? notJudged : [words.allJudged] },
    ...(commands.length > 0 ? [{ id: 'commands', sentences: commands } as const] : []),
  ];
}

/** An imported cluster has its own ids, and may have many real Regions for each simulated one. */
function tellRealWait({ what, cause }: Wait, scenario: ScenarioDoc): string {
  return withRealIds(
    tell(tellWait({ what: what[0] === 'waiter.writes' ? [what[0], []] : what, cause })),
    scenario,
  );
}

function safetyOf({ checks, outcome: { safety } }: JudgedRun): string[] {
  const words = say.outcome;
  if (safety.violated.length === 0) return [words.held(safety.judged)];
  const violated = checks
    .filter(({ id }) => safety.violated.includes(id))
    .map(({ id, title = id }) => words.violated(tellCheck(id, title)));
  return safety.noticed.length === 0 ? [...violated, words.unnoticed] : violated;
}
