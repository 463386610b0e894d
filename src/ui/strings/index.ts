import { withStageNames } from '../../model/log.ts';
import type { TraceEvent, TraceKind } from '../../model/trace.ts';
import { withShortTs } from '../../model/ts.ts';
import type { Statement } from '../../model/words/index.ts';
import { englishLines } from '../../model/words/log/index.ts';
import { lineOf } from '../../model/words/log/lines.ts';
import type { LinesFor } from '../../model/words/log/lines.ts';
import { isStatement, put, putChain } from '../../model/words/statement.ts';
import type { Vocabulary } from '../../model/words/statement.ts';
import { browserStorage } from '../storage/storage.ts';
import { engineEn } from './en/engine.ts';
import { en } from './en/index.ts';
import type { Strings } from './en/index.ts';
import type { BugWords } from './en/bugs.ts';
import type { ForkWords } from './en/fork/index.ts';
import type { MenuWords } from './en/menu.ts';
import type { MessageWords } from './en/messages.ts';
import type { WaterfallWords } from './en/waterfall.ts';
import type { FormWords } from './form-words.ts';

export type { Strings } from './en/index.ts';

export type Language = 'en' | 'zh';

export const LANGUAGES: readonly { readonly id: Language; readonly name: string }[] = [
  { id: 'en', name: 'English' },
  { id: 'zh', name: '中文' },
];

/**
 * The words of the page in its present language. One object whose groups are exchanged by {@link speak}: read it
 * while drawing (`say.map.down`), never keep a part of it in a module's constant.
 */
export const say: Strings = { ...en };

/** The words of what the engine says, and of the lines of its log. */
let vocabulary: Vocabulary = engineEn;
let lines: LinesFor<TraceKind> = englishLines;

/** A translation of the fixed texts whose English stands beside the code: of rules, checks and stories by their ids, and of keywords. */
export interface Catalogues {
  readonly rules: Readonly<Record<string, string>>;
  readonly checks: Readonly<Record<string, string>>;
  readonly keywords: Readonly<Record<string, readonly string[]>>;
  readonly fork: ForkWords;
  readonly waterfall: WaterfallWords;
  readonly messages: MessageWords;
  readonly form: FormWords;
  readonly bugs: BugWords;
  readonly menu: MenuWords;
  story(id: string, text: string): string | undefined;
}

/** Null while English is spoken. */
let catalogues: Catalogues | null = null;

/** What the engine says, in the language of the page. A plain text comes back as it is. */
export function tell(told: string | Statement | readonly Statement[]): string {
  if (typeof told === 'string') return told;
  return withShortTs(isStatement(told) ? put(told, vocabulary) : putChain(told, vocabulary));
}

/** What happened, as a line of the log in the language of the page. */
export function tellEvent(event: TraceEvent): string {
  return withShortTs(lineOf(withTypedQuoted(event), lines, vocabulary));
}

/** Quotes a key or value that looks like a server's name, such as `store-2`, so that the page does not respell it. */
function withTypedQuoted(event: TraceEvent): TraceEvent {
  const quoted = ['key', 'primary', 'value', 'expected'].flatMap((field) => {
    const text: unknown = Reflect.get(event, field);
    const isTyped = 'key' in event && typeof text === 'string';
    return isTyped && withStageNames(text) !== text ? [[field, `“${text}”`]] : [];
  });
  return quoted.length === 0 ? event : { ...event, ...Object.fromEntries(quoted) };
}

/** The words of what the engine says, in the language of the page. */
export function spoken(): Vocabulary {
  return vocabulary;
}

/** The title of a check, which the page knows by its id. */
export function tellCheck(id: string, title: string): string {
  return catalogues?.checks[id] ?? title;
}

/** What a rule demands. */
export function tellRule({ id, words }: { readonly id: string; readonly words: string }): string {
  return catalogues?.rules[id] ?? words;
}

/** The title, the summary or a caption of the story `id`. A text that is not the library's, such as an edited one, stays as it is. */
export function tellStory(id: string | undefined, text: string): string {
  return catalogues?.story(id ?? '', text) ?? text;
}

/** The words of a part that a first visit does not load. So the caller brings the English ones. */
export function lateWords<Part extends 'bugs' | 'fork' | 'form' | 'menu' | 'messages' | 'waterfall'>(
  part: Part,
  inEnglish: Catalogues[Part],
): Catalogues[Part] {
  return catalogues?.[part] ?? inEnglish;
}

/** What else a keyword of the stories' search is called in the language of the page. */
export function keywordNames(keyword: string): readonly string[] {
  return catalogues?.keywords[keyword] ?? [];
}

/** Exchanges the words; the caller draws everything anew. A language other than English is loaded when first spoken. */
export async function speak(language: Language): Promise<void> {
  if (language === 'en') {
    Object.assign(say, en);
    catalogues = null;
    vocabulary = engineEn;
    lines = englishLines;
  } else {
    const [{ zh }, { cataloguesZh, chineseLines, engineZh }] = await Promise.all([
      import('./zh/page/index.ts'),
      import('./zh/index.ts'),
    ]);
    Object.assign(say, zh);
    catalogues = cataloguesZh;
    vocabulary = engineZh;
    lines = chineseLines;
  }
  if (typeof document !== 'undefined') document.documentElement.lang = language === 'zh' ? 'zh-Hans' : 'en';
}

const KEY = 'raftide.language';

/** What the person chose before, else what the browser prefers. */
export function storedLanguage(): Language {
  const value = browserStorage.get(KEY);
  if (value === 'en' || value === 'zh') return value;
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}

export function storeLanguage(language: Language): void {
  browserStorage.set(KEY, language);
}
