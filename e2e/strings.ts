/** The page's strings. Tests take labels and sentences from here, so that rewording one does not break them. */
import { must } from '../src/base/assert.ts';
import { libraryDoc } from '../src/scenario/library/index.ts';
import { say } from '../src/ui/strings/index.ts';

export { bugsEn } from '../src/ui/strings/en/bugs.ts';
export { claimsEn } from '../src/ui/strings/en/claims.ts';
export { forkEn } from '../src/ui/strings/en/fork/index.ts';
export { formEn } from '../src/ui/strings/en/form.ts';
export { messagesEn } from '../src/ui/strings/en/messages.ts';
export { tracksEn } from '../src/ui/strings/en/tracks.ts';
export { triesEn } from '../src/ui/strings/en/tries.ts';
export { waterfall as waterfallEn } from '../src/ui/strings/en/waterfall.ts';

export * as zh from '../src/ui/strings/zh/page/index.ts';
export { say };

/** The title of a built-in scenario. */
export function titleOf(id: string): string {
  return must(libraryDoc(id), `the scenario ${id}`).title;
}

/** Placeholders for the arguments of a table's function, for use with the patterns below: `exactly(say.outcome.ok(ANY_NUMBER))`. */
export const ANY_TEXT = '…?…';
export const ANY_NUMBER = NaN;

function patternOf(text: string): string {
  const withNumbers = (part: string) =>
    part
      .split(String(ANY_NUMBER))
      .map((words) => RegExp.escape(words))
      .join(String.raw`\d+`);
  return text.split(ANY_TEXT).map(withNumbers).join('.+');
}

export const containing = (text: string): RegExp => new RegExp(patternOf(text));
export const startingWith = (text: string): RegExp => new RegExp(`^${patternOf(text)}`);
export const exactly = (text: string): RegExp => new RegExp(`^${patternOf(text)}$`);

/** The sentence with which the page narrates that the user killed a process. */
export const youKilled = (name: string): string => say.story.did(true, [say.story.actions.killed(name)]);
