import { AssertionError, must } from '../../base/assert.ts';
import { ok } from '../../base/result.ts';
import type { Finding, HuntAnswer, HuntJob } from '../../hunt/job.ts';
import { GOAL_MET, kindOf } from '../../hunt/job.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { put } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';
import { RarePaths } from '../sweep/rare-paths.ts';
import { runTrial } from '../sweep/trial.ts';

/** A failing run goes on for so long: enough to watch the damage, and for a smaller run to fail a little later. */
const AFTER_FAILURE_US = 2 * US_PER_S;
const ROUND_END_US = 100 * US_PER_MS;

/** Does one job of a hunt: the run, and its control if it fails. */
export function doHuntJob(job: HuntJob): HuntAnswer {
  const answer = play(job);
  if (!answer.ok || job.control === null) return answer;
  const { doc, finding, events } = answer.value;
  if (finding === null) return answer;
  const control = play({ ...job, doc: { ...doc, rules: job.control }, nemesis: false });
  if (!control.ok) return control;
  return ok({ ...answer.value, control: control.value.finding, events: events + control.value.events });
}

/** The nemesis, and the wait for a run to come to rest, are a trial's work. What it finds is replayed, as a link would. */
function play(job: HuntJob): HuntAnswer {
  const forViolation = job.goal.on === 'violation';
  if (!job.nemesis && !(forViolation && job.doc.stopWhenDrained)) return replay(job.doc, job);
  const checks = forViolation ? job.checks : [];
  const trial = runTrial(job.doc, {
    nemesis: job.nemesis,
    asGiven: job.asGiven ?? false,
    checks,
    keepDoc: true,
  });
  if (!trial.ok) return trial;
  const { failure, print, events, deeds, paths } = trial.value;
  const doc = must(trial.value.doc, 'the document of a trial');
  if (forViolation && (failure === null || doc.stopWhenDrained)) {
    const finding = failure === null ? null : unstated(failure.id, failure.words, failure.at);
    return ok({ doc, finding, control: null, print, events, refused: [], deeds, paths });
  }
  const again = replay(held(doc, job), job);
  return again.ok ? ok({ ...again.value, events: events + again.value.events }) : again;
}

/** Puts off the later commands, so that the faults which stand before them last longer. */
function held(doc: ScenarioDoc, { hold }: HuntJob): ScenarioDoc {
  if (hold === undefined) return doc;
  const last = Math.floor((doc.commands.length * hold.percent) / 100);
  const untilUs = Math.min(LIMITS.untilUs, doc.untilUs + hold.us);
  const commands = doc.commands.map((each, i) => (i > last ? { ...each, at: each.at + hold.us } : each));
  return { ...doc, untilUs, commands: commands.filter(({ at }) => at <= untilUs) };
}

function replay(given: ScenarioDoc, job: HuntJob): HuntAnswer {
  const forViolation = job.goal.on === 'violation';
  const doc = { ...given, stopWhenDrained: false };
  const built = createEngine(
    { ...doc, stopOnViolation: forViolation },
    { history: false, checks: job.checks },
  );
  if (!built.ok) return built;
  const engine = built.value;
  const paths = new RarePaths(doc, true);
  engine.onRecord = ({ event }) => paths.observe(event);
  const finding = findingOf(engine, job);
  const refused = engine.refusals.map(({ id }) => Number(id.slice(1)) - 1);
  const deeds: Record<string, number> = {};
  for (const [i, command] of doc.commands.entries()) {
    const name = kindOf(command);
    if (command.at <= engine.at && !refused.includes(i)) deeds[name] = (deeds[name] ?? 0) + 1;
  }
  return ok({
    doc: finding === null ? doc : cut(doc, finding),
    finding,
    control: null,
    print: engine.print(finding?.at ?? 0),
    events: engine.events,
    refused,
    deeds,
    paths: paths.tally,
  });
}

function findingOf(engine: Engine, { goal }: HuntJob): Finding | null {
  const { untilUs } = engine.doc;
  try {
    if (goal.on !== 'violation') {
      const { met } = engine.runUntil(goal, untilUs);
      return met === null ? null : unstated(GOAL_MET, met, engine.at);
    }
    engine.advance(untilUs);
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    return unstated('assertion', error.message, engine.at);
  }
  const [violation] = engine.violations;
  if (violation === undefined) return null;
  const { check, says, at } = violation;
  return { check, says, words: put(says, english), at, seenAt: engine.at };
}

function unstated(check: string, words: string, at: number): Finding {
  return { check, says: null, words, at, seenAt: at };
}

function cut(doc: ScenarioDoc, { seenAt }: Finding): ScenarioDoc {
  const endUs = Math.ceil((seenAt + AFTER_FAILURE_US) / ROUND_END_US) * ROUND_END_US;
  return {
    ...doc,
    commands: doc.commands.filter(({ at }) => at <= seenAt),
    untilUs: Math.min(doc.untilUs, endUs),
  };
}
