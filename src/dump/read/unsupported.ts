import { asJsonFields, asJsonArray } from './json.ts';
import type { Json } from './json.ts';

/** The kinds of pasted text that are recognised but not supported, so that the error can say what to paste instead. */
export type UnsupportedText =
  | 'toml'
  | 'metrics'
  | 'sql-error'
  | 'table'
  | 'kubectl'
  | 'captures'
  | 'json'
  | 'yaml'
  | 'excerpt'
  | 'inventory'
  | 'html'
  | 'scenario';

const UNSUPPORTED_LINES: readonly (readonly [UnsupportedText, RegExp])[] = [
  ['sql-error', /^(?:ERROR \d{4}\b|Error Code: \d{4}|SQL Error \[\d{4}\])/],
  ['metrics', /^# (?:HELP|TYPE) \w+ |^[a-z]+_\w+(?:\{.*\})? [-+\d.e]+(?: \d+)?$/],
  ['inventory', /^\[\w+_servers\]$/],
  ['toml', /^\[{1,2}[a-z][\w.-]*\]{1,2}$|^[a-z][\w.-]* = (?:["'[{\d]|true|false)/],
  [
    'kubectl',
    /^(?:NAMESPACE\s+)?NAME\s{2,}[A-Z]+\b|^\S+\s+\d+\/\d+\s+(?:Running|Pending|CrashLoopBackOff|Terminating)\b|^API Version:\s/,
  ],
  ['html', /^<(?:!doctype|html)\b/i],
];

export const unsupportedKindOfLine = (words: string): UnsupportedText | undefined =>
  UNSUPPORTED_LINES.find(([, form]) => form.test(words))?.[0];

export function unsupportedKindOfJson(value: Json | undefined, command: string): UnsupportedText {
  const fields = asJsonFields(value);
  // `cdc cli` writes `is-owner` and the API `is_owner`. Version 2 of the API puts its list into `items`.
  const first = asJsonFields(asJsonArray(fields['items'] ?? value)[0] ?? value);
  if ('address' in first && ('is-owner' in first || 'is_owner' in first)) return 'captures';
  if ('v' in fields && 'cluster' in fields) return 'scenario';
  return /\b(?:jq|grep)\b/.test(command) ? 'excerpt' : 'json';
}

/** Detects a compressed or binary file from its first bytes, as they appear after decoding to text; undefined for plain text. */
export function binaryFormatOf(text: string): 'gzip' | 'zip' | 'binary' | undefined {
  if (text.startsWith('\u001f\ufffd')) return 'gzip';
  if (text.startsWith('PK\u0003\u0004')) return 'zip';
  return /^\ufffd(?:PNG|\ufffd)|^%PDF/.test(text) || text.slice(0, 1_000).split('\0').length > 20
    ? 'binary'
    : undefined;
}

const SHELL_PROMPT = /^(?:»|>>?|[$%❯➜] |\S*(?:\[.*\]|[\w~/)\]])\s?[$#%>](?:\s|$)|MySQL \[.*\]>|PS \S+>)/;
const TYPED_COMMAND =
  /^(?:sudo |watch )?(?:\S*\/)?(?:tiup|pd-ctl|tikv-ctl|cdc|curl|kubectl|mysql|cat|grep|jq|stores?|regions?|config|scheduler|operator|hot|member|health|service-gc-safepoint)(?:\s|$)/;
/** Matches lines that carry no data: code fences, comments, horizontal rules, stray JSON punctuation, and the status messages of clients. */
const FILLER_LINE =
  /^(?:$|```|~~~|#|-- |\/\/|[^\p{L}\d]+$|sep=.$|=== Command to ticdc|Starting component|Checking updates|Success!|Empty set|Query OK|Database changed|Bye$|Time: |% Total|Dload)/u;

export const isCommandLine = (words: string): boolean =>
  SHELL_PROMPT.test(words) || TYPED_COMMAND.test(words);
export const isLineWithoutData = (words: string): boolean => FILLER_LINE.test(words);
