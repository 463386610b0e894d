import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import { PD_OPTIONS, type PdOption, pdOptionPath } from '../../model/settings/pd-options.ts';
import { STORE_OPTIONS, type StoreOption, storeOptionSpec } from '../../model/settings/store-options.ts';
import type { Setting } from '../../model/settings/setting.ts';
import { parseDuration, US_PER_MS, US_PER_S } from '../../model/time.ts';
import { formatAction, formatSeconds } from '../actions/index.ts';
import { isCaptureFaultOrRepair } from '../document/baselines.ts';
import { isContinueRunCommand } from '../document/continuation.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { isImportedState } from '../document/imported-state.ts';
import { setScenarioFields } from '../document/set-fields.ts';
import meanings from './meanings.json' with { type: 'json' };
import { variableSinkUriParams } from './sink-fields.ts';

/** A field of a document that a trade-off can vary. */
export interface VariableField {
  readonly path: string;
  readonly value: number | boolean | string;
  /** The field's description in English. For a field of a command, the command's text. */
  readonly meaning: string;
  /** The declaration of the field, if it is a server setting. */
  readonly setting?: Setting<unknown>;
  /** The action that changes the setting while the cluster runs, with the setting's real name; absent if there is none. */
  readonly online?: OnlineSetting | undefined;
}

type OnlineSetting =
  | { readonly do: 'storeConfig'; readonly name: StoreOption }
  | { readonly do: 'pdConfig'; readonly name: PdOption };

const ONLINE_BY_PATH = new Map<string, OnlineSetting>([
  ...STORE_OPTIONS.map((name) => [storeOptionSpec(name).path, { do: 'storeConfig', name }] as const),
  ...PD_OPTIONS.map((name) => [pdOptionPath(name), { do: 'pdConfig', name }] as const),
]);

/** The description of each field, by keys such as `raft.tickUs`, `bank.threads` or `changefeed.spans`. */
const MEANINGS: Readonly<Record<string, string>> = meanings;

const PROPOSED_MAX = 6;

/** Matches the numeric fields that are ids, over which a curve would mean nothing. */
const ID_FIELD_PATTERN = /^(region|store|node|from|to|into|table)$/;

/** The round values to propose: 1, 2, 5, 10 and so on, up to the largest setting. */
const ROUND_VALUES = Array.from({ length: 13 }, (_, zeros) =>
  [1, 2, 5].map((digit) => Number(`${digit}e${zeros}`)),
).flat();

export function variableFieldsOf({ config, workload, cluster, commands }: ScenarioDoc): VariableField[] {
  const { azs: zones, distances = [] } = cluster;
  const roundTrips = distances.map(({ roundTripUs }, i) => ({
    path: `cluster.distances.${i}.roundTripUs`,
    value: roundTripUs,
    meaning: 'The round-trip time between two zones: twice the one-way latency.',
  }));
  // If every pair of zones has its own distance, the default one has no effect.
  const hasAllPairs = distances.length > 0 && 2 * distances.length === zones.length * (zones.length - 1);
  const settings = Object.entries(SETTINGS).flatMap(([group, all]) =>
    Object.entries<Setting<unknown>>(all)
      .filter(([, { kind }]) => kind.type !== 'some')
      .map(([name, setting]) => ({
        path: `config.${group}.${name}`,
        value: Reflect.get(config[group as keyof typeof SETTINGS], name) as VariableField['value'],
        meaning: MEANINGS[`${group}.${name}`] ?? '',
        setting,
        online: ONLINE_BY_PATH.get(`config.${group}.${name}`),
      })),
  );
  const meaningLookupFor = (kind: string) => (name: string) => MEANINGS[`${kind}.${name}`] ?? '';
  return [
    ...roundTrips,
    ...settings.filter(({ path }) => !hasAllPairs || path !== 'config.net.crossAzUs'),
    ...workload.flatMap((spec, i) => numbersIn(spec, `workload.${i}`, meaningLookupFor(spec.kind))),
    ...cluster.changefeeds.flatMap((spec, i) =>
      numbersIn(spec, `cluster.changefeeds.${i}`, meaningLookupFor('changefeeds')),
    ),
    ...(cluster.streaming ?? []).flatMap((spec, i) =>
      numbersIn(spec, `cluster.streaming.${i}`, meaningLookupFor('streaming')),
    ),
    ...commands.flatMap((command, i) =>
      isContinueRunCommand(command) || isImportedState(cluster, command)
        ? []
        : numbersIn(command, `commands.${i}`, () => formatAction(command)),
    ),
  ];
}

function numbersIn(spec: object, prefix: string, meaningOf: (name: string) => string): VariableField[] {
  return Object.entries(spec).flatMap(([name, given]: [string, unknown]) => {
    const path = `${prefix}.${name}`;
    if (name === 'sink' && typeof given === 'string')
      return variableSinkUriParams(given).map(([parameter, value, meaning]) => ({
        path: `${path}.${parameter}`,
        value,
        meaning,
      }));
    // A fault keeps its durations as the text that was typed, so they are parsed here.
    const value = typeof given === 'string' && isTimeField(path) ? parseDuration(given) : given;
    if (typeof value === 'number' || typeof value === 'boolean')
      return ID_FIELD_PATTERN.test(name) ? [] : { path, value, meaning: meaningOf(name) };
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? numbersIn(value, path, (inner) => meaningOf(`${name}.${inner}`) || meaningOf(name))
      : [];
  });
}

export const isTimeField = (path: string) => /(Us|\.at|-interval|-timeout)$/.test(path);

/** Formats a field's value as `--over` takes it. */
export function fieldText(path: string, value: unknown): string {
  if (typeof value !== 'number' || !isTimeField(path)) return String(value);
  if (value === 0 || value >= US_PER_S) return formatSeconds(value);
  return value >= US_PER_MS ? `${value / US_PER_MS}ms` : `${value}us`;
}

/** Like `setScenarioFields`, but a leader lease that would outlast the election timeout is cut to nine tenths of it, as in TiKV's defaults. */
export function setFieldsAndClampLease(
  scenario: ScenarioDoc,
  assignments: readonly string[],
): Result<ScenarioDoc> {
  const withLease = (leaderLeaseUs: number) => {
    const { config } = scenario;
    return setScenarioFields(
      { ...scenario, config: { ...config, raft: { ...config.raft, leaderLeaseUs } } },
      assignments,
    );
  };
  const unclampedResult = setScenarioFields(scenario, assignments);
  if (unclampedResult.ok) return unclampedResult;
  const trial = withLease(1);
  if (!trial.ok) return trial;
  const { electionTicks, tickUs } = trial.value.config.raft;
  return withLease(Math.floor((9 * electionTicks * tickUs) / 10));
}

/**
 * Returns values to try for a field, as far as the document allows them: for a number, its current value and the nearest round values;
 * otherwise all of its choices.
 */
export function proposedValues(scenario: ScenarioDoc, { path, value, setting }: VariableField): string[] {
  const isValid = (each: unknown) => {
    const run = setFieldsAndClampLease(scenario, [`${path}=${fieldText(path, each)}`]);
    if (!run.ok || !path.includes('.sink.')) return run.ok;
    // A sink silently clamps a URI parameter that is out of range, so check that the value really took effect.
    return variableFieldsOf(run.value).some((field) => field.path === path && field.value === each);
  };
  if (typeof value !== 'number')
    return (setting?.kind.type === 'one' ? setting.kind.of : ['false', 'true']).filter(isValid);
  const lowerBound = value === 0 && isTimeField(path) ? 5 * US_PER_MS : value * 1.2;
  const valuesBelow = ROUND_VALUES.filter((each) => each < value / 1.2)
    .slice(-PROPOSED_MAX)
    .filter(isValid);
  // The election timeout is capped, since an election takes up to two timeouts and must end within the run.
  const upperBound = /raft\.(electionTicks|tickUs)$/.test(path) ? 5 * value : Infinity;
  const valuesAbove = ROUND_VALUES.filter((each) => each > lowerBound && each <= upperBound)
    .slice(0, PROPOSED_MAX)
    .filter(isValid);
  const proposedBelow = valuesBelow.slice(-Math.max(2, PROPOSED_MAX - 1 - valuesAbove.length));
  return [...proposedBelow, value, ...valuesAbove]
    .slice(0, PROPOSED_MAX)
    .map((each) => fieldText(path, each));
}

/**
 * Returns the fields that match every word of the query, best first: by their name on the page or in the real system, by their path, or by
 * their description. `nameOf` gives the page's own name of a field, or ''.
 */
export function searchFields(
  fields: readonly VariableField[],
  query: string,
  nameOf: (path: string) => string,
): VariableField[] {
  const words = query.trim().toLowerCase().split(/\s+/);
  const rankOf = ({ path, meaning, online }: VariableField) => {
    const name = `${nameOf(path)} ${online?.name ?? ''}`.trim();
    return [name, `${name} ${path}`, `${name} ${path} ${meaning}`].findIndex(
      (text) => text !== '' && words.every((word) => text.toLowerCase().includes(word)),
    );
  };
  const isNamed = ({ path, online }: VariableField) =>
    [path, online?.name ?? ''].some((name) => `.${name.toLowerCase()}`.endsWith(`.${words.join('-')}`));
  return fields
    .filter((field) => rankOf(field) >= 0)
    .sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)) || rankOf(a) - rankOf(b));
}

/**
 * Matches, in a setting's description, its name in the real system: a word with a hyphen, dot or underscore, or a single word after a
 * product name, as in "PD: lease."
 */
const REAL_NAMES =
  /\w[\w.]*[-_.][\w.-]*\w|(?<=(?:TiKV|PD|CDC|TiDB|client-go|RisingWave|YCSB): )\w+(?=[.,]| \()/g;

/** Adds the correct path to a "no such field" error, if the user gave the setting's name in the real system or only the end of its path. */
export function addFieldPathHintToError(
  scenario: ScenarioDoc,
  assignments: readonly string[],
  error: string,
): string {
  const [, before, field] = /^(|.*: )(\S+): there is no such field/s.exec(error) ?? [];
  if (field === undefined) return error;
  const failingAssignment =
    assignments.length === 1
      ? assignments[0]
      : assignments.find((each) => error.includes(`${each}: ${field}:`));
  const name = failingAssignment?.split('=')[0]?.trim() ?? '';
  const endsWithName = (text: string) => `.${text}`.endsWith(`.${name.replace(/^config\./, '')}`);
  const paths = variableFieldsOf(scenario)
    .filter(({ path, meaning, online }) =>
      [path, online?.name ?? path, ...(meaning.match(REAL_NAMES) ?? [])].some(endsWithName),
    )
    .map(({ path }) => path);
  return paths.length === 0
    ? error
    : `${before}${name}: there is no such field (did you mean ${paths.slice(0, 3).join(' or ')}?)`;
}

/**
 * Returns the field that a user most likely wants to vary: the timeout that the last failure waits for, or else one that the run's design
 * or load depends on.
 */
export function suggestFieldToVary(
  { cluster, commands, config }: ScenarioDoc,
  fields: readonly VariableField[],
): VariableField {
  const failure = commands.findLast(
    (each) =>
      (each.do === 'kill' || each.do === 'terminate' || each.do === 'pause') &&
      !isImportedState(cluster, each),
  );
  const timeout = failure && (isCaptureFaultOrRepair(failure) ? '.sessionTtlUs' : '.electionTicks');
  const [field] = [timeout ?? [], '.syncpointIntervalUs', '.rowUs', '.roundTripUs', '.crossAzUs']
    .flat()
    .flatMap((name) => fields.filter(({ path }) => path.endsWith(name)))
    .filter(({ path }) => path !== 'config.database.rowUs' || config.database.rowUs > 0);
  return must(field, 'a setting');
}
