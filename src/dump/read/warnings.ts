/** Counts, by message, the warnings and errors in the logs that are of no specifically analysed kind. */

export interface LogWarning {
  readonly isError: boolean;
  /** The log message, with each number replaced by `N`. */
  readonly message: string;
  count: number;
  firstMs: number | null;
  lastMs: number | null;
  readonly regions: Set<number>;
  readonly stores: Set<number>;
  readonly changefeeds: Set<string>;
  /** The error codes in the lines. An error's text is not kept, because it may quote a sink's address or a row. */
  readonly codes: Set<string>;
}

interface Line {
  readonly level: string;
  readonly message: string;
  /** The log message followed by its error field. */
  readonly said: string;
  readonly atMs: number | null;
  readonly fields: Readonly<Record<string, string>>;
}

const MESSAGE_MAX = 120;
/** The most distinct messages that are counted separately. All further messages count as one. */
const MESSAGES_MAX = 1_000;
/**
 * Matches an error code such as `[CDC:ErrReachMaxTry]`, `[tikv:9005]`, `[PD:client:ErrClientGetTSO]`, MySQL's `Error 1062` or gRPC's `code
 * = Unavailable`.
 */
const CODE = /\[([A-Za-z]+:(?:[\w-]+:)?(?:Err\w+|\d{4}))\]|\b(Error \d{4})\b|\bcode = (\w+)/g;
const REGION_ID_PATTERN = /\b[Rr]egion[ _]?(?:[Ii][Dd])?[:= ] ?(\d{1,15})\b/g;

export function countWarning(
  { level, message, said, atMs, fields }: Line,
  into: Map<string, LogWarning>,
): void {
  const isError = /^[EFCP]/i.test(level);
  if (message === '' || (!isError && !/^W/i.test(level))) return;
  const plain = plainMessage(message);
  const shownMessage = into.size < MESSAGES_MAX || into.has(`${isError} ${plain}`) ? plain : '…';
  const warning = into.get(`${isError} ${shownMessage}`) ?? {
    isError,
    message: shownMessage,
    count: 0,
    firstMs: atMs,
    lastMs: atMs,
    regions: new Set<number>(),
    stores: new Set<number>(),
    changefeeds: new Set<string>(),
    codes: new Set<string>(),
  };
  into.set(`${isError} ${shownMessage}`, warning);
  warning.count++;
  if (atMs !== null) {
    warning.firstMs = Math.min(atMs, warning.firstMs ?? atMs);
    warning.lastMs = Math.max(atMs, warning.lastMs ?? atMs);
  }
  addSubjects(warning, said, fields);
}

/** Adds to a warning the Regions, stores, changefeeds and error codes that one log line names. */
function addSubjects(warning: LogWarning, said: string, fields: Line['fields']): void {
  const { regionid, changefeed, errcode, storeid = '' } = fields;
  for (const id of regionid === undefined
    ? [...said.matchAll(REGION_ID_PATTERN)].map((found) => found[1])
    : [regionid])
    if (Number(id) > 0) warning.regions.add(Number(id));
  if (/^[1-9]\d{0,14}$/.test(storeid)) warning.stores.add(Number(storeid));
  if (changefeed !== undefined && changefeed !== '') warning.changefeeds.add(changefeed);
  if (errcode !== undefined && errcode !== '') warning.codes.add(errcode);
  for (const [, ofTidb, ofMysql, ofGrpc = ''] of said.matchAll(CODE))
    warning.codes.add(ofTidb ?? ofMysql ?? ofGrpc);
}

/** Normalizes a log message: replaces numbers and ids, which differ from line to line, and addresses, which may contain a password. */
function plainMessage(message: string): string {
  const normalizedMessage = message
    .slice(0, 4 * MESSAGE_MAX)
    .replaceAll(/\w+:\/\/\S+|\S+@\S+/g, '…')
    .replaceAll(/\b(?:0x)?\d[\da-f.:-]*(?![g-z]{3})|\b[\da-f-]{16,}\b/gi, 'N')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return normalizedMessage.length > MESSAGE_MAX || normalizedMessage === ''
    ? `${normalizedMessage.slice(0, MESSAGE_MAX)}…`
    : normalizedMessage;
}
