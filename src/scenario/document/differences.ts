import { isDeepEqual } from '../../base/deep-equal.ts';
import { absentCommandPredicate } from './commands.ts';
import { isContinueRunCommand } from './continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { isTestWrite } from './test-write.ts';

/** One value in which a document differs from an earlier one. */
export interface DocumentDifference {
  /**
   * The fields that lead to the value, joined by dots. An item of a list is named by its id (`cluster.changefeeds.cf-1.redo`), and a
   * command by its index in the earlier document (`commands.3`). A list of items without ids is one value.
   */
  readonly path: string;
  readonly how: 'removed' | 'changed' | 'added';
  /** A changed command as it is now. */
  readonly successor?: ScenarioCommand;
  /** The old and the new value of a changed number or string. */
  readonly values?: readonly [from: number | string, to: number | string];
}

/** The path that includes every other one. */
export const WHOLE_DOCUMENT = '';

/**
 * Returns the values in which two documents differ, outside the paths in `except`. Added commands are left out, since adding them is what
 * most edits are for. So are the commands that the page adds by itself to a click.
 */
export function documentDifferences(
  before: ScenarioDoc,
  after: ScenarioDoc,
  except: readonly string[] = [],
): DocumentDifference[] {
  if (except.includes(WHOLE_DOCUMENT)) return [];
  return [
    ...commandDifferences(before, after),
    ...valueDifferences({ ...before, commands: [] }, { ...after, commands: [] }),
  ].filter(isOutside(except));
}

/** Returns a test for whether a difference lies outside all of `paths`. */
export function isOutside(paths: readonly string[]): (difference: DocumentDifference) => boolean {
  return ({ path }) => !paths.some((outer) => `${path}.`.startsWith(`${outer}.`));
}

export function commandDifferences({ commands }: ScenarioDoc, after: ScenarioDoc): DocumentDifference[] {
  const isGone = absentCommandPredicate(after.commands);
  const addedCommands = after.commands.filter(absentCommandPredicate(commands));
  return commands.flatMap((command, index): DocumentDifference | [] => {
    if (!isGone(command) || isContinueRunCommand(command) || isTestWrite(command, commands)) return [];
    const path = `commands.${index}`;
    const place = addedCommands.findIndex((each) => each.at === command.at && each.do === command.do);
    const [successor] = place < 0 ? [] : addedCommands.splice(place, 1);
    return successor === undefined ? { path, how: 'removed' } : { path, how: 'changed', successor };
  });
}

export function valueDifferences(
  before: unknown,
  after: unknown,
  fields: readonly string[] = [],
): DocumentDifference[] {
  if (isDeepEqual(before ?? null, after ?? null)) return [];
  const path = fields.join('.');
  if (after === undefined || after === null || after === '') return [{ path, how: 'removed' }];
  if (before === undefined || before === null) return [{ path, how: 'added' }];
  if (isPlainValue(before) && isPlainValue(after)) return [{ path, how: 'changed', values: [before, after] }];
  const [old, now] = [partsOf(before), partsOf(after)];
  if (old === null || now === null) return [{ path, how: 'changed' }];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((name) =>
    valueDifferences(old.get(name), now.get(name), [...fields, name]),
  );
}

/** Returns a record's fields by name, or a list's items by id; null for any other value. */
function partsOf(value: unknown): Map<string, unknown> | null {
  if (typeof value !== 'object' || value === null) return null;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  return value.every(hasId) ? new Map(value.map((item) => [item.id, item])) : null;
}

function isPlainValue(value: unknown): value is number | string {
  return typeof value === 'number' || typeof value === 'string';
}

function hasId(item: unknown): item is { readonly id: string } {
  return typeof item === 'object' && item !== null && 'id' in item && typeof item.id === 'string';
}
