import { describeWait, currentWaitsOf } from '../../model/cause.ts';
import type { WaiterWithCause } from '../../model/cause.ts';
import type { Names } from '../../model/names.ts';
import type { Outcome } from '../../model/outcome.ts';
import {
  describeCommandProblems,
  describeDelivery,
  describeReads,
  describeWriteService,
} from '../../model/describe-outcome.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { say, tell, translateCheck, namesOf } from '../strings/index.ts';
import { isLockWaitGap } from '../../model/outcome.ts';
import { formatTimeToMs } from '../../model/time.ts';

/** A scenario with the checks and the outcome of its run. Both a frame and a report can supply `checks` and `outcome`. */
export interface RunWithOutcome {
  readonly scenario: ScenarioDoc;
  /** The run's checks. `title` is absent when they come from a report. */
  readonly checks: readonly { readonly id: string; readonly title?: string }[];
  readonly outcome: Outcome;
}

const WAITS_MAX = 4;

export interface OutcomeTextSection {
  readonly id: 'waiting' | 'safety' | 'service' | 'reads' | 'delivery' | 'notJudged' | 'commands';
  /** The part's sentences. Never empty: a part with nothing to report says so. */
  readonly sentences: readonly string[];
}

/**
 * Describes an outcome part by part, in the page's language. There is a part for waits only if something is waiting, for reads only if the
 * run has readers, and for commands only if something is wrong with them.
 */
export function outcomeTextSectionsOf(run: RunWithOutcome): readonly OutcomeTextSection[] {
  const { scenario, outcome } = run;
  const names = namesOf(scenario);
  const words = say.outcome;
  const { withoutServiceMs, gaps } = outcome.service;
  const service = describeWriteService(outcome).map((each) => tell(each, names));
  if (withoutServiceMs > 0 && !gaps.every(isLockWaitGap))
    service.push(words.withoutService(withoutServiceMs, outcome.atMs));
  const delivery = [
    ...describeDelivery(outcome).map((each) => tell(each, names)),
    ...outcome.damage.map((statement) => tell(['outcome.damage', statement], names)),
  ];
  const notJudged = outcome.notJudged.map(({ says }) => say.result.alone(tell(says, names)));
  const reads = outcome.atMs === 0 ? [] : describeReads(outcome).map((each) => tell(each, names));
  const commands = describeCommandProblems(outcome).map((each) => tell(each, names));
  const waitLines = currentWaitsOf(outcome)
    .slice(0, WAITS_MAX)
    .map((wait) =>
      isImportedScenario(scenario) ? tellRealWait(wait, names) : tell(describeWait(wait), names),
    );
  return [
    ...(waitLines.length > 0 ? [{ id: 'waiting', sentences: waitLines } as const] : []),
    { id: 'safety', sentences: safetyOf(run, names) },
    {
      id: 'service',
      sentences: outcome.atMs === 0 ? [tell(['outcome.nothing-yet'], names)] : service,
    },
    ...(reads.length > 0 ? [{ id: 'reads', sentences: reads } as const] : []),
    { id: 'delivery', sentences: delivery.length > 0 ? delivery : [words.noDelivery] },
    { id: 'notJudged', sentences: notJudged.length > 0 ? notJudged : [words.allJudged] },
    ...(commands.length > 0 ? [{ id: 'commands', sentences: commands } as const] : []),
  ];
}

/** Describes a wait in an imported cluster. Regions are not listed, since one simulated Region may represent many real ones. */
function tellRealWait({ what, cause }: WaiterWithCause, names: Names): string {
  return tell(describeWait({ what: what[0] === 'waiter.writes' ? [what[0], []] : what, cause }), names);
}

function safetyOf({ checks, outcome: { safety } }: RunWithOutcome, names: Names): string[] {
  const words = say.outcome;
  if (safety.violated.length === 0) return [words.held(safety.judged)];
  const violationLines = checks
    .filter(({ id }) => safety.violated.includes(id))
    .map(({ id, title = id }) => words.violated(translateCheck(id, title)));
  const causeLines = (safety.possibleCauses ?? []).map(({ at, says }) =>
    words.possibleCause(formatTimeToMs(at), tell(says, names)),
  );
  return [...violationLines, ...(safety.noticed.length === 0 ? [words.unnoticed] : []), ...causeLines];
}
