import { firstDifferingTime } from '../scenario/document/commands.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { StoryTopicId } from '../scenario/library/catalogue.ts';
import { CATALOGUE, topicOfStory } from '../scenario/library/catalogue.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { CAPTURE_RULES } from '../scenario/rules/capture.ts';
import { CDC_RULES } from '../scenario/rules/cdc.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULES } from '../scenario/rules/index.ts';
import { RECOVERY_RULES } from '../scenario/rules/recovery.ts';
import { SCHEMA_RULES } from '../scenario/rules/schemas.ts';
import { STREAM_RULES } from '../scenario/rules/streaming.ts';
import { TIMESTAMP_RULES } from '../scenario/rules/timestamps.ts';
import { TXN_RULES } from '../scenario/rules/txn.ts';
import { type RandomScenarioOutline, RANDOM_SCENARIO_OUTLINES, outlinesForTopics } from './draw/outlines.ts';
import { EXCLUDED_SETTING_VALUES } from './draw/settings.ts';
import { commandKindOf } from './job.ts';
import { canRulesApplyToScenario } from './features.ts';

/** A source of a hunt's trials. `share` is its part of the budget, relative to the other sources. */
export type TrialSource = { readonly share: number } & (
  | {
      /**
       * How trials use the scenario. `script`: its commands and load are varied. `nemesis`: all or the first of its commands run, with
       * random faults added. `steady`: it runs as given, with random faults added.
       */
      readonly use: 'script' | 'nemesis' | 'steady';
      readonly scenario: ScenarioDoc;
    }
  /** Trials on the clusters of these example scenarios, each under a light load and with one random fault or operation, or both. */
  | { readonly use: 'incidents'; readonly scenarios: readonly ScenarioDoc[] }
  /** Trials on random scenarios, drawn from each of these outlines in turn. */
  | { readonly use: 'drawn'; readonly plots: readonly RandomScenarioOutline[] }
  /** Trials on small clusters in which operations on Regions overlap with faults. */
  | { readonly use: 'races' }
  /** Trials that branch off earlier trials of the kind `of`, at a code branch (coverage point) that few trials have reached. */
  | { readonly use: 'leads'; readonly of: 'drawn' | 'races' }
);

/** Pairs each group of rules with the library topic that it is about, regardless of which stories show the rules. */
const RULES_BY_TOPIC: readonly (readonly [StoryTopicId, readonly RuleSpec[]])[] = [
  ['timestamps', TIMESTAMP_RULES],
  ['txn', TXN_RULES],
  ['disaster', RECOVERY_RULES],
  ['capture', [...CDC_RULES, ...CAPTURE_RULES]],
  ['streaming', STREAM_RULES],
  ['schemas', SCHEMA_RULES],
];

/** How a hunt with rules switched off divides its budget among the kinds of trial, in percent. */
const SOURCE_SHARES_PERCENT = { script: 22, nemesis: 8, incidents: 35, drawn: 35 };
/**
 * The percentage of the budget that a hunt with all safety rules on spends on racing Region operations against faults. The rest goes to
 * random scenarios.
 */
const RACES_PERCENT = 20;
/**
 * The percentage of trials' budget that goes to branching off earlier trials. It applies both to random scenarios and to races of Region
 * operations.
 */
const LEADS_PERCENT = 30;

/**
 * The fewest commands that an example scenario must have for a similar one to count as its copy. Shorter lists may resemble each other by
 * chance.
 */
const TELLING_COMMANDS = 3;
/** A scenario with up to this many extra commands still counts as a copy of another. */
const ADDED_MAX = 2;

/**
 * Returns the sources of trials for a hunt with these protocol rules off: random scenarios, plus the stories that have the feature which
 * the rules need, or else the stories of the rules' topics. Stories of other rules with the same guarding checks get a larger share. A
 * rule's own story, or a copy of its script, is never included: that would be a replay, not a search. With no rule off, there are only
 * random scenarios and races of Region operations.
 */
export function trialSourcesFor(rules: readonly RuleSpec[]): readonly TrialSource[] {
  if (rules.length === 0)
    return [
      ...withLeads({ use: 'drawn', plots: RANDOM_SCENARIO_OUTLINES, share: 100 - RACES_PERCENT }),
      ...withLeads({ use: 'races', share: RACES_PERCENT }),
    ];

  const ruleScenarios = scenariosOf(rules.map(({ story }) => story));
  const isAllowed = (scenario: ScenarioDoc) =>
    canRulesApplyToScenario(rules, scenario) &&
    !hasUnsafeSetting(scenario, rules) &&
    !ruleScenarios.some((story) => story === scenario || copies(scenario, story));
  const topics = rules.flatMap(topicsOf);

  const isByFeature = rules.every(({ needs }) => needs !== undefined);

  const scriptedSources = scenariosOf(
    CATALOGUE.filter(({ group }) => isByFeature || topics.includes(group)).map(({ id }) => id),
  )
    .filter(isAllowed)
    .map((scenario) => ({ scenario, share: kinship(scenario, rules) }))
    .sort((a, b) => b.share - a.share);
  const shares = scriptedSources.reduce((sum, { share }) => sum + share, 0);
  const stories = (use: 'script' | 'nemesis') =>
    scriptedSources.map(({ scenario, share }): TrialSource => ({
      scenario,
      use,
      share: (SOURCE_SHARES_PERCENT[use] * share) / shares,
    }));
  const scenarios = scriptedSources.flatMap(({ scenario, share }) =>
    Array<ScenarioDoc>(share).fill(scenario),
  );
  return [
    ...stories('script'),
    ...stories('nemesis'),
    ...(scenarios.length === 0
      ? []
      : [{ use: 'incidents', scenarios, share: SOURCE_SHARES_PERCENT.incidents } as const]),
    ...withLeads({ use: 'drawn', plots: outlinesForTopics(topics), share: SOURCE_SHARES_PERCENT.drawn }),
  ];
}

/** True if a story has an unsafe setting that `rules` do not need. Its trials would then fail even with those rules on. */
function hasUnsafeSetting({ config }: ScenarioDoc, rules: readonly RuleSpec[]): boolean {
  const neededSettings = rules.flatMap(({ given = [] }) => given);
  return Object.entries(config).some(([group, settings]: [string, object]) =>
    Object.entries(settings).some(([name, value]) => {
      const setting = `${group}.${name}=${String(value)}`;
      return setting in EXCLUDED_SETTING_VALUES && !neededSettings.includes(`config.${setting}`);
    }),
  );
}

function withLeads(base: TrialSource & { readonly use: 'drawn' | 'races' }): readonly TrialSource[] {
  return [
    { ...base, share: (base.share * (100 - LEADS_PERCENT)) / 100 },
    { use: 'leads', of: base.use, share: (base.share * LEADS_PERCENT) / 100 },
  ];
}

function topicsOf(rule: RuleSpec): readonly StoryTopicId[] {
  const area = RULES_BY_TOPIC.flatMap(([topic, rules]) => (rules.includes(rule) ? topic : []));
  return [...area, topicOfStory(rule.story) ?? []].flat();
}

/**
 * Returns a story's weight in a search for failures with `rules` switched off. It is 4 if the story demonstrates a rule with the same first
 * guarding check as one of `rules`, 2 if they share any guarding check, and otherwise 1.
 */
function kinship({ id }: ScenarioDoc, rules: readonly RuleSpec[]): number {
  const storyRules = RULES.filter(({ story }) => story === id);
  const hasRelatedRule = (akin: (a: RuleSpec, b: RuleSpec) => boolean) =>
    storyRules.some((a) => rules.some((b) => akin(a, b)));
  if (hasRelatedRule((a, b) => a.guards[0] === b.guards[0])) return 4;
  return hasRelatedRule((a, b) => a.guards.some((guard) => b.guards.includes(guard))) ? 2 : 1;
}

function scenariosOf(ids: readonly string[]): readonly ScenarioDoc[] {
  return [...new Set(ids)].flatMap((id) => libraryDoc(id) ?? []);
}

/**
 * True if `scenario` is nearly a copy of the given story: it has the same commands, or the same kinds of command in the same order and few
 * others.
 */
function copies(scenario: ScenarioDoc, { commands }: ScenarioDoc): boolean {
  if (commands.length < TELLING_COMMANDS)
    return commands.length > 0 && firstDifferingTime(scenario.commands, commands) === Infinity;
  const kinds = commands.map(commandKindOf);
  const matchedKindCount = scenario.commands.reduce(
    (count, command) => count + Number(commandKindOf(command) === kinds[count]),
    0,
  );
  return matchedKindCount === kinds.length && scenario.commands.length <= kinds.length + ADDED_MAX;
}

/**
 * Returns the id of the story that is known to fail without the protocol rule that a hunt switches off; {@link trialSourcesFor} excludes
 * that story. Null if there is none, if several rules are off, or if the hunt is given a scenario.
 */
export function storyExcludedFromHunt({
  off,
  scenario,
}: {
  readonly off: readonly string[];
  readonly scenario: unknown;
}): string | null {
  const story =
    off.length === 1 && scenario === null ? (RULES.find(({ id }) => id === off[0])?.story ?? '') : '';
  return story === '' ? null : story;
}
