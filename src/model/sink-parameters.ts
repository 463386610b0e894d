import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';

/** The query parameters of a sink URI, by name. */
export type UriParameters = ReadonlyMap<string, string>;

export const HOST_PATTERN = /^([A-Za-z0-9][A-Za-z0-9.-]*)(?::\d{1,5})?$/;

/** Parses a boolean as Go's `strconv.ParseBool` does; null for any other text. */
export function parseGoBool(text: string): boolean | null {
  if (/^(?:1|t|T|true|True|TRUE)$/.test(text)) return true;
  return /^(?:0|f|F|false|False|FALSE)$/.test(text) ? false : null;
}

export function readParameters(query: string): UriParameters {
  const parameters = new Map<string, string>();
  for (const pair of query.split('&')) {
    const [name = '', value = ''] = pair.split('=');
    const decoded = value.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    );
    if (name !== '') parameters.set(name.toLowerCase(), decoded);
  }
  return parameters;
}

export function readIntegerParameter(
  given: UriParameters,
  name: string,
  standard: number,
  min: number,
  max: number,
): Result<number> {
  const text = given.get(name);
  if (text === undefined) return ok(standard);
  const value = /^\d{1,12}$/.test(text) ? Number(text) : -1;
  return value >= min && value <= max
    ? ok(value)
    : fail(`${name}: expected a whole number from ${min} to ${max}, got ${JSON.stringify(text)}`);
}

const US_PER_UNIT: Readonly<Record<string, number>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  μs: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};
const DURATION_PART = /(\d+(?:\.\d*)?|\.\d+)(ns|[uµμm]?s|m|h)/gy;
/** The longest duration that Go can parse, since it counts nanoseconds in 63 bits. */
const DURATION_MAX_US = 9_223_372_036_854_776;

/** Parses a duration as Go's `time.ParseDuration` does, rounded to µs; null if Go would refuse it. */
export function parseGoDurationUs(text: string): number | null {
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned === '0') return 0;
  let [us, read] = [0, 0];
  for (const [part, number, unit = ''] of unsigned.matchAll(DURATION_PART)) {
    us += Number(number) * (US_PER_UNIT[unit] ?? 0);
    read += part.length;
  }
  if (read === 0 || read < unsigned.length || us > DURATION_MAX_US) return null;
  return text.startsWith('-') ? 0 - Math.round(us) : Math.round(us);
}

/** The URI parameters that have an effect in Raftide, for each kind of sink. */
export const MODELED_PARAMETERS = {
  tikv: '',
  blackhole: '',
  kafka: 'protocol enable-tidb-extension partition partition-num max-message-bytes max-batch-size',
  s3: 'protocol enable-tidb-extension flush-interval file-size',
  mysql:
    'transaction-atomicity worker-count max-txn-row max-multi-update-row max-multi-update-row-size ' +
    'safe-mode batch-dml-enable write-timeout read-timeout timeout',
};
