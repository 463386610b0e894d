import { absentCommandPredicate, sameCommand, userAddedPredicate } from './commands.ts';
import type { OriginalScenario } from './commands.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

type Commands = readonly ScenarioCommand[];

/** Whose each command of a document is. A link carries both lists, so its reader is told what its sender was. */
export interface Authorship {
  /** The indexes of the visitor's commands. All others are the script's. */
  readonly clicks: readonly number[];
  /** Those of `clicks` that the captions were written for. From any other click on, the page narrates the run instead. */
  readonly captioned: readonly number[];
}

export interface AuthoredDocument extends Authorship {
  readonly document: ScenarioDoc;
}

export const NO_CLICKS: Authorship = { clicks: [], captioned: [] };

/** The script's command, the visitor's, or one of the visitor's that the captions were written for. */
export type Author = 'script' | 'click' | 'captioned';

export function authorsOf({ document, clicks, captioned }: AuthoredDocument): Author[] {
  const [clickSet, captionedSet] = [new Set(clicks), new Set(captioned)];
  return document.commands.map((_, index) => {
    if (!clickSet.has(index)) return 'script';
    return captionedSet.has(index) ? 'captioned' : 'click';
  });
}

export function authorshipFrom(authors: readonly Author[]): Authorship {
  return {
    clicks: authors.flatMap((author, index) => (author === 'script' ? [] : index)),
    captioned: authors.flatMap((author, index) => (author === 'captioned' ? index : [])),
  };
}

/** Returns whose `commands` are, judged by the scenario that they were added to. */
export function authorshipAgainst(original: OriginalScenario, commands: Commands): Authorship {
  const [isAdded, isUncaptioned] = [userAddedPredicate(original), absentCommandPredicate(original.commands)];
  return authorshipFrom(
    commands.map((command) => {
      if (!isAdded(command)) return 'script';
      return isUncaptioned(command) ? 'click' : 'captioned';
    }),
  );
}

/**
 * Returns whose the commands are after an edit. An unchanged command keeps its author, and a new one gets `added`. With `script`, a new one
 * first takes the place of a removed command of its kind, because the builder rewrites commands that name a renumbered server.
 */
export function authorshipAfter(before: AuthoredDocument, commands: Commands, added: Author): Authorship {
  const [authors, formerCommands] = [authorsOf(before), before.document.commands];
  const indexes = formerIndexes(formerCommands, commands);
  const removed = new Set(formerCommands.keys());
  for (const index of indexes) removed.delete(index);
  const replacedBy = ({ do: kind }: ScenarioCommand) => {
    const index = [...removed].find((each) => formerCommands[each]?.do === kind) ?? -1;
    removed.delete(index);
    return authors[index];
  };
  return authorshipFrom(
    commands.map(
      (command, i) =>
        authors[indexes[i] ?? -1] ?? (added === 'script' ? replacedBy(command) : undefined) ?? added,
    ),
  );
}

/** Returns for each of `commands` the index of an equal one in `former`, or −1. No index is used twice. */
export function formerIndexes(former: Commands, commands: Commands): number[] {
  const unusedByTime = Map.groupBy(former.entries(), ([, { at }]) => at);
  return commands.map((command) => {
    const unused = unusedByTime.get(command.at) ?? [];
    const place = unused.findIndex(([, each]) => sameCommand(each, command));
    return place < 0 ? -1 : (unused.splice(place, 1)[0]?.[0] ?? -1);
  });
}
