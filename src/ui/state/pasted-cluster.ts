import { createStore } from 'zustand/vanilla';
import { decodeText } from '../../base/text.ts';
import { examplePdCtlOutput } from '../../dump/example.ts';
import { emptyParsedText } from '../../dump/read/parsed-text.ts';
import type { ParsedText } from '../../dump/read/parsed-text.ts';
import { parsePastedText, TEXT_BYTES_MAX } from '../../dump/read/text.ts';
import { MIB } from '../../model/settings/setting.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Page } from './page.ts';

interface Pasted {
  readonly readings: readonly ParsedText[];
  /** The number of files that have yet to be read. */
  readonly waiting: number;
  readonly zoneLabel: string | null;
  readonly keepNames: boolean;
  /** The real zone of each store of the cluster that was run last. The page may show these names, but no link or file gets them. */
  readonly zoneOfStore: ReadonlyMap<number, string>;
  /** The change that is planned, as for `inspect --plan`; '' for none. */
  readonly plan: string;
}

/** The store of what the user has pasted or dropped about a real cluster. It lasts as long as the page and is saved nowhere. */
export const pastedClusterStore = createStore<Pasted>(() => ({
  readings: [],
  waiting: 0,
  zoneLabel: null,
  keepNames: false,
  zoneOfStore: new Map(),
  plan: '',
}));

/** The parsed example of `pd-ctl` output. The first text that the user pastes replaces it; otherwise both would be read as one cluster. */
let example: ParsedText | null = null;

export function addExampleClusterDump(name: string): void {
  example = parsePastedText(name, examplePdCtlOutput());
  pastedClusterStore.setState({ readings: [example] });
}

/** Reads the files and adds them in one update, so that the facts of a large cluster are computed once. */
export async function addClusterDumpFiles(files: readonly File[]): Promise<void> {
  pastedClusterStore.setState(({ waiting }) => ({ waiting: waiting + files.length }));
  const addedTexts: ParsedText[] = [];
  for (const file of files) addedTexts.push(await readingOf(file));
  pastedClusterStore.setState(({ readings, waiting }) => ({
    readings: [...readings.filter((each) => each !== example), ...addedTexts],
    waiting: waiting - files.length,
  }));
}

async function readingOf(file: File): Promise<ParsedText> {
  const { name } = file;
  if (file.size > TEXT_BYTES_MAX)
    return { ...emptyParsedText(name), problems: [['read.too-large', name, TEXT_BYTES_MAX / MIB]] };
  const buffer = await file.arrayBuffer().catch(() => null);
  if (buffer === null) return { ...emptyParsedText(name), problems: [['read.unreadable', name]] };
  return parsePastedText(name, decodeText(new Uint8Array(buffer)));
}

/** Handles dropped files: a single scenario document is run. Anything else is read as a dump of a real cluster, or ignored in an embed. */
export async function openDroppedFiles(files: readonly File[], page: Page): Promise<void> {
  const [only] = files;
  if (only === undefined) return;
  if (files.length === 1 && (await isScenario(only))) {
    const openResult = await page.openFile(only);
    if (!openResult.ok) page.controller.toast('problem', openResult.error);
  } else if (page.store.getState().embed === null) {
    page.store.setState({ dialog: 'inspect' });
    await addClusterDumpFiles(files);
  }
}

/** True if the file has a version field. Nothing else is checked, so that an invalid scenario still gets a scenario's error message. */
async function isScenario(file: File): Promise<boolean> {
  const firstBytes = await file
    .slice(0, LIMITS.fileBytes)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  return /"v"\s*:/.test(decodeText(new Uint8Array(firstBytes)));
}
