import type { ProcessId } from '../../model/ids.ts';
import { replaceNodeIds } from '../base/cause-text.ts';
import { storeIdOf } from '../base/server-name.ts';
import { zoneName } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import { marked } from '../strings/marked.ts';
import type { CommandNarrationData } from './command-data.ts';
import { markUpEntityNames } from './markup.ts';

/** Replaces the server ids in an action's text by marked-up display names: `capture-b` becomes "capture B", as in every other sentence. */
export function withServerLinks(words: string): string {
  return markUpEntityNames(
    replaceNodeIds(words).replaceAll(
      /(?<![\w-])((?:r-)?store-\d+|capture-[a-z])(?![\w#-])/g,
      say.story.process,
    ),
  );
}

export function processLink(process: ProcessId): string {
  const store = storeIdOf(process);
  return marked`[[${store === 0 ? `process:${process}` : `store:${store}`}|${say.story.process(process)}]]`;
}

export function zoneLink(zone: string, { frame }: CommandNarrationData): string {
  const row = frame.azs.find(({ id }) => id === zone) ?? { id: zone, name: zone };
  return marked`[[az:${zone}|${zoneName(row)}]]`;
}
