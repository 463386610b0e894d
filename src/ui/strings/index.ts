import { displayNames, type Names, type NamedRun } from '../../model/names.ts';
import type { TraceEvent, TraceKind } from '../../model/trace.ts';
import type { Statement } from '../../model/words/index.ts';
import { eventLogLinesEn } from '../../model/words/log/index.ts';
import { formatLogLine } from '../../model/words/log/lines.ts';
import type { LogLinesFor } from '../../model/words/log/lines.ts';
import { isStatement, formatStatement, formatCauseChain } from '../../model/words/statement.ts';
import type { MessageTexts } from '../../model/words/statement.ts';
import type { WriteUpWords } from '../../model/words/write-up.ts';
import { browserStorage } from '../storage/storage.ts';
import { engineEn } from './en/engine.ts';
import * as en from './en/index.ts';
import type { BugStrings } from './en/bugs.ts';
import type { ClaimStrings } from './en/claims.ts';
import type { ForkStrings } from './en/fork/index.ts';
import type { MenuStrings } from './en/menu.ts';
import type { MessageStrings } from './en/messages.ts';
import type { TracksStrings } from './en/tracks.ts';
import type { TriesStrings } from './en/tries.ts';
import type { WaterfallStrings } from './en/waterfall.ts';
import type { FormStrings } from './form-strings.ts';
import type { TranslationOf } from './translation-of.ts';

export type Strings = TranslationOf<typeof en>;

export type Language = 'en' | 'zh';

export const LANGUAGES: readonly { readonly id: Language; readonly name: string }[] = [
  { id: 'en', name: 'English' },
  { id: 'zh', name: '中文' },
];

/**
 * The page's strings in the current language. {@link loadLanguage} replaces this object's groups, so read it while rendering (`say.map.down`), and
 * never keep a part of it in a module constant.
 */
export const say: Strings = { ...en };

/** The current language's formatters for the engine's statements, and for the lines of its log. */
let vocabulary: MessageTexts = engineEn;
let lines: LogLinesFor<TraceKind> = eventLogLinesEn;

/**
 * One language's translations of the texts whose English is defined next to the code: rules, checks and stories by id, search keywords, and
 * the lazily loaded strings.
 */
export interface Translations {
  readonly rules: Readonly<Record<string, string>>;
  readonly checks: Readonly<Record<string, string>>;
  readonly keywords: Readonly<Record<string, readonly string[]>>;
  readonly fork: ForkStrings;
  readonly waterfall: WaterfallStrings;
  readonly messages: MessageStrings;
  readonly form: FormStrings;
  readonly bugs: BugStrings;
  readonly claims: ClaimStrings;
  readonly menu: MenuStrings;
  readonly tracks: TracksStrings;
  readonly tries: TriesStrings;
  readonly writeUp: WriteUpWords;
  story(id: string, text: string): string | undefined;
}

/** The current language's translations; null while the language is English. */
let catalogues: Translations | null = null;

/** Returns the formatter for a run's names in the page's language. Pass null only where no run is at hand and no zone can be named. */
export function namesOf(run: NamedRun | null): Names {
  return displayNames(run ?? { azs: [] }, say.names);
}

/**
 * Formats a message of the engine (an id with parameters), or a chain of them, in the page's language. A plain string is returned
 * unchanged.
 */
export function tell(statements: string | Statement | readonly Statement[], names: Names): string {
  if (typeof statements === 'string') return statements;
  return isStatement(statements)
    ? formatStatement(statements, vocabulary, names)
    : formatCauseChain(statements, vocabulary, names);
}

/** Formats a trace event as a line of the log, in the page's language. */
export function eventLogText(event: TraceEvent, names: Names): string {
  return formatLogLine(event, lines, vocabulary, names);
}

/** Returns the formatters for the engine's messages in the page's language. */
export function currentVocabulary(): MessageTexts {
  return vocabulary;
}

/** Returns a check's title in the page's language, or the English `title` if there is no translation. */
export function translateCheck(id: string, title: string): string {
  return catalogues?.checks[id] ?? title;
}

/** Returns a protocol rule's description in the page's language. */
export function translateRule({ id, words }: { readonly id: string; readonly words: string }): string {
  return catalogues?.rules[id] ?? words;
}

/**
 * Translates the title, the summary or a caption of the story `id`. A text that is not in the library, such as an edited one, is returned
 * unchanged.
 */
export function translateStory(id: string | undefined, text: string): string {
  return catalogues?.story(id ?? '', text) ?? text;
}

/**
 * Returns the strings of a lazily loaded part of the page, in the current language. The caller passes the English strings, so that a first
 * visit need not load them.
 */
export function lazyStrings<
  Part extends
    | 'bugs'
    | 'claims'
    | 'fork'
    | 'form'
    | 'menu'
    | 'messages'
    | 'tracks'
    | 'tries'
    | 'waterfall'
    | 'writeUp',
>(part: Part, inEnglish: Translations[Part]): Translations[Part] {
  return catalogues?.[part] ?? inEnglish;
}

/** Returns the translations of a story search keyword in the page's language. */
export function keywordTranslations(keyword: string): readonly string[] {
  return catalogues?.keywords[keyword] ?? [];
}

/**
 * Switches the page's strings to `language`; the caller must then render everything again. A language other than English is loaded on first
 * use.
 */
export async function loadLanguage(language: Language): Promise<void> {
  if (language === 'en') {
    Object.assign(say, en);
    catalogues = null;
    vocabulary = engineEn;
    lines = eventLogLinesEn;
  } else {
    const [zh, { translationsZh, eventLogLinesZh, engineZh }] = await Promise.all([
      import('./zh/page/index.ts'),
      import('./zh/index.ts'),
    ]);
    Object.assign(say, zh satisfies Strings);
    catalogues = translationsZh;
    // A text that is being tried out has only its English.
    vocabulary = { ...engineEn, ...engineZh };
    lines = { ...eventLogLinesEn, ...eventLogLinesZh };
  }
  if (typeof document !== 'undefined') document.documentElement.lang = language === 'zh' ? 'zh-Hans' : 'en';
}

const STORAGE_KEY = 'raftide.language';

/** Returns the language that the user chose earlier; else Chinese if the browser prefers it, else English. */
export function storedLanguage(): Language {
  const value = browserStorage.get(STORAGE_KEY);
  if (value === 'en' || value === 'zh') return value;
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}

export function storeLanguage(language: Language): void {
  browserStorage.set(STORAGE_KEY, language);
}
