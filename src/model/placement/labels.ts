/** A store's labels, such as `zone`, `rack`, `host` and `engine`. */
export type Labels = Readonly<Record<string, string>>;

export interface Labelled {
  readonly labels: Labels;
}

export const CONSTRAINT_OPS = ['in', 'notIn', 'exists', 'notExists'] as const;

export interface LabelConstraint {
  /** The name of a label, such as `zone`. */
  readonly key: string;
  /** The condition: the label has one of `values` or none of them, or the store has the label or lacks it. */
  readonly op: (typeof CONSTRAINT_OPS)[number];
  /** The label's values, for `in` and `notIn`. */
  readonly values?: readonly string[];
}

/** The factor by which a difference at one location level outweighs all differences at the levels below. */
const LEVEL_WEIGHT = 100;

/** Returns the value of a store's label; `''` if it has none. Keys are case-insensitive. */
export function labelOf({ labels }: Labelled, key: string): string {
  if (Object.hasOwn(labels, key)) return labels[key] ?? '';
  const lower = key.toLowerCase();
  return Object.entries(labels).find(([name]) => name.toLowerCase() === lower)?.[1] ?? '';
}

export function isTiFlash(store: Labelled): boolean {
  return labelOf(store, 'engine') === 'tiflash';
}

/**
 * True for a special-use store, to which neither repair nor balancing sends replicas (pd: pkg/schedule/filter/filters.go,
 * NewSpecialUseFilter).
 */
export function isSpecialUseStore(store: Labelled): boolean {
  return ['reserved', 'hotRegion'].includes(labelOf(store, 'specialUse'));
}

/**
 * True if a store meets all constraints. A store with an exclusive label (`engine`, `exclusive`, `$…`) meets only constraints that name the
 * label, which keeps voters off TiFlash (pd: pkg/schedule/placement/label_constraint.go).
 */
export function meetsConstraints(store: Labelled, constraints: readonly LabelConstraint[] = []): boolean {
  for (const label of Object.keys(store.labels)) {
    const isExclusive = label === 'engine' || label === 'exclusive' || label.startsWith('$');
    if (isExclusive && !constraints.some(({ key }) => key === label)) return false;
  }
  return constraints.every(({ key, op, values = [] }) => {
    const value = labelOf(store, key);
    if (op === 'exists' || op === 'notExists') return (value !== '') === (op === 'exists');
    return (value !== '' && values.includes(value)) === (op === 'in');
  });
}

/**
 * The distance of two stores: larger the higher the first location level at which they differ. Case and missing labels make no difference
 * (pd: pkg/core/store.go).
 */
function distance(a: Labelled, b: Labelled, locationLabels: readonly string[]): number {
  let score = 0;
  for (const key of locationLabels) {
    if (score > 0) {
      score *= LEVEL_WEIGHT;
      continue;
    }
    const [x, y] = [labelOf(a, key), labelOf(b, key)];
    if (x !== y && x !== '' && y !== '' && x.toLowerCase() !== y.toLowerCase()) score = 1;
  }
  return score;
}

/** How well a store is isolated from others: PD's distinct score. */
export function distinctScore(
  store: Labelled,
  others: readonly Labelled[],
  locationLabels: readonly string[] = [],
): number {
  return others.reduce((sum, other) => sum + distance(store, other, locationLabels), 0);
}

/** How well stores are isolated from each other, over all pairs. */
export function isolationScore(stores: readonly Labelled[], locationLabels: readonly string[] = []): number {
  return stores.reduce((sum, store, i) => sum + distinctScore(store, stores.slice(0, i), locationLabels), 0);
}

/**
 * True if a store shares its location with none of the others, down to the isolation level. Here PD is case-sensitive, and treats two
 * missing labels as equal (pd: pkg/schedule/filter/filters.go).
 */
export function keepsIsolationLevel(
  store: Labelled,
  others: readonly Labelled[],
  locationLabels: readonly string[] = [],
  isolationLevel = '',
): boolean {
  if (isolationLevel === '' || locationLabels.length === 0) return true;
  const levels = locationLabels.slice(0, Math.max(0, locationLabels.indexOf(isolationLevel)) + 1);
  return others.every((other) => levels.some((key) => labelOf(store, key) !== labelOf(other, key)));
}

/** Matches the label keys and values that PD accepts; keys may begin with `$`. */
export const LABEL_TEXT = /^\$?[A-Za-z0-9]([-\w./]{0,61}[A-Za-z0-9])?$/;

/** Parses labels such as `host=h1,engine=tiflash`; null if the text is malformed or repeats a key. */
export function parseLabels(text: string): Labels | null {
  const pairs = text.split(',').map((pair) => pair.split('=').map((part) => part.trim()));
  if (!pairs.every((pair) => pair.length === 2 && pair.every((part) => LABEL_TEXT.test(part)))) return null;
  const keys = new Set(pairs.map(([key = '']) => key.toLowerCase()));
  return keys.size < pairs.length
    ? null
    : Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value]));
}
