import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { Rng } from '../base/rng.ts';
import type { RuleSet, SystemConfig } from '../model/config.ts';
import { US_PER_MS, US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { setPaths } from '../scenario/document/set.ts';
import { didYouMean } from '../scenario/nearest.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULE_IDS, RULES, withRule } from '../scenario/rules/index.ts';
import type { Base } from './bases.ts';
import { basesFor } from './bases.ts';
import type { HuntJob } from './job.ts';
import type { HuntPlan } from './state.ts';
import { strained } from './strain.ts';
import { forNemesis, vary, withOneIncident } from './vary.ts';

/** Some stories allow two minutes, and have shown everything after a few seconds. */
const STORY_MAX_US = 20 * US_PER_S;
const SEEDS = 1_000_000;
/** What a trial is taken to cost until one of its base has been run. */
const GUESSED_EVENTS = { script: 6_000, nemesis: 20_000, steady: 60_000 };
/** What it costs to build a cluster, in events. */
const BUILDING_EVENTS = 500;

/** What a base has had so far. */
interface Account {
  readonly base: Base;
  planned: number;
  runs: number;
  events: number;
}

export interface PlannedTrial {
  readonly job: HuntJob;
  /** The settings before any were drawn. */
  readonly plain: SystemConfig;
  /** To be told what it cost. */
  readonly charge: (events: number) => void;
}

/**
 * Plans trials so that each base gets its share of the events: a cheap story is run often, and a costly one seldom. A round depends
 * only on the plan and on the rounds before it.
 */
export class Trials {
  private readonly accounts: readonly Account[];

  private constructor(
    private readonly plan: HuntPlan,
    private readonly rules: readonly RuleSpec[],
  ) {
    const { scenario } = plan;
    const bases = scenario === null ? basesFor(rules) : [{ scenario, use: 'steady', share: 1 } as const];
    this.accounts = bases.map((base) => ({ base, planned: 0, runs: 0, events: 0 }));
  }

  static of(plan: HuntPlan): Result<Trials> {
    const unknown = plan.off.find((id) => !RULE_IDS.includes(id));
    if (unknown !== undefined)
      return fail(`no rule ${JSON.stringify(unknown)}${didYouMean(unknown, RULE_IDS) || '; try rules'}`);
    const rules = RULES.filter(({ id }) => plan.off.includes(id));
    return ok(new Trials(plan, rules));
  }

  next(trial: number): PlannedTrial {
    const account = this.accounts.reduce((best, each) => (dueAt(each) < dueAt(best) ? each : best));
    const charge = (events: number) => {
      account.runs++;
      account.events += events + BUILDING_EVENTS;
    };
    return { ...this.job(trial, account.base, account.planned++ === 0), charge };
  }

  private job(trial: number, base: Base, isFirst: boolean): Omit<PlannedTrial, 'charge'> {
    const { goal, seed, scenario } = this.plan;
    const rng = Rng.fromSeed(seed).fork(`trial/${trial}`);
    const plain = scenario ?? this.prepared(this.varied(base, isFirst, rng));
    // Without a control, nothing would tell a find from what the strain does by itself.
    const isStrained = scenario === null && this.rules.length > 0 && !isFirst && rng.chance(1, 3);
    const drawn = isStrained ? strained(plain, rng) : plain;
    const nemesis = base.use !== 'script';
    // With a fault of its own a system breaks more than what the rule guards.
    const remedies = scenario === null && this.rules.some(({ given }) => given !== undefined);
    const job: HuntJob = {
      scenario: { ...drawn, seed: rng.below(SEEDS), rules: this.switched(drawn.rules, false), beats: [] },
      goal,
      nemesis,
      // Whoever brings a scenario and no rule asks about that very cluster.
      asGiven: scenario !== null && this.rules.length === 0,
      // The nemesis heals within seconds, and no lag would grow beyond that.
      hold:
        goal.on === 'lag'
          ? { percent: rng.below(100), us: Math.ceil(goal.aboveMs) * US_PER_MS + US_PER_S }
          : undefined,
      checks: remedies ? this.rules.flatMap(({ guards }) => guards) : undefined,
      control: this.rules.length === 0 ? null : this.switched(drawn.rules, true),
    };
    return { job, plain: plain.config };
  }

  /** A script's first trial differs from the story only in its seed. */
  private varied({ scenario, use }: Base, isFirst: boolean, rng: Rng): ScenarioDoc {
    if (use === 'steady') return scenario;
    if (use === 'nemesis') return forNemesis(shortened(scenario), rng);
    const others = this.accounts.flatMap(({ base }) => (base.use === 'script' ? base.scenario : []));
    if (isFirst) return shortened(scenario);
    return rng.chance(1, 2) ? withOneIncident(scenario, rng) : vary(shortened(scenario), others, rng);
  }

  /** A story of the library, with no rule off but the plan's, and with the settings without which those do not matter. */
  private prepared(story: ScenarioDoc): ScenarioDoc {
    const scenario = { ...story, rules: { ...story.rules, off: [] } };
    const given = this.rules.flatMap((rule) => rule.given ?? []);
    const set = given.length === 0 ? ok(scenario) : setPaths(scenario, given);
    return set.ok ? set.value : scenario;
  }

  private switched(rules: RuleSet, on: boolean): RuleSet {
    return this.rules.reduce((each, { id }) => withRule(each, id, on), rules);
  }
}

/** The events that a base will have had in the middle of its next trial, per share: the lowest goes next. */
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
