import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { ProcessId } from './ids.ts';
import { parseGoBool, parseGoDurationUs, HOST_PATTERN } from './sink-parameters.ts';
import type { UriParameters } from './sink-parameters.ts';

/** A sink to an SQL database, with the parameters that TiCDC takes (tiflow: pkg/sink/mysql/config.go). */
export interface SqlTarget {
  readonly kind: 'mysql';
  /** The database server, as a process of the run. */
  readonly server: ProcessId;
  /**
   * True if a server created for this address is TiDB rather than MySQL; an existing server keeps its kind. TiDB builds an index without
   * blocking its client, and updates several rows in one UPDATE.
   */
  readonly tidb: boolean;
  /** The number of connections that write concurrently. */
  readonly workers: number;
  /** A connection begins to write when it has collected this many rows. */
  readonly txnRowsMax: number;
  readonly multiUpdateRowsMax: number;
  readonly multiUpdateBytesMax: number;
  /** True if the sink uses only REPLACE and DELETE, and so overwrites existing rows. */
  readonly safeMode: boolean;
  /** True if several rows of a transaction are combined into one statement. */
  readonly batch: boolean;
  /** The sink's transaction atomicity. With `none`, a large transaction may arrive in pieces. */
  readonly atomicity: 'none' | 'table';
  /** How long statements may run, before an allowance for the network is added. */
  readonly writeTimeoutUs: number;
  /** How long the driver waits for any answer. 0 means no limit. */
  readonly readTimeoutUs: number;
  /** How long the driver waits for a new connection. 0 means no limit. */
  readonly dialTimeoutUs: number;
}

/** The longest timeout of an SQL sink: longer than any run, and small enough to be added to a simulated time. */
const TIMEOUT_MAX_US = 1_000_000_000_000;

/** Builds an SQL sink from its URI's parts. `taken` matches the names of Raftide's own servers, which the host must not use. */
export function parseSqlTarget(
  scheme: 'mysql' | 'tidb',
  host: string,
  given: UriParameters,
  taken: RegExp,
): Result<SqlTarget> {
  const hostName = HOST_PATTERN.exec(host)?.[1];
  if (hostName !== undefined && taken.test(hostName))
    return fail(
      `expected a database server such as ${scheme}-1; ${hostName} is reserved for one of Raftide's own servers`,
    );
  if (hostName === undefined)
    return fail(
      `expected a database server such as ${scheme}-1:${scheme === 'tidb' ? 4000 : 3306}, got ${JSON.stringify(host)}`,
    );
  const protocol = given.get('protocol');
  if (protocol !== undefined)
    return fail(`CDC:ErrSinkURIInvalid: protocol ${protocol} is incompatible with ${scheme} scheme`);
  const atomicity = given.get('transaction-atomicity') ?? 'none';
  if (atomicity !== 'none' && atomicity !== 'table')
    return fail(
      `CDC:ErrSinkURIInvalid: ${atomicity} level atomicity is not supported by ${scheme} scheme; expected transaction-atomicity=none or table`,
    );
  const workers = countOf(given, 'worker-count', 16, 1, 1_024);
  if (!workers.ok) return workers;
  const txnRowsMax = countOf(given, 'max-txn-row', 256, 1, 2_048);
  if (!txnRowsMax.ok) return txnRowsMax;
  const multiUpdateRowsMax = countOf(given, 'max-multi-update-row', 40, 1, 256);
  if (!multiUpdateRowsMax.ok) return multiUpdateRowsMax;
  const multiUpdateBytesMax = countOf(given, 'max-multi-update-row-size', 1_024, 0, 8_192);
  if (!multiUpdateBytesMax.ok) return multiUpdateBytesMax;
  const safeMode = flagOf(given, 'safe-mode', false);
  if (!safeMode.ok) return safeMode;
  const batch = flagOf(given, 'batch-dml-enable', true);
  if (!batch.ok) return batch;
  const writeTimeoutUs = durationOf(given, 'write-timeout', '2m');
  if (!writeTimeoutUs.ok) return writeTimeoutUs;
  const readTimeoutUs = durationOf(given, 'read-timeout', '2m');
  if (!readTimeoutUs.ok) return readTimeoutUs;
  const dialTimeoutUs = durationOf(given, 'timeout', '2m');
  if (!dialTimeoutUs.ok) return dialTimeoutUs;
  return ok({
    kind: 'mysql',
    server: /^[a-z]/i.test(hostName) ? hostName : `${scheme}-${hostName}`,
    tidb: isTidb(scheme, host),
    workers: workers.value,
    txnRowsMax: txnRowsMax.value,
    multiUpdateRowsMax: multiUpdateRowsMax.value,
    multiUpdateBytesMax: multiUpdateBytesMax.value,
    safeMode: safeMode.value,
    batch: batch.value,
    atomicity,
    writeTimeoutUs: writeTimeoutUs.value,
    readTimeoutUs: readTimeoutUs.value,
    dialTimeoutUs: dialTimeoutUs.value,
  });
}

/**
 * Guesses whether the server is TiDB. TiCDC treats both schemes alike and asks the server (tiflow: pkg/sink/mysql/db_helper.go), so the
 * address takes priority over the scheme.
 */
function isTidb(scheme: 'mysql' | 'tidb', host: string): boolean {
  if (/^tidb|:4000$/i.test(host)) return true;
  return scheme === 'tidb' && !/^mysql|:3306$/i.test(host);
}

/** Parses an integer parameter. As in TiCDC, a value below `min` is refused, and one above `max` becomes `max`. */
function countOf(
  given: UriParameters,
  name: string,
  standard: number,
  min: number,
  max: number,
): Result<number> {
  const text = given.get(name);
  if (text === undefined) return ok(standard);
  if (!/^-?\d{1,15}$/.test(text))
    return fail(`CDC:ErrMySQLInvalidConfig: ${name}: expected a whole number, got ${JSON.stringify(text)}`);
  const value = Number(text);
  if (value >= min) return ok(Math.min(value, max));
  const boundText = min === 0 ? 'greater than or equal to 0' : 'greater than 0';
  return fail(`CDC:ErrMySQLInvalidConfig: invalid ${name} ${value}, which must be ${boundText}`);
}

function flagOf(given: UriParameters, name: string, standard: boolean): Result<boolean> {
  const text = given.get(name);
  if (text === undefined) return ok(standard);
  const parsedBool = parseGoBool(text);
  if (parsedBool !== null) return ok(parsedBool);
  return fail(`CDC:ErrMySQLInvalidConfig: ${name}: expected true or false, got ${JSON.stringify(text)}`);
}

function durationOf(given: UriParameters, name: string, standard: string): Result<number> {
  const text = given.get(name) ?? standard;
  const durationUs = parseGoDurationUs(text);
  if (durationUs === null)
    return fail(
      `CDC:ErrMySQLInvalidConfig: ${name}: expected a duration such as 30s, got ${JSON.stringify(text)}`,
    );
  return ok(Math.min(Math.max(durationUs, 0), TIMEOUT_MAX_US));
}
