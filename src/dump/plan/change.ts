import { fail, ok, type Result } from '../../base/result.ts';
import { LABEL_TEXT } from '../../model/placement/labels.ts';
import { parseDuration, US_PER_MS } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { ImportedCluster } from '../cluster.ts';
import { sortedUnique, commonest, maxBy, idsOf } from '../lists.ts';
import type { Sentence } from '../words/index.ts';

/** What an operator plans to do, as one change: stores are added and settings made before any store is taken out. */
export interface ClusterChange {
  readonly remove: readonly number[];
  readonly add: readonly NewStore[];
  /** The new `max-replicas`; null to leave it unchanged. */
  readonly replicas: number | null;
  /** The new `store limit all`, in replicas per minute; null to leave it unchanged. */
  readonly limit: number | null;
  /** For how long each store is down in a rolling restart; null without one. */
  readonly restartMs: number | null;
}

export interface NewStore {
  /** The new store's labels, with their names in lower case. */
  readonly labels: ReadonlyMap<string, string>;
  /** The new store's capacity; null for the most common capacity in the cluster. */
  readonly capacityMib: number | null;
}

/** How long each store is down in a rolling restart if the change gives no duration: no pasted text says how long TiKV takes to start. */
export const ASSUMED_RESTART_MS = 30_000;
const NEW_STORES_MAX = 1_000;
const NO_CHANGE: ClusterChange = { remove: [], add: [], replicas: null, limit: null, restartMs: null };
const MIB_OF: Readonly<Record<string, number>> = { g: 1_024, t: 1_048_576 };

type Step = (
  words: readonly string[],
  before: ClusterChange,
  imported: ImportedCluster,
) => Result<ClusterChange, Sentence>;

/** The commands of a change and their parsers. Each accepts the names that pd-ctl, tiup and Raftide's own actions have for it. */
const VERBS: readonly (readonly [RegExp, Step])[] = [
  [/^(?:remove|delete|deletestore|scale-in|take[ -]out)\b/, removal],
  [/^(?:add|addstore|scale-out)\b/, addition],
  [/^(?:set )?(?:max-)?replicas\b/, replicas],
  [/^(?:set )?(?:store[ -])?limit\b/, limit],
  [/^(?:rolling[ -]?)?(?:restart|reload)\b/, restart],
];
const FILLER_WORDS = /^(?:stores?|nodes?|a|an|the|new|and|in|to|of|all|each|for|turn|down|--node|-n)$/i;
const NEXT_STEP =
  /\s*(?:[;\n]|(?:,|\band\b|\bthen\b)\s*(?=(?:remove|delete|add|set|max-replicas|replicas|limit|rolling|restart)\b))\s*/i;

/** Reads `remove 1 4; add 2 zone=east; replicas 5; limit 60`, or `restart 45s`. */
export function parseChange(text: string, imported: ImportedCluster): Result<ClusterChange, Sentence> {
  let change = NO_CHANGE;
  const steps = text.replaceAll('\u00a0', ' ').trim().split(NEXT_STEP).filter(Boolean);
  if (steps.length === 0) return fail(['plan.no-step', '']);
  for (const step of steps) {
    const lower = step.toLowerCase().replaceAll(/\s+/g, ' ');
    const [verb, read] = VERBS.find(([pattern]) => pattern.test(lower)) ?? [];
    if (verb === undefined || read === undefined) return fail(['plan.no-step', step.slice(0, 60)]);
    const textAfterVerb = step.replaceAll(/\s+/g, ' ').slice(verb.exec(lower)?.[0].length);
    // Turn "zone east" into `zone=east` before filler words are dropped, since a zone may be called "a".
    const words = textAfterVerb
      .replaceAll(/\b(?:zone|az)(?: |=)(?=\S)/gi, 'zone=')
      .split(/[\s,]+/)
      .map((word) => word.replace(/^(?:stores?)?=/i, ''));
    const next = read(
      words.filter((word) => word !== '' && !FILLER_WORDS.test(word)),
      change,
      imported,
    );
    if (!next.ok) return next;
    change = next.value;
  }
  if (change.restartMs !== null && steps.length > 1) return fail(['plan.restart-alone']);
  return ok({ ...change, add: dealt(change, imported) });
}

/** Assigns each new store without a zone to the zone that is smallest after the whole change. */
function dealt({ add, remove }: ClusterChange, { zoneLabel, zones }: ImportedCluster): readonly NewStore[] {
  const sizes = new Map(
    [...zones]
      .filter(([name]) => name !== '')
      .map(([name, stores]) => [
        name,
        stores.filter(({ id, state }) => state === 'Up' && !remove.includes(id)).length +
          add.filter(({ labels }) => labels.get(zoneLabel ?? '') === name).length,
      ]),
  );
  return add.map((store) => {
    const [smallest, size = 0] = maxBy([...sizes], ([, count]) => -count) ?? [];
    if (zoneLabel === null || smallest === undefined || store.labels.has(zoneLabel)) return store;
    sizes.set(smallest, size + 1);
    return { ...store, labels: new Map([...store.labels, [zoneLabel, smallest]]) };
  });
}

/** Parses a `remove` step, which selects stores by id, address, host or label. */
function removal(
  words: readonly string[],
  before: ClusterChange,
  imported: ImportedCluster,
): Result<ClusterChange, Sentence> {
  const stores = [...imported.stores.values()].filter(({ state }) => state !== 'Tombstone');
  const remove = [...before.remove];
  if (words.length === 0) return fail(['plan.no-store', '', idsOf(stores)]);
  for (const word of words) {
    const [key, value] = labelIn(word, imported);
    const matchingStores = stores.filter(({ id, address, labels }) =>
      value === undefined
        ? [String(id), address, address.replace(/:\d+$/, '')].includes(word)
        : labels.get(key)?.toLowerCase() === value.toLowerCase(),
    );
    if (matchingStores.length === 0) return fail(['plan.no-store', word.slice(0, 60), idsOf(stores)]);
    remove.push(...idsOf(matchingStores));
  }
  return ok({ ...before, remove: sortedUnique(remove) });
}

/** Parses an `add` step. Without a number it adds one store, or to a new zone as many as most zones have. */
function addition(
  words: readonly string[],
  before: ClusterChange,
  imported: ImportedCluster,
): Result<ClusterChange, Sentence> {
  const { zoneLabel, zones } = imported;
  const knownZones = [...zones.keys()].filter(Boolean);
  const asked = readAddition(words, knownZones, imported);
  if (!asked.ok) return asked;
  const { labels, capacityMib } = asked.value;
  const zone = labels.get(zoneLabel ?? '');
  const matchingZone = knownZones.find((name) => name.toLowerCase() === zone?.toLowerCase());
  if (matchingZone !== undefined) labels.set(zoneLabel ?? '', matchingZone);
  const isNewZone = zone !== undefined && matchingZone === undefined;
  const usualSize = commonest([...zones.values()].map(({ length }) => length)) ?? 1;
  const count = asked.value.count ?? (isNewZone ? usualSize : 1);
  if (count < 1 || before.add.length + count > NEW_STORES_MAX)
    return fail(['plan.bad-number', 'add', 1, NEW_STORES_MAX, String(count)]);
  return ok({
    ...before,
    add: [...before.add, ...Array.from({ length: count }, () => ({ labels, capacityMib }))],
  });
}

/** Parses the words after `add`, in any order: a number, a capacity, labels, and the bare name of one of the `known` zones. */
function readAddition(
  words: readonly string[],
  known: readonly string[],
  imported: ImportedCluster,
): Result<{ labels: Map<string, string>; count: number | null; capacityMib: number | null }, Sentence> {
  const labels = new Map<string, string>();
  let count: number | null = null;
  let capacityMib: number | null = null;
  for (const word of words) {
    const [key, value] = labelIn(known.includes(word) ? `zone=${word}` : word, imported);
    const [, amount, unit = ''] = /^capacity=(\d{1,6}(?:\.\d+)?)([gt])i?b?$/i.exec(word) ?? [];
    if (/^\d{1,4}$/.test(word) && count === null) count = Number(word);
    else if (Number(amount) > 0) capacityMib = Number(amount) * (MIB_OF[unit.toLowerCase()] ?? 1);
    else if (value === undefined || key === 'capacity' || !LABEL_TEXT.test(key) || !LABEL_TEXT.test(value))
      return fail(['plan.bad-addition', word.slice(0, 60)]);
    else if (key === 'zone' && imported.zoneLabel === null) return fail(['plan.no-zones']);
    else labels.set(key, value);
  }
  return ok({ labels, count, capacityMib });
}

function replicas(words: readonly string[], before: ClusterChange): Result<ClusterChange, Sentence> {
  // In "replicas 3 to 5", the last number is the new count.
  const count = wholeIn(words.length === 2 ? words.slice(1) : words, 'replicas', LIMITS.replicas);
  return count.ok ? ok({ ...before, replicas: count.value }) : count;
}

function limit(words: readonly string[], before: ClusterChange): Result<ClusterChange, Sentence> {
  const count = wholeIn(words, 'limit', 100_000);
  return count.ok ? ok({ ...before, limit: count.value }) : count;
}

function restart(words: readonly string[], before: ClusterChange): Result<ClusterChange, Sentence> {
  if (words.length === 0) return ok({ ...before, restartMs: ASSUMED_RESTART_MS });
  // The duration needs a unit, because a bare number could be a store id.
  const text = words.join(' ');
  const durationUs = /[a-z]$/.test(text) ? parseDuration(text) : null;
  return durationUs === null || durationUs < 1_000 * US_PER_MS || durationUs > LIMITS.untilUs
    ? fail(['plan.bad-restart', text.slice(0, 60)])
    : ok({ ...before, restartMs: Math.round(durationUs / US_PER_MS) });
}

function wholeIn(words: readonly string[], verb: string, max: number): Result<number, Sentence> {
  const text = words.join(' ');
  return /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max
    ? ok(Number(text))
    : fail(['plan.bad-number', verb, 1, max, text.slice(0, 60)]);
}

/** Splits a `key=value` word. The key `zone` is replaced by the label that names zones in this cluster. */
function labelIn(
  word: string,
  { zoneLabel }: ImportedCluster,
): readonly [key: string, value: string | undefined] {
  const [key = '', value] = word.split('=');
  return [key.toLowerCase() === 'zone' ? (zoneLabel ?? 'zone') : key.toLowerCase(), value];
}
