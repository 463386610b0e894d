import { fail, ok, type Result } from '../../base/result.ts';
import { parseDuration, type SimTime } from '../../model/time.ts';
import {
  PLOTTED_FIGURES,
  PLOTTED_FIGURE_IDS,
  type PlottedFigurePair,
  type PlottedFigureId,
} from '../../model/trade-off.ts';
import type { TradeOffRemark } from '../../model/words/trade-off.ts';
import { formatSeconds } from '../actions/index.ts';
import { LIMITS } from '../document/limits.ts';
import { shellQuote, splitWords } from '../document/variant.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { fieldText, isTimeField } from './fields.ts';

/** A request for a trade-off, as given by the flags of `raftide vary`. */
export interface VaryRequest {
  /** Value lists such as `workload.threads=1,2,4`, which are varied together. Without any, the scenario's predefined trade-off is used. */
  readonly over: readonly string[];
  readonly against?: string | undefined;
  readonly figures?: string | undefined;
  readonly until?: SimTime | undefined;
}

export interface ValueList {
  readonly path: string;
  readonly values: readonly string[];
  /** A warning that says how the list was parsed, if it may have been meant otherwise. */
  readonly warning?: TradeOffRemark | undefined;
}

const VALUES_MAX = 12;

/** Parses the flags in a link's `vary` parameter. */
export function parseVary(text: string): Result<VaryRequest> {
  const words = splitWords(text);
  if (!words.ok) return words;
  let request: VaryRequest = { over: [] };
  for (let i = 0; i < words.value.length; i += 2) {
    const [flag = '', value] = words.value.slice(i);
    if (!/^--(over|against|figures|until)$/.test(flag))
      return fail(`expected --over, --against, --figures or --until, got ${JSON.stringify(flag)}`);
    if (value === undefined) return fail(`${flag}: its value is missing`);
    if (flag === '--over') request = { ...request, over: [...request.over, value] };
    else if (flag === '--until') {
      const until = parseDuration(value) ?? 0;
      if (until < 1 || until > LIMITS.untilUs)
        return fail(`--until: expected a duration such as 60s, at most 1h, got ${JSON.stringify(value)}`);
      request = { ...request, until };
    } else request = { ...request, [flag.slice(2)]: value };
  }
  return ok(request);
}

export function formatVary({ over, against, figures, until }: VaryRequest): string {
  const flag = (name: string, value?: string) =>
    value === undefined ? [] : [`${name} ${shellQuote(value)}`];
  return [
    ...over.flatMap((list) => flag('--over', list)),
    ...flag('--against', against),
    ...flag('--figures', figures),
    ...(until === undefined ? [] : flag('--until', formatSeconds(until))),
  ].join(' ');
}

export function parseValueLists(over: readonly string[]): Result<readonly ValueList[]> {
  const lists: ValueList[] = [];
  for (const text of over) {
    const path = text.slice(0, Math.max(0, text.indexOf('='))).trim();
    if (path === '')
      return fail(
        `--over: expected a path and values such as workload.threads=1,2,4, got ${JSON.stringify(text)}`,
      );
    const rawValues = splitValues(text.slice(text.indexOf('=') + 1));
    const trimmedValues = rawValues.map((value) => value.trim());
    // An `--over` list after the first may have a single value, which then applies to every run.
    const values =
      trimmedValues.length === 1
        ? (lists[0]?.values.flatMap(() => trimmedValues) ?? trimmedValues)
        : trimmedValues;
    const [first = { path, values }] = lists;
    if (values.length < 2 || values.length > VALUES_MAX)
      return fail(`--over ${path}: expected 2 to ${VALUES_MAX} values, got ${values.length}`);
    if (values.includes('')) return fail(`--over ${path}: value ${values.indexOf('') + 1} is empty`);
    if (values.length !== first.values.length)
      return fail(
        `--over ${path}: expected ${first.values.length} values, as for ${first.path}, got ${values.length}`,
      );
    if (lists.some((list) => list.path === path)) return fail(`--over ${path}: this path is given twice`);
    lists.push({ path, values, warning: warningAbout(path, rawValues) });
  }
  return ok(lists);
}

/**
 * Returns a warning for a list of values that may not mean what the user intended: in `1,2,5ms` the first two are microseconds, and `256,
 * 16,384` has three values.
 */
function warningAbout(path: string, typed: readonly string[]): TradeOffRemark | undefined {
  const lacksUnit = (value: string) => isTimeField(path) && Number(value) > 0;
  const valuesText = typed
    .map((value) => fieldText(path, lacksUnit(value) ? Number(value) : value.trim()))
    .join(' | ');
  if (new Set(typed.slice(1).map((value) => /^\s/.test(value))).size > 1)
    return { is: 'mixedCommas', about: valuesText };
  const hasUnit = (value: string) => Number.isNaN(Number(value));
  return typed.some(lacksUnit) && typed.some(hasUnit) ? { is: 'mixedUnits', about: valuesText } : undefined;
}

/** Splits a list of values at commas, except those inside JSON. */
function splitValues(text: string): string[] {
  const values = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|./gs)) {
    if ('[{'.includes(token)) depth++;
    if (']}'.includes(token)) depth--;
    if (token === ',' && depth === 0) values.push('');
    else values[values.length - 1] += token;
  }
  return values;
}

export function parseMetricPair(text: string): Result<PlottedFigurePair> {
  const names = text.split(',').map((name) => name.trim());
  const unknownFigure = names.find((name) => !Object.hasOwn(PLOTTED_FIGURES, name));
  if (unknownFigure !== undefined)
    return fail(
      `--figures: no metric ${JSON.stringify(unknownFigure)}${didYouMean(unknownFigure, PLOTTED_FIGURE_IDS) || `; there are ${PLOTTED_FIGURE_IDS.join(', ')}`}`,
    );
  const [upper, lower, third] = names as PlottedFigureId[];
  return upper !== undefined && lower !== undefined && third === undefined
    ? ok([upper, lower])
    : fail(`--figures: expected two, such as writeP50Ms,worstLagMs, got ${names.length}`);
}
