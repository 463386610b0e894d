import { durationMs, momentMs } from '../time.ts';
import { textOf, unquote } from './json.ts';
import type { Fields } from './json.ts';
import { readOperator } from './operators.ts';
import type { LogKind, Reading } from './reading.ts';

/** The lines that answer a question, by a part of their message or error. Of others only the time counts. */
const KNOWN: readonly (readonly [RegExp, LogKind])[] = [
  [/slow table/, 'slow-table'],
  [/region not receiving resolved event|slow region/, 'unresolved'],
  [/region not receiving event/, 'silent'],
  [/resolve lock successfully/, 'locks'],
  [/resolvedTs is fallen back/, 'fell-back'],
  [/the max gap of/, 'gap'],
  [/update service GC safe point/, 'safe-point'],
  [/^(?:add operator|operator finish|operator timeout)/, 'operator'],
  [/log gap.{0,80}skip merge/, 'merge-gap'],
  [/handle \d+ pending peers/, 'slow-poll'],
  [/resolver initialized/, 'scanned'],
];

/** Whatever stands before it is grep's or kubectl's. Forums make a link of the file's name. */
const HEAD = /\[(\d{4}\/\d\d\/\d\d [^\]]{8,30})\] \[[A-Za-z]+\] \[[^\]]{0,200}\](?:\([^)]*\))? /;
/** Before the unified format; it has no time zone. */
const OLD_HEAD = /\d{4}\/\d\d\/\d\d [\d:.]+ (?:[A-Z]+ )?[\w.]+:\d+: /;
const FIELD = /\[("(?:[^"\\]|\\.)*"|[^\]=]*)(?:=("(?:[^"\\]|\\.)*"|[^\]]*))?\]\s*/gy;

/** False when it is no line of a log. */
export function readLogLine(line: string, into: Reading): boolean {
  const head = HEAD.exec(line) ?? OLD_HEAD.exec(line);
  if (head === null) return false;
  const rest = line.slice(head.index + head[0].length);
  if (head[1] === undefined) {
    take('', rest, [['takes', /\[takes (\S+)\]/.exec(rest)?.[1] ?? '']], into);
    return true;
  }
  const [message, ...fields] = [...rest.matchAll(FIELD)].map(
    ([, name = '', value = '']) => [unquote(name), unquote(value)] as const,
  );
  take(head[1], message?.[0] ?? '', fields, into);
  return true;
}

/** The same with `format = "json"`. */
export function readJsonLog(line: Fields, into: Reading): void {
  const fields = Object.entries(line).map(([name, value]) => [name, textOf(value)] as const);
  take(textOf(line['time']), textOf(line['message']), fields, into);
}

function take(
  time: string,
  message: string,
  given: readonly (readonly [string, string])[],
  into: Reading,
): void {
  const atMs = momentMs(time);
  if (atMs !== null) into.loggedMs = Math.max(atMs, into.loggedMs ?? 0);
  into.kinds.add('log');
  const fields = Object.fromEntries(
    given.map(([name, value]) => [name.toLowerCase().replaceAll(/[^a-z]/g, ''), value]),
  );
  const said = `${message} ${fields['err'] ?? ''}`;
  const kind = KNOWN.find(([pattern]) => pattern.test(said))?.[1];
  if (kind === 'operator') {
    const end = message.includes('finish') ? 'finished' : message.includes('timeout') ? 'timeout' : 'running';
    readOperator(fields['operator'] ?? '', into, { end, takesMs: durationMs(fields['takes']) });
  } else if (kind !== undefined) into.logs.push({ kind, atMs, message: said, fields });
}
