import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { Rng } from '../base/rng.ts';
import { isDeepEqual } from '../base/deep-equal.ts';
import type { RuleSet, SystemConfig } from '../model/config.ts';
import { US_PER_MS, US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { setScenarioFields } from '../scenario/document/set-fields.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULE_IDS, RULES, withRuleSwitched } from '../scenario/rules/index.ts';
import type { TrialSource } from './sources.ts';
import { trialSourcesFor } from './sources.ts';
import { drawScenario } from './draw/index.ts';
import { drawRegionRaceScenario } from './draw/race.ts';
import type { HuntJob, TrialResult } from './job.ts';
import { type trialBranchingFrom, CoverageGuidedCorpus } from './corpus.ts';
import { TRIALS_PER_ROUND } from './runner.ts';
import { type HuntPlan, runsGivenScenarioUnchanged } from './state.ts';
import { withStressedSettings } from './stress.ts';
import { prepareForFaultInjection, varyScenarioRandomly, withOneIncident } from './vary.ts';
import { must } from '../base/assert.ts';
import { canRulesApplyToScenario } from './features.ts';
import type { RandomScenarioOutline } from './draw/outlines.ts';
import { pick } from './random-draws.ts';
import { STORY_CONFIG } from '../scenario/library/story.ts';

/**
 * The length to which an example scenario is cut before its script is varied or faults are added. Some allow two minutes, but have shown
 * everything after a few seconds.
 */
const STORY_MAX_US = 20 * US_PER_S;
const SEED_RANGE = 1_000_000;
const REDRAWS_MAX = 100;
/** The assumed cost of a trial in events, by kind, until a trial from the same source has been run. */
const GUESSED_EVENTS = {
  script: 6_000,
  incidents: 6_000,
  nemesis: 20_000,
  steady: 60_000,
  drawn: 25_000,
  races: 3_000,
  leads: 25_000,
};
/** The cost of building a cluster, expressed in simulated events. */
const BUILDING_EVENTS = 500;

/** The trials and events spent on one source of trials so far. */
interface Account {
  readonly base: TrialSource;
  planned: number;
  runs: number;
  events: number;
}

export interface PlannedTrial {
  readonly job: HuntJob;
  /** The scenario's settings before any were randomized. */
  readonly plain: SystemConfig;
  /** Call this with the trial's result, so that later trials are planned from it. */
  readonly hear: (played: TrialResult) => void;
}

/**
 * Plans the runs (trials) of a search for failures, so that each source of scenarios gets its share of the simulated events: a cheap story
 * runs often, a costly one seldom. Each round of trials depends only on the plan and on earlier rounds.
 */
export class TrialPlanner {
  private readonly accounts: readonly Account[];
  /**
   * The earlier trials that new ones can branch from, in two separate corpora: random scenarios, and races of Region operations. In one
   * corpus, the many cheap races would make all capture and sink code look rarely covered.
   */
  private readonly leads = { drawn: new CoverageGuidedCorpus(), races: new CoverageGuidedCorpus() };

  private constructor(
    private readonly plan: HuntPlan,
    private readonly rules: readonly RuleSpec[],
  ) {
    const { scenario } = plan;
    const trialSources =
      scenario === null ? trialSourcesFor(rules) : [{ scenario, use: 'steady', share: 1 } as const];
    this.accounts = trialSources.map((base) => ({ base, planned: 0, runs: 0, events: 0 }));
  }

  static of(plan: HuntPlan): Result<TrialPlanner> {
    const rules = disabledRulesOf(plan);
    return rules.ok ? ok(new TrialPlanner(plan, rules.value)) : rules;
  }

  next(trial: number): PlannedTrial {
    if (runsGivenScenarioUnchanged(this.plan, trial)) return this.unchanged();
    // The first round only varies the scripts of example scenarios, if the hunt has any: they are small and often suffice, and a failure in
    // one is easier to read.
    const isOfStories =
      trial - this.plan.from < TRIALS_PER_ROUND && this.accounts.some(({ base }) => base.use === 'script');
    const account = this.accounts
      .filter(({ base }) =>
        base.use === 'leads' ? !this.leads[base.of].isEmpty : base.use === 'script' || !isOfStories,
      )
      .reduce((best, each) => (dueAt(each) < dueAt(best) ? each : best));
    const { base } = account;
    const trialIndex = account.planned++;
    const recordResult = (played: TrialResult) => {
      account.runs++;
      account.events += played.events + BUILDING_EVENTS;
      const kind = base.use === 'leads' ? base.of : base.use;
      if (kind === 'drawn' || kind === 'races') this.leads[kind].note(played);
    };
    const rng = Rng.fromSeed(this.plan.seed).fork(`trial/${trial}`);
    if (base.use !== 'leads') return { ...this.job(base, trialIndex, rng), hear: recordResult };
    const leads = this.leads[base.of];
    return { ...this.branching(leads.follow(rng), leads), hear: recordResult };
  }

  /** Returns a trial that continues from a moment of an earlier trial. */
  branching(
    { scenario, branch }: ReturnType<typeof trialBranchingFrom>,
    { rare } = this.leads.drawn,
  ): Omit<PlannedTrial, 'hear'> {
    return {
      job: { scenario, branch, nemesis: true, rare, ...this.judging(scenario) },
      plain: STORY_CONFIG,
    };
  }

  private unchanged(): PlannedTrial {
    const plannedScenario = must(this.plan.scenario, 'the scenario of the plan');
    const scenario = { ...plannedScenario, rules: this.switched(plannedScenario.rules, false), beats: [] };
    const job = { scenario, nemesis: false, ...this.judging(plannedScenario) };
    return { job, plain: plannedScenario.config, hear: () => undefined };
  }

  private judging({ rules }: ScenarioDoc): Pick<HuntJob, 'goal' | 'checks' | 'control'> {
    const { goal, scenario } = this.plan;
    // Some protocol rules matter only under special settings (`given`), which also break guarantees that the rule does not protect. With
    // those settings, run only the rule's own checks.
    const hasRuleSettings = this.rules.some(
      ({ given }) => given !== undefined && (scenario === null || hasSettings(scenario, given)),
    );
    return {
      goal,
      checks: hasRuleSettings ? this.rules.flatMap(({ guards }) => guards) : undefined,
      control: this.rules.length === 0 ? null : this.switched(rules, true),
    };
  }

  private job(
    base: Exclude<TrialSource, { use: 'leads' }>,
    trialIndex: number,
    rng: Rng,
  ): Omit<PlannedTrial, 'hear'> {
    const { goal, scenario } = this.plan;
    const baseScenario = scenario ?? this.prepared(this.varied(base, trialIndex, rng));
    // Use extreme settings only if a protocol rule is off. Only then is there a control run, with the rule on, to distinguish a real
    // failure from one that the settings cause.
    const usesStressedSettings =
      scenario === null && this.rules.length > 0 && trialIndex > 0 && rng.chance(1, 3);
    const trialScenario = usesStressedSettings ? withStressedSettings(baseScenario, rng) : baseScenario;
    const nemesis = base.use === 'nemesis' || base.use === 'steady' || base.use === 'drawn';
    const job: HuntJob = {
      scenario: {
        ...trialScenario,
        seed: rng.below(SEED_RANGE),
        rules: this.switched(trialScenario.rules, false),
        beats: [],
      },
      ...this.judging(trialScenario),
      nemesis,
      rare: this.leads.drawn.rare,
      // A user who gives a scenario and no rule is asking about that very cluster, so keep its load and settings.
      asGiven: scenario !== null && this.rules.length === 0,
      // If the search's goal is a lag, make the faults last longer. The fault injector heals them within seconds, and no lag would grow
      // beyond that.
      hold:
        goal.on === 'lag'
          ? { percent: rng.below(100), us: Math.ceil(goal.aboveMs) * US_PER_MS + US_PER_S }
          : undefined,
    };
    return { job, plain: base.use === 'drawn' || base.use === 'races' ? STORY_CONFIG : baseScenario.config };
  }

  /**
   * Returns the scenario for the next trial from a source. The first trial that varies an example scenario keeps its commands, and only
   * caps its length.
   */
  private varied(base: Exclude<TrialSource, { use: 'leads' }>, trialIndex: number, rng: Rng): ScenarioDoc {
    if (base.use === 'drawn') return this.drawn(base.plots, trialIndex, rng);
    if (base.use === 'races') return drawRegionRaceScenario(rng);
    if (base.use === 'incidents') return withOneIncident(pick(base.scenarios, rng), rng);
    const { scenario, use } = base;
    if (use === 'steady') return scenario;
    if (use === 'nemesis') return prepareForFaultInjection(shortened(scenario), rng);
    const others = this.accounts.flatMap(({ base: other }) => (other.use === 'script' ? other.scenario : []));
    return trialIndex === 0 ? shortened(scenario) : varyScenarioRandomly(shortened(scenario), others, rng);
  }

  /**
   * Generates a random scenario. If it lacks a feature that the disabled protocol rules need, retries with the next scenario template, at
   * most `REDRAWS_MAX` times.
   */
  private drawn(plots: readonly RandomScenarioOutline[], trialIndex: number, rng: Rng): ScenarioDoc {
    // The seed decides which template of random scenarios comes first, since a short search does not use all templates equally often.
    const first = this.plan.seed + this.plan.from + trialIndex;
    for (let again = 0; ; again++) {
      const plot = must(plots[(first + again) % plots.length], 'a plot');
      const scenario = drawScenario(plot, rng.fork(again === 0 ? 'draw' : `draw/${again}`));
      if (canRulesApplyToScenario(this.rules, scenario) || again === REDRAWS_MAX) return scenario;
    }
  }

  /**
   * Prepares a story for a trial: switches its own disabled rules back on, and applies, if possible, the settings without which the rules
   * under test would not matter.
   */
  private prepared(story: ScenarioDoc): ScenarioDoc {
    const scenario = { ...story, rules: { ...story.rules, off: [] } };
    const ruleSettings = this.rules.flatMap((rule) => rule.given ?? []);
    const updatedScenario =
      ruleSettings.length === 0 ? ok(scenario) : setScenarioFields(scenario, ruleSettings);
    return updatedScenario.ok ? updatedScenario.value : scenario;
  }

  private switched(rules: RuleSet, on: boolean): RuleSet {
    return this.rules.reduce((each, { id }) => withRuleSwitched(each, id, on), rules);
  }
}

/** Returns the rules that a plan switches off. Fails with a one-line message for an unknown id. */
export function disabledRulesOf({ off }: HuntPlan): Result<readonly RuleSpec[]> {
  const unknownRuleId = off.find((id) => !RULE_IDS.includes(id));
  if (unknownRuleId === undefined) return ok(RULES.filter(({ id }) => off.includes(id)));
  return fail(
    `no rule ${JSON.stringify(unknownRuleId)}${didYouMean(unknownRuleId, RULE_IDS) || '; try rules'}`,
  );
}

function hasSettings(scenario: ScenarioDoc, settings: readonly string[]): boolean {
  const updatedScenario = setScenarioFields(scenario, settings);
  return updatedScenario.ok && isDeepEqual(updatedScenario.value.config, scenario.config);
}

/**
 * Returns the scheduling priority of a source of trials; the lowest value goes next. It is the number of events that the source will have
 * used halfway through its next trial, divided by its share.
 */
function dueAt({ base, planned, runs, events }: Account): number {
  return ((planned + 0.5) * (runs === 0 ? GUESSED_EVENTS[base.use] : events / runs)) / base.share;
}

function shortened(story: ScenarioDoc): ScenarioDoc {
  const untilUs = Math.min(story.untilUs, STORY_MAX_US);
  return {
    ...story,
    untilUs,
    commands: story.commands.filter(({ at }) => at <= untilUs),
    stopWhenDrained: story.stopWhenDrained && untilUs === story.untilUs,
  };
}
