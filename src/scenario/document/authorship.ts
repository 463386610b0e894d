import { sameCommand } from './commands.ts';
import type { OriginalScenario } from './commands.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

type Commands = readonly ScenarioCommand[];

/** Records which commands of a document the user added, and which are the scenario's own. Links carry it, so that they open alike. */
export interface Authorship {
  /** The indexes of the commands that the user added. All others belong to the scenario's script. */
  readonly clicks: readonly number[];
  /** The user's commands that the captions already describe. After any other, the page narrates the run instead of showing captions. */
  readonly captioned: readonly number[];
}

export interface AuthoredDocument extends Authorship {
  readonly document: ScenarioDoc;
}

export const NO_CLICKS: Authorship = { clicks: [], captioned: [] };

/** Who added a command: the scenario's script, the user, or the user before writing the captions that describe it. */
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

/** Infers which of `commands` the user added, by comparing them with the original scenario. A second copy of a scripted one is the user's. */
export function authorshipAgainst(original: OriginalScenario, commands: Commands): Authorship {
  const inScript = formerIndexes(original.script ?? original.commands, commands);
  const inCaptioned = formerIndexes(original.commands, commands);
  return authorshipFrom(
    commands.map((_, i) => {
      if (inScript[i] !== -1) return 'script';
      return inCaptioned[i] === -1 ? 'click' : 'captioned';
    }),
  );
}

/**
 * Returns the authorship of a document's commands after an edit. An unchanged command keeps its author, and a new one gets `added`. If that
 * is `script`, a new command inherits the author of a removed one of its kind, because the builder rewrites commands that name a renumbered
 * server.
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
