import { parseDurationMs, parseTimeMs } from '../time.ts';
import { unquote } from './json.ts';
import type { JsonFields } from './json.ts';
import { logKindOf, mayBeKnownLogLine, normalizeLogFields } from './log-kinds.ts';
import { readOperator } from './operators.ts';
import type { PdOperator, ParsedText } from './parsed-text.ts';
import { countWarning } from './warnings.ts';

/**
 * Matches the time, level and source file of a line in the unified log format. grep or kubectl may add a prefix, and forums turn the file's
 * name into a link.
 */
const LINE_HEADER =
  /\[(\d{4}\/\d\d\/\d\d [^\]]{8,30})\]\s\[\s?([A-Za-z]+)\]\s\[\[?[^\]]{0,200}(?:\](?:\([^)]*\)\]?)?(?:\s|$)|$)/;
/** Patterns for the log formats whose message is the rest of the line: the one before the unified format, Rust's tracing, and Kubernetes. */
const PLAIN_HEADS = [
  /\d{4}\/\d\d\/\d\d [\d:.]+ (?:(?<level>[A-Z]+) )?[\w.]+:\d+: (?:\[(?<after>[a-z]+)\] )?/,
  /(?<time>\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+ ?(?:Z|[+-][\d:]+)?)\]?\s+\[?(?<level>DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL)\]?:?\s+/,
  /^(?<level>[IWEF])\d{4} [\d:.]+ +\d+ [\w.-]+:\d+\] /,
];
const QUOTED_TEXT = String.raw`"(?:[^"\\]|\\.)*`;
/**
 * Matches one `[name=value]` field of a log line. The last field may be truncated; its value is then kept only if quoted, because a number
 * may have lost digits.
 */
const LOG_FIELD = new RegExp(
  String.raw`\[(${QUOTED_TEXT}"|[^[\]=]*)(?:=(${QUOTED_TEXT}"|(?!${QUOTED_TEXT}\\?$)[^\]]*))?\]|\[(?:([\w-]+)=)?(${QUOTED_TEXT}"?)\\?$`,
  'g',
);
const WRAPPED_LINE_BREAK = /(?<=\.(?:go|rs):[^\]\n]{1,8}\])\r?\n(?=\[")|(?<=\])\r?\n(?=\[[\w-]+=)/g;

/**
 * Matches the columns of TiDB Dashboard's log search: a time and a server before the file's name, and no level. When copied, the columns
 * may be joined or each on its own line (tidb-dashboard: SearchLogs/components/SearchResult.tsx).
 */
const DASHBOARD_HEAD =
  /(\d{4})-(\d\d)-(\d\d [\d:.]{8,12}) \(UTC([+-]\d\d:\d\d)\)\s{0,8}[A-Za-z]{2,12} \S{1,260}?\s{0,8}(?=\[\[?[\w.-]{1,80}:\d)/g;

/**
 * Restores log lines as the server wrote them, after TiDB Dashboard has reformatted them or a person has wrapped their fields onto separate
 * lines.
 */
export function unwrapLogLines(pasted: string): string {
  const text = pasted.includes('(UTC')
    ? pasted.replaceAll(DASHBOARD_HEAD, '[$1/$2/$3 $4] [UNKNOWN] ')
    : pasted;
  return LINE_HEADER.test(text) ? text.replaceAll(WRAPPED_LINE_BREAK, ' ') : text;
}

/** Adds a log line to the parse result. Returns false if the line is in no known log format. */
export function readLogLine(line: string, parsed: ParsedText): boolean {
  const head = LINE_HEADER.exec(line);
  if (head === null) return readPlainLine(line, parsed);
  const [, time = '', level = ''] = head;
  if ((level === 'INFO' || level === 'DEBUG') && !mayBeKnownLogLine(line)) {
    seen(time, parsed);
    return true;
  }
  const [message, ...fields] = [...line.slice(head.index + head[0].length).matchAll(LOG_FIELD)].map(
    ([, name = '', value = '', cutName, cut]): Field => {
      if (cut === undefined) return [unquote(name), unquote(value)];
      const text = unquote(/[^\\]"$/.test(cut) ? cut : `${cut}"`);
      return cutName === undefined ? [text, ''] : [cutName, text];
    },
  );
  take(time, level, message?.[0] ?? '', fields, parsed);
  return true;
}

function readPlainLine(line: string, parsed: ParsedText): boolean {
  for (const pattern of PLAIN_HEADS) {
    const headerMatch = pattern.exec(line);
    if (headerMatch === null) continue;
    const { time = '', after = '', level = after } = headerMatch.groups ?? {};
    const afterHead = line.slice(headerMatch.index + headerMatch[0].length);
    take(time, level, afterHead, [['takes', /\[takes (\S+)\]/.exec(afterHead)?.[1] ?? '']], parsed);
    return true;
  }
  return false;
}

/** Reads a log line that was written with `format = "json"`. */
export function readJsonLog(line: JsonFields, parsed: ParsedText): void {
  const fields = Object.entries(line).map(([name, value]): Field => {
    return [name, typeof value === 'object' ? JSON.stringify(value) : String(value ?? '')];
  });
  const { time = '', level = '', message = '' } = Object.fromEntries(fields);
  take(time, level, message, fields, parsed);
}

type Field = readonly [name: string, value: string];

function seen(time: string, parsed: ParsedText): number | null {
  const atMs = parseTimeMs(time);
  if (atMs !== null) parsed.loggedMs = Math.max(atMs, parsed.loggedMs ?? 0);
  parsed.kinds.add('log');
  return atMs;
}

/**
 * Returns an operator's state from its log message. PD gives an operator up when it is cancelled, removed, replaced, expired or stale (pd:
 * pkg/schedule/operator/operator_controller.go).
 */
function operatorEnd(message: string): PdOperator['end'] {
  if (message.startsWith('add')) return 'running';
  if (message.includes('finish')) return 'finished';
  return message.includes('timeout') ? 'timeout' : 'given-up';
}

function take(
  time: string,
  level: string,
  message: string,
  given: readonly Field[],
  parsed: ParsedText,
): void {
  const atMs = seen(time, parsed);
  const fields = normalizeLogFields(
    message,
    Object.fromEntries(given.map(([name, value]) => [name.toLowerCase().replaceAll(/[^a-z]/g, ''), value])),
  );
  const messageAndError = `${message} ${fields['err'] ?? fields['error'] ?? ''}`;
  const kind = logKindOf(messageAndError, fields);
  if (kind === null) countWarning({ level, message, said: messageAndError, atMs, fields }, parsed.warnings);
  else if (kind === 'operator') {
    const end = operatorEnd(message);
    const takesMs = parseDurationMs(fields['takes']);
    const cancelReason = /cancel-reason\\?":\\?"([\w ]+)/.exec(fields['additionalinfo'] ?? '')?.[1];
    const hasFailed = end === 'timeout' || end === 'given-up';
    if (!readOperator(fields['operator'] ?? '', parsed, { end, takesMs, atMs, cancelReason }))
      countWarning(
        { level: hasFailed ? 'WARN' : level, message, said: messageAndError, atMs, fields },
        parsed.warnings,
      );
  } else if (kind === 'subscriptions') {
    // Turn each entry in the line's list of slowest subscriptions into a separate log line about a lagging table.
    const slowestTablePattern = /resolvedTs\\?":"?(\d+)[^{}]*?tableID: (\d+),/;
    for (const entry of (fields['slowestinitializedsubscriptions'] ?? '').split('{')) {
      const [, resolvedts, tableid] = slowestTablePattern.exec(entry) ?? [];
      const subid = /subID\\?":(\d+)/.exec(entry)?.[1] ?? '';
      if (resolvedts !== undefined && tableid !== undefined)
        parsed.logs.push({ kind: 'late-table', atMs, message, fields: { subid, tableid, resolvedts } });
    }
    parsed.logs.push({ kind, atMs, message, fields });
  } else parsed.logs.push({ kind, atMs, message: messageAndError, fields });
}
