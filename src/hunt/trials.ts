import { must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { Rng } from '../base/rng.ts';
import type { RuleSet } from '../model/config.ts';
import { US_PER_MS, US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { setPaths } from '../scenario/document/set.ts';
import { didYouMean } from '../scenario/nearest.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULE_IDS, RULES, withRule } from '../scenario/rules/index.ts';
import type { Bases } from './bases.ts';
import { basesFor } from './bases.ts';
import type { HuntJob } from './job.ts';
import type { HuntPlan } from './state.ts';
import { vary } from './vary.ts';

/** Some stories allow two minutes, and have shown everything after a few seconds. */
const STORY_MAX_US = 20 * US_PER_S;
const SEEDS = 1_000_000;
/** One trial in so many is the nemesis's, where there are scripts to vary. */
const NEMESIS_EVERY = 3;

/** Makes the job of each trial from the plan and the trial's number. */
export class Trials {
  private readonly bases: Bases;

  private constructor(
    private readonly plan: HuntPlan,
    private readonly rules: readonly RuleSpec[],
  ) {
    const { scenario } = plan;
    this.bases = scenario === null ? basesFor(rules) : { scripted: [], loaded: [scenario] };
  }

  static of(plan: HuntPlan): Result<Trials> {
    const unknown = plan.off.find((id) => !RULE_IDS.includes(id));
    if (unknown !== undefined)
      return fail(`no rule ${JSON.stringify(unknown)}${didYouMean(unknown, RULE_IDS) || '; try rules'}`);
    const rules = RULES.filter(({ id }) => plan.off.includes(id));
    return ok(new Trials(plan, rules));
  }

  job(trial: number): HuntJob {
    const { goal, seed, scenario } = this.plan;
    const rng = Rng.fromSeed(seed).fork(`trial/${trial}`);
    const { base, nemesis } = this.choose(trial, rng);
    const doc = scenario === null ? this.prepared(base) : base;
    // With a fault of its own a system breaks more than what the rule guards.
    const remedies = scenario === null && this.rules.some(({ given }) => given !== undefined);
    return {
      doc: { ...doc, seed: rng.below(SEEDS), rules: this.switched(doc.rules, false), beats: [] },
      goal,
      nemesis,
      // The nemesis heals within seconds, and no lag would grow beyond that.
      hold:
        goal.on === 'lag'
          ? { percent: rng.below(100), us: Math.ceil(goal.aboveMs) * US_PER_MS + US_PER_S }
          : undefined,
      checks: remedies ? this.rules.flatMap(({ guards }) => guards) : undefined,
      control: this.rules.length === 0 ? null : this.switched(doc.rules, true),
    };
  }

  private choose(trial: number, rng: Rng): { readonly base: ScenarioDoc; readonly nemesis: boolean } {
    const { scripted, loaded } = this.bases;
    if (scripted.length === 0) return { base: inTurn(loaded, trial), nemesis: true };
    const round = Math.floor(trial / NEMESIS_EVERY);
    if (trial % NEMESIS_EVERY === NEMESIS_EVERY - 1) {
      const base = round % 2 === 0 ? inTurn(loaded, round / 2) : inTurn(scripted, (round - 1) / 2);
      return { base: round % 2 === 0 ? base : shortened(base), nemesis: true };
    }
    const turn = trial - round;
    const base = shortened(inTurn(scripted, turn));
    return { base: turn < scripted.length ? base : vary(base, rng), nemesis: false };
  }

  /** A story of the library, with no rule off but the plan's, and with the settings without which those do not matter. */
  private prepared(story: ScenarioDoc): ScenarioDoc {
    const doc = { ...story, rules: { ...story.rules, off: [] } };
    const given = this.rules.flatMap((rule) => rule.given ?? []);
    const set = given.length === 0 ? ok(doc) : setPaths(doc, given);
    return set.ok ? set.value : doc;
  }

  private switched(rules: RuleSet, on: boolean): RuleSet {
    return this.rules.reduce((each, { id }) => withRule(each, id, on), rules);
  }
}

function inTurn(docs: readonly ScenarioDoc[], turn: number): ScenarioDoc {
  return must(docs[turn % docs.length], 'a story to start from');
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
