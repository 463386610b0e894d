import { must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { runTrial } from '../engine/index.ts';
import { invalidFaultError } from '../headless/commands.ts';
import type { SimTime } from '../model/time.ts';
import { parseDuration } from '../model/time.ts';
import { TIMERS_BY_NAME, TIMERS_NAMES } from '../model/timers.ts';
import { newScenario } from '../scenario/builder/presets.ts';
import { authorshipAgainst, NO_CLICKS } from '../scenario/document/authorship.ts';
import { originalScenarioOf } from '../scenario/library/original.ts';
import { scenarioOfAddress } from '../scenario/link/address.ts';
import type { PageAddress, Link } from '../scenario/link/address.ts';
import type { LinkOrigin, Viewpoint } from '../scenario/link/viewpoint.ts';
import { UNKNOWN_LINK_ORIGIN, NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { libraryDoc, libraryList } from '../scenario/library/index.ts';
import { LIMITS } from '../scenario/document/limits.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import { parseScenarioText } from '../scenario/document/parse.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { applyVariantChanges, withRoomForCommands } from '../scenario/document/variant.ts';
import { scaleTimeToTimers, withTimers } from '../scenario/document/with-timers.ts';
import { RULES_GUARDED_BY_CHECKS, storyShowsRule } from '../scenario/rules/index.ts';
import { isScenarioForRule, withAndWithoutRule } from '../scenario/rules/with-and-without.ts';
import { addFieldPathHintToError } from '../scenario/trade-off/fields.ts';
import type { Args, FlagsByName } from './args.ts';
import type { Io } from './io.ts';
import { readLink } from './link.ts';
import { DEFAULT_RUN } from '../scenario/document/defaults.ts';

/** The arguments of a command that takes one scenario. */
export const ONE_SCENARIO_USAGE = {
  usage: ['<scenario>'],
  arguments: { '<scenario>': 'A built-in scenario, a JSON file, or a link.' },
  words: [1, 1],
} as const;

/** The flags that change a scenario, shared by most commands that take one. */
export const SCENARIO_FLAGS = {
  '--timers': {
    value: 'NAME',
    about:
      "Use production timeouts, or the shortened ones of the built-in scenarios: production or fast. The scenario's script is stretched or shrunk tenfold to match; times in other flags are taken as given.",
  },
  '--until': {
    value: 'TIME',
    about: "Set the scenario's length in simulated time, such as 60s (at most 1h).",
  },
  '--seed': { value: 'N', about: "Use this seed instead of the scenario's own." },
  '--set': {
    value: 'PATH=VALUE',
    repeats: true,
    about: 'Set a field of the document, such as workload.threads=8.',
  },
  '--off': { value: 'RULE', repeats: true, about: 'Disable a safety rule; `raftide rules` lists them.' },
  '--on': { value: 'RULE', repeats: true, about: 'Enable a safety rule.' },
  '--do': {
    value: 'COMMAND',
    repeats: true,
    about: "Add an action with its time, such as 'at=5s splitRegion region=3'; `raftide actions` lists them.",
  },
} satisfies FlagsByName;

/** Flags of the commands that show one run, which may be a seed of `sweep --nemesis`. */
export const ONE_RUN_FLAGS: FlagsByName = {
  ...SCENARIO_FLAGS,
  '--nemesis': { about: 'Add the random faults and actions that `sweep --nemesis` adds for this seed.' },
};

export interface LoadedScenario {
  readonly scenario: ScenarioDoc;
  readonly viewpoint: Viewpoint;
  /**
   * What the scenario's link says about the run that its sender saw, such as the release and fingerprints. `UNKNOWN_LINK_ORIGIN` if there is no link,
   * or if flags change the run.
   */
  readonly origin: LinkOrigin;
  readonly droppedSecrets?: readonly string[] | undefined;
  /** The step of the built-in course that the link points to, if the scenario was loaded from such a link. */
  readonly step?: PageAddress;
  /**
   * True if a command that the engine refuses is not an error. That holds for the random faults of `--nemesis`, and for a link to an
   * alternative remedy, which may have made a later command needless.
   */
  readonly allowsRefusals?: boolean;
  readonly isFile?: boolean;
}

const NO_LINK = { viewpoint: NO_VIEWPOINT, origin: UNKNOWN_LINK_ORIGIN };
/**
 * Flags that change what happens in a run. With any of them, the run is no longer compared with the fingerprints in its link. `onTimers`
 * does the same for `--timers`.
 */
const CHANGING_FLAGS = ['--seed', '--set', '--on', '--off', '--do'];

interface LoadOptions {
  /**
   * If true, and the link's `break` parameter names a protocol rule, that rule is switched off before flags are applied. By default the
   * link's scenario is loaded as saved.
   */
  readonly breaksRule?: boolean;
  /** The ids of the checks that judge the run when `--nemesis` is given. */
  readonly checks?: readonly string[] | undefined;
}

/** Loads the scenario that `word` names (a library id, a JSON file or a link), and applies the flags to it. */
export async function loadScenario(
  word: string,
  args: Args,
  io: Io,
  { breaksRule = false }: LoadOptions = {},
): Promise<Result<LoadedScenario>> {
  const savedScenario = await find(word, io);
  const foundScenario =
    savedScenario.ok && breaksRule ? withoutBrokenRule(savedScenario.value, io) : savedScenario;
  if (!foundScenario.ok) return foundScenario;
  const { droppedSecrets } = foundScenario.value;
  if (droppedSecrets !== undefined)
    io.err(
      `warning: a password, key or token was dropped from ${droppedSecrets.join(', ')}, since links are shared\n`,
    );
  const scenarioWithTimers = onTimers(foundScenario.value, args, io);
  if (!scenarioWithTimers.ok) return scenarioWithTimers;
  const scenario = override(scenarioWithTimers.value, args);
  if (!scenario.ok) return scenario;
  const faultError = invalidFaultError(scenario.value);
  if (faultError !== null) return fail(faultError);
  const origin = CHANGING_FLAGS.some((flag) => args.has(flag))
    ? UNKNOWN_LINK_ORIGIN
    : scenarioWithTimers.value.origin;
  const { viewpoint } = scenarioWithTimers.value;
  const original = originalScenarioOf(
    scenarioWithTimers.value.scenario,
    viewpoint.clicks,
    viewpoint.captioned,
  );
  return ok({
    ...scenarioWithTimers.value,
    scenario: scenario.value,
    viewpoint: { ...viewpoint, ...authorshipAgainst(original, scenario.value.commands) },
    origin,
    allowsRefusals: viewpoint.tries !== undefined && !args.has('--do'),
  });
}

/**
 * If a link's `break` parameter names a protocol rule, switches that rule off. It does so in the link's own scenario if that is one for the
 * rule, and otherwise loads the rule's example scenario.
 */
function withoutBrokenRule(source: LoadedScenario, io: Io): Result<LoadedScenario> {
  const rule = RULES_GUARDED_BY_CHECKS.find(({ id }) => id === source.viewpoint.brokenRule);
  if (rule === undefined) return ok(source);
  const isForRule = isScenarioForRule(rule, source.scenario);
  const ruleVariants = withAndWithoutRule(
    rule,
    (isForRule ? null : libraryDoc(rule.story)) ?? source.scenario,
  );
  if (!ruleVariants.ok) return ruleVariants;
  io.err(`note: the link shows ${isForRule ? 'this run' : rule.story} without ${rule.id}\n`);
  return ok({ ...source, scenario: ruleVariants.value.broken, origin: UNKNOWN_LINK_ORIGIN });
}

/** Converts the scenario to the set of timeouts and intervals that `--timers` names: production or fast. */
function onTimers(source: LoadedScenario, args: Args, io: Io): Result<LoadedScenario> {
  const timersFlag = args.value('--timers');
  if (timersFlag === null) return ok(source);
  const name = TIMERS_NAMES.find((each) => each === timersFlag);
  if (name === undefined)
    return fail(`--timers: expected production or fast, got ${JSON.stringify(timersFlag)}`);
  const timers = TIMERS_BY_NAME[name];
  const { scenario, viewpoint } = source;
  const scenarioTimers = timersInUseOf(scenario);
  if (scenarioTimers.timers === timers) return ok(source);
  if (!scenarioTimers.canSwitch) {
    io.err('note: an imported cluster keeps its own timeouts\n');
    return ok(source);
  }
  if (name === 'production' && storyShowsRule(scenario.id))
    io.err(
      `note: ${scenario.id} depends on a race under shortened timeouts; with production timeouts the race may not happen\n`,
    );
  const at = viewpoint.at === null ? null : scaleTimeToTimers(scenario, timers, viewpoint.at);
  return ok({
    ...source,
    scenario: withTimers(scenario, timers),
    viewpoint: { ...viewpoint, at },
    origin: UNKNOWN_LINK_ORIGIN,
  });
}

/**
 * Loads the scenario of the command line. With `--nemesis` it gets all the commands that a sweep adds for its seed, and ends where that
 * sweep's run does.
 */
export async function loadScenarioWithNemesis(
  args: Args,
  io: Io,
  options: LoadOptions = {},
): Promise<Result<LoadedScenario>> {
  const source = await loadScenario(args.positional[0] ?? '', args, io, options);
  if (!source.ok || !args.has('--nemesis')) return source;
  const trial = runTrial(source.value.scenario, {
    nemesis: true,
    checks: options.checks,
    keepScenario: true,
  });
  if (!trial.ok) return trial;
  const { failure } = trial.value;
  const trialScenario = must(trial.value.scenario, 'the document of a trial');
  const scenario = { ...trialScenario, stopOnViolation: true };
  const viewpoint = { ...source.value.viewpoint, at: failure?.at ?? source.value.viewpoint.at, ...NO_CLICKS };
  return ok({ ...source.value, scenario, viewpoint, origin: UNKNOWN_LINK_ORIGIN, allowsRefusals: true });
}

function linked({ address, origin, droppedSecrets }: Link): Result<LoadedScenario> {
  const { kind } = address;
  if (kind === 'layouts' || kind === 'hunt')
    return fail(`link: expected one run; this link is for \`raftide ${kind}\``);
  const scenario = scenarioOf(address);
  if (scenario === null) return fail('link: expected a run, or a lesson such as #/design/basics');
  return ok({
    scenario,
    viewpoint: kind === 'run' ? address.viewpoint : NO_VIEWPOINT,
    origin,
    droppedSecrets,
    ...(kind === 'path' && { step: address }),
  });
}

function scenarioOf(address: PageAddress): ScenarioDoc | null {
  return address.kind === 'new' ? newScenario('') : scenarioOfAddress(address);
}

async function find(word: string, io: Io): Promise<Result<LoadedScenario>> {
  const link = await readLink(word, io);
  if (!link.ok) return link;
  if (link.value !== null) return linked(link.value);
  const story = libraryDoc(word);
  if (story !== null) return ok({ ...NO_LINK, scenario: story });
  const file = await io.readFile(word, LIMITS.fileBytes);
  if ('problem' in file) {
    const looksLikeFile = /[/\\]|\.json$/.test(word);
    if (looksLikeFile) return fail(`${word}: ${file.problem}`);
    const ids = libraryList().map((entry) => entry.id);
    return fail(
      `no scenario, file or link ${JSON.stringify(word)}${didYouMean(word, ids) || `; the built-in scenarios are ${ids.join(', ')}`}`,
    );
  }
  const scenario = parseScenarioText(word, file.text);
  return scenario.ok
    ? ok({
        ...NO_LINK,
        viewpoint: { ...NO_VIEWPOINT, ...scenario.authorship },
        scenario: scenario.value,
        droppedSecrets: scenario.droppedSecrets,
        isFile: true,
      })
    : scenario;
}

function override({ scenario: start, viewpoint, isFile }: LoadedScenario, args: Args): Result<ScenarioDoc> {
  const changedScenario = applyVariantChanges(start, {
    set: args.all('--set'),
    on: args.all('--on'),
    off: args.all('--off'),
    do: args.all('--do'),
  });
  if (!changedScenario.ok)
    return fail(addFieldPathHintToError(start, args.all('--set'), changedScenario.error));
  let scenario = changedScenario.value;
  const seed = args.value('--seed');
  if (seed !== null) {
    if (!/^\d+$/.test(seed) || !Number.isSafeInteger(Number(seed))) {
      return fail(
        `--seed: expected a whole number from 0 to ${Number.MAX_SAFE_INTEGER}, got ${JSON.stringify(seed)}`,
      );
    }
    scenario = { ...scenario, seed: Number(seed) };
  }
  const until = readTimeFlag('--until', args);
  if (!until.ok) return until;
  // A file that gives no length ends after its own commands too.
  const isOpenEnded = isFile === true && until.value === null && scenario.untilUs === DEFAULT_RUN.untilUs;
  return withRoomForCommands(
    isOpenEnded ? { ...start, commands: [] } : start,
    scenario,
    until.value,
    viewpoint.at,
  );
}

/** Parses the simulated time of a flag such as `--until 60s`; null if the flag is not given. */
export function readTimeFlag(flag: string, args: Args, least = 1): Result<SimTime | null> {
  const text = args.value(flag);
  if (text === null) return ok(null);
  const at = parseDuration(text);
  if (at === null || at < least || at > LIMITS.untilUs)
    return fail(`${flag}: expected a duration such as 60s, at most 1h, got ${JSON.stringify(text)}`);
  return ok(at);
}
