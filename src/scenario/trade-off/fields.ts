import { must } from '../../base/assert.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import type { Setting } from '../../model/settings/setting.ts';
import { parseDuration, US_PER_MS, US_PER_S } from '../../model/time.ts';
import { formatAction, formatSeconds } from '../actions/index.ts';
import { isOfCapture } from '../document/baselines.ts';
import { isContinuation } from '../document/continuation.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { setPaths } from '../document/set.ts';
import meanings from './meanings.json' with { type: 'json' };

/** Something that can be varied in a document. */
export interface Field {
  readonly path: string;
  readonly value: number | boolean | string;
  /** In English. For a field of a command, the command itself. */
  readonly meaning: string;
  /** Only of a server's setting. */
  readonly setting?: Setting<unknown>;
}

/** By `raft.tickUs`, `bank.threads` or `changefeed.spans`. */
const MEANINGS: Readonly<Record<string, string>> = meanings;

const PROPOSED_MAX = 6;

/** These numbers are names, so a curve over them means nothing. */
const IDS = /^(region|store|node|from|to|into|table)$/;

/** 1, 2, 5, 10 and so on, up to the largest setting. */
const ROUND = Array.from({ length: 13 }, (_, zeros) =>
  [1, 2, 5].map((digit) => Number(`${digit}e${zeros}`)),
).flat();

export function fieldsOf({ config, workload, cluster, commands }: ScenarioDoc): Field[] {
  const settings = Object.entries(SETTINGS).flatMap(([group, all]) =>
    Object.entries<Setting<unknown>>(all)
      .filter(([, { kind }]) => kind.type !== 'some')
      .map(([name, setting]) => ({
        path: `config.${group}.${name}`,
        value: Reflect.get(config[group as keyof typeof SETTINGS], name) as Field['value'],
        meaning: MEANINGS[`${group}.${name}`] ?? '',
        setting,
      })),
  );
  const of = (kind: string) => (name: string) => MEANINGS[`${kind}.${name}`] ?? '';
  return [
    ...settings,
    ...workload.flatMap((spec, i) => numbersIn(spec, `workload.${i}`, of(spec.kind))),
    ...cluster.changefeeds.flatMap((spec, i) =>
      numbersIn(spec, `cluster.changefeeds.${i}`, of('changefeeds')),
    ),
    ...(cluster.streaming ?? []).flatMap((spec, i) =>
      numbersIn(spec, `cluster.streaming.${i}`, of('streaming')),
    ),
    ...commands.flatMap((command, i) =>
      isContinuation(command) ? [] : numbersIn(command, `commands.${i}`, () => formatAction(command)),
    ),
  ];
}

function numbersIn(spec: object, prefix: string, meaningOf: (name: string) => string): Field[] {
  return Object.entries(spec).flatMap(([name, given]: [string, unknown]) => {
    const path = `${prefix}.${name}`;
    // A fault keeps its durations as they were typed.
    const value = typeof given === 'string' && isTime(path) ? parseDuration(given) : given;
    if (typeof value === 'number' || typeof value === 'boolean')
      return IDS.test(name) ? [] : { path, value, meaning: meaningOf(name) };
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? numbersIn(value, path, () => meaningOf(name))
      : [];
  });
}

const isTime = (path: string) => /(Us|\.at)$/.test(path);

/** As `--over` takes it. */
export function fieldText(path: string, value: unknown): string {
  if (typeof value !== 'number' || !isTime(path)) return String(value);
  if (value === 0 || value >= US_PER_S) return formatSeconds(value);
  return value >= US_PER_MS ? `${value / US_PER_MS}ms` : `${value}us`;
}

/** The present value, and the nearest round ones that the document allows. */
export function proposedValues(scenario: ScenarioDoc, { path, value, setting }: Field): string[] {
  const isValid = (each: unknown) => setPaths(scenario, [`${path}=${fieldText(path, each)}`]).ok;
  if (typeof value !== 'number')
    return (setting?.kind.type === 'one' ? setting.kind.of : ['false', 'true']).filter(isValid);
  const least = value === 0 && isTime(path) ? 5 * US_PER_MS : value * 1.2;
  const below = ROUND.filter((each) => each < value / 1.2)
    .slice(-PROPOSED_MAX)
    .filter(isValid);
  const above = ROUND.filter((each) => each > least)
    .slice(0, PROPOSED_MAX)
    .filter(isValid);
  const lower = below.slice(-Math.max(2, PROPOSED_MAX - 1 - above.length));
  return [...lower, value, ...above].slice(0, PROPOSED_MAX).map((each) => fieldText(path, each));
}

/** The fields that have every word, the best first. `nameOf` gives the page's own name of a field, or ''. */
export function searchFields(
  fields: readonly Field[],
  query: string,
  nameOf: (path: string) => string,
): Field[] {
  const words = query.toLowerCase().split(/\s+/);
  const rankOf = ({ path, meaning }: Field) => {
    const name = nameOf(path);
    return [name, `${name} ${path}`, `${name} ${path} ${meaning}`].findIndex(
      (text) => text !== '' && words.every((word) => text.toLowerCase().includes(word)),
    );
  };
  return fields.filter((field) => rankOf(field) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
}

/** The timeout that the last failure waits for, else what the run's design or its load depends on. */
export function likelyField({ commands }: ScenarioDoc, fields: readonly Field[]): Field {
  const failure = commands.findLast((each) => each.do === 'kill' || each.do === 'pause');
  const timeout = failure && (isOfCapture(failure) ? '.sessionTtlUs' : '.electionTicks');
  const [field] = [timeout ?? [], '.syncpointIntervalUs', '.rowUs', '.crossAzUs']
    .flat()
    .flatMap((name) => fields.filter(({ path }) => path.endsWith(name)));
  return must(field, 'a setting');
}
