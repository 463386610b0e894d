import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { errorWithoutSecrets, withoutSecretsInText } from '../../model/secrets.ts';
import { parseTimedCommand } from '../actions/parse-action.ts';
import { sortCommands } from './commands.ts';
import type { ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';
import { parseScenario } from './parse.ts';
import { withRuleSwitched } from '../rules/index.ts';
import { setScenarioFields } from './set-fields.ts';
import { whySinkIsUnfit } from './sinks.ts';
import { omitDefaults } from './omit-defaults.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { SimTime } from '../../model/time.ts';
import { formatSeconds, formatTimedCommand } from '../actions/index.ts';
import { headlessEndTime, settleTimeUs } from './continuation.ts';

/**
 * The changes that make a variant of a scenario for comparison. The seed and the length stay the same unless `set` names them, so that both
 * runs get the same client requests.
 */
export interface VariantChanges {
  /** Field assignments, each as `path=value`. */
  readonly set: readonly string[];
  /** The ids of rules to switch on or off. An entry may list several, separated by commas. */
  readonly on: readonly string[];
  readonly off: readonly string[];
  /** Commands to add, such as `at=5s kill process=store-1`. */
  readonly do: readonly string[];
}

const CHANGE_KINDS = ['set', 'on', 'off', 'do'] as const;

export const NO_VARIANT_CHANGES: VariantChanges = { set: [], on: [], off: [], do: [] };

/** The document with the changes; fails with one line that names the change. */
export function applyVariantChanges(start: ScenarioDoc, changes: VariantChanges): Result<ScenarioDoc> {
  let scenario = start;
  if (changes.set.length > 0) {
    const updatedScenario = setScenarioFields(scenario, changes.set);
    if (!updatedScenario.ok)
      return fail(
        errorWithoutSecrets(
          changes.set.join('\n'),
          `--set ${changes.set.length === 1 ? `${changes.set[0]}: ` : ''}${updatedScenario.error}`,
        ),
      );
    scenario = updatedScenario.value;
  }
  for (const ruleState of ['on', 'off'] as const) {
    for (const rule of changes[ruleState]) {
      const rules = rule
        .split(',')
        .reduce((set, id) => withRuleSwitched(set, id, ruleState === 'on'), scenario.rules);
      const parsedScenario = parseScenario(omitDefaults({ ...scenario, rules }));
      if (!parsedScenario.ok) return fail(`--${ruleState} ${rule}: ${parsedScenario.error}`);
      scenario = parsedScenario.value;
    }
  }
  for (const text of changes.do) {
    const command = parseTimedCommand(text);
    if (!command.ok) return fail(errorWithoutSecrets(text, `--do ${JSON.stringify(text)}: ${command.error}`));
    const unfit = whySinkIsUnfit(command.value.action, command.value.at, scenario);
    if (unfit !== null) return fail(`--do ${JSON.stringify(text)}: ${unfit}`);
    if (scenario.commands.length >= LIMITS.commands) return fail(`--do: at most ${LIMITS.commands} commands`);
    scenario = {
      ...scenario,
      commands: sortCommands([...scenario.commands, { at: command.value.at, ...command.value.action }]),
    };
  }
  return ok(scenario);
}

/**
 * Sets the length of a run that was changed from `start`, so that every added command happens. Without `until`, the run goes on until the
 * last one has had time to settle. With `until`, or if the change has set the length, a command after the end is refused.
 */
export function withRoomForCommands(
  start: Pick<ScenarioDoc, 'commands' | 'untilUs'>,
  changed: ScenarioDoc,
  until: SimTime | null,
  moment: SimTime | null = null,
): Result<ScenarioDoc> {
  const untilUs = until ?? headlessEndTime(changed, moment);
  const last = changed.commands.findLast(
    (command) => command.at >= untilUs && !start.commands.some((own) => isDeepEqual(own, command)),
  );
  const hasExplicitEnd = until !== null || changed.untilUs !== start.untilUs;
  if (last !== undefined && !hasExplicitEnd)
    return ok({ ...changed, untilUs: Math.min(LIMITS.untilUs, last.at + settleTimeUs(changed.config)) });
  if (last === undefined || last.at === untilUs) return ok({ ...changed, untilUs });
  const text = withoutSecretsInText(formatTimedCommand({ at: last.at, action: last }));
  return fail(
    `${JSON.stringify(text)} comes after the run's end at ${formatSeconds(untilUs)}; expected an earlier time or a longer run`,
  );
}

/** Returns the runs of a comparison, each lengthened to the other's end if that one has a command after its own. */
export function withRoomForEachOther(a: ScenarioDoc, b: ScenarioDoc): [ScenarioDoc, ScenarioDoc] {
  const extendToMatch = (own: ScenarioDoc, other: ScenarioDoc) =>
    other.commands.some(({ at }) => at >= own.untilUs && at < other.untilUs) &&
    !isDeepEqual(own.commands, other.commands)
      ? { ...own, untilUs: other.untilUs }
      : own;
  return [extendToMatch(a, b), extendToMatch(b, a)];
}

/** Reads `--off R-SORT --set workload.threads=8`, the flags of the headless runner. */
export function parseChanges(text: string): Result<VariantChanges> {
  const words = splitWords(text);
  if (!words.ok) return words;
  const changes: Record<(typeof CHANGE_KINDS)[number], string[]> = { set: [], on: [], off: [], do: [] };
  for (let i = 0; i < words.value.length; i += 2) {
    const flag = words.value[i] ?? '';
    const value = words.value[i + 1];
    const kind = CHANGE_KINDS.find((each) => `--${each}` === flag);
    if (kind === undefined) return fail(`expected --set, --on, --off or --do, got ${JSON.stringify(flag)}`);
    if (value === undefined) return fail(`${flag}: its value is missing`);
    changes[kind].push(value);
  }
  return ok(changes);
}

/** Inverse of {@link parseChanges}. */
export function formatChanges(changes: VariantChanges): string {
  return CHANGE_KINDS.flatMap((kind) => changes[kind].map((value) => `--${kind} ${shellQuote(value)}`)).join(
    ' ',
  );
}

export function shellQuote(value: string): string {
  if (value !== '' && !/[\s"']/.test(value)) return value;
  // As in a shell, a single quote is written by switching to double quotes within the word.
  return value
    .split("'")
    .map((part) => `'${part}'`)
    .join(`"'"`);
}

/** Splits text into words as a shell does: spaces inside quotes do not split. */
export function splitWords(text: string): Result<readonly string[]> {
  const words: string[] = [];
  let word: string | null = null;
  let quote = '';
  for (const char of text) {
    if (quote !== '') {
      if (char === quote) quote = '';
      else word = (word ?? '') + char;
    } else if (char === '"' || char === "'") {
      quote = char;
      word ??= '';
    } else if (/\s/.test(char)) {
      if (word !== null) words.push(word);
      word = null;
    } else {
      word = (word ?? '') + char;
    }
  }
  if (quote !== '') return fail(`a closing ${quote} is missing`);
  if (word !== null) words.push(word);
  return ok(words);
}
