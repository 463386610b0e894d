import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { writesToTikv } from '../../model/sink-uri.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { logicalOf, physicalMs, TS_ZERO } from '../../model/ts.ts';
import { parseRealTso, formatRealTso } from '../../model/wire-time.ts';

/** Parses the command lines of the real disaster recovery tools into the fields of actions. */

type Fields = Readonly<Record<string, string | number>>;
/** Converts a flag's value into action fields. `given` has all flags of the command line. */
type Flag = (value: string, given: ReadonlyMap<string, string>) => Result<Fields>;

interface CommandLine {
  readonly fields: Fields;
  readonly required: readonly string[];
  readonly flags: Readonly<Record<string, Flag>>;
}

const failExpected = (what: string, value: string): Result<Fields> =>
  fail(`expected ${what}, got ${JSON.stringify(value)}`);
const text =
  (field: string): Flag =>
  (value) =>
    ok({ [field]: value });
const choiceFlag =
  (...choices: readonly string[]): Flag =>
  (value) =>
    choices.includes(value.toLowerCase()) ? ok({}) : failExpected(choices.join(' or '), value);
/** Ignores a flag that concerns the real tool's host, such as an address, a folder or a log. */
const ignoredFlag: Flag = () => ok({});

/** Parses a TSO in either form: sinks count from 2026 and write 18 digits, while reports and syncpoints count from the start of the run. */
function readTso(digits: string): Result<Ts> {
  const ts = digits.length <= 15 ? (Number(digits) as Ts) : parseRealTso(digits);
  return ts === null
    ? fail(`expected a TSO of this run, which starts at ${formatRealTso(TS_ZERO)}, got ${digits}`)
    : ok(ts);
}

/** Parses a flag that takes a TSO, or a keyword that the action accepts. */
const tsoFlag =
  (field: string): Flag =>
  (value) => {
    if (!/^\d+$/.test(value)) return ok({ [field]: value });
    const ts = readTso(value);
    if (!ts.ok) return ts;
    const ms = physicalMs(ts.value);
    return ok({ [field]: ms > 0 && logicalOf(ts.value) === 0 ? ms * US_PER_MS : formatRealTso(ts.value) });
  };

/** Parses an optional TSO flag. Zero is the real flag's default, and means that none is given. */
const optionalTso =
  (field: string): Flag =>
  (value, given) =>
    value === '0' ? ok({}) : tsoFlag(field)(value, given);

const storageFlag: Flag = (value) => {
  const scheme = /^(?:local|file|nfs|gcs|gs|azure|azblob|hdfs|noop):\/\//.exec(value)?.[0];
  return scheme === undefined
    ? ok({ storage: value })
    : fail(`Raftide does not model ${scheme} storage; expected s3://bucket/prefix`);
};

const secondCluster: Flag = (value) =>
  writesToTikv(value) ? ok({}) : fail('expected tidb://, the downstream cluster');

/** Parses a key flag. Keys are hex unless --format says otherwise. */
const key =
  (field: string): Flag =>
  (value, given) => {
    const decodeHexEscape = (_: string, hex: string): string => String.fromCharCode(Number.parseInt(hex, 16));
    const format = given.get('format')?.toLowerCase() ?? 'hex';
    if (format === 'escaped') return ok({ [field]: value.replaceAll(/\\x([\da-f]{2})/gi, decodeHexEscape) });
    if (format !== 'hex') return ok({ [field]: value });
    return /^(?:[\da-f]{2})*$/i.test(value)
      ? ok({ [field]: value.replaceAll(/(..)/g, decodeHexEscape) })
      : failExpected('hex digits, or --format=raw', value);
  };

const TLS_FLAGS = { ca: ignoredFlag, cert: ignoredFlag, key: ignoredFlag };
const CLI_FLAGS = {
  ...TLS_FLAGS,
  server: ignoredFlag,
  pd: ignoredFlag,
  'log-level': ignoredFlag,
  'no-confirm': ignoredFlag,
};
const CHANGEFEED = { ...CLI_FLAGS, 'changefeed-id': text('changefeed') };
const REDO_FLAGS = { storage: storageFlag, 'tmp-dir': ignoredFlag, 'log-level': ignoredFlag };
const FORMAT_FLAG = choiceFlag('raw', 'escaped', 'hex');
const BR_FLAGS: CommandLine['flags'] = {
  ...TLS_FLAGS,
  pd: ignoredFlag,
  's3.endpoint': ignoredFlag,
  's3.region': ignoredFlag,
  'log-file': ignoredFlag,
  'log-level': ignoredFlag,
  storage: storageFlag,
  start: key('startKey'),
  end: key('endKey'),
  format: FORMAT_FLAG,
  ratelimit: (value) =>
    /^\d+$/.test(value)
      ? ok(value === '0' ? {} : { ratelimit: Number(value) })
      : failExpected('MiB per second', value),
  checksum: (value) =>
    value === 'true' || value === 'false'
      ? ok({ checksum: value === 'true' ? 'yes' : 'no' })
      : failExpected('true or false', value),
};

const LINES: Readonly<Record<string, CommandLine>> = {
  'cdc redo apply': {
    fields: { do: 'recover', way: 'redo' },
    required: ['storage', 'sink-uri'],
    flags: {
      ...REDO_FLAGS,
      'sink-uri': text('sink'),
      'enable-profiling': ignoredFlag,
      'memory-limit': ignoredFlag,
    },
  },
  'cdc redo meta': { fields: { do: 'redoMeta' }, required: ['storage'], flags: REDO_FLAGS },
  // `cdc cli undo` was proposed in tiflow#2352, without flags, and never built. These flags are Raftide's own.
  'cdc cli undo': {
    fields: { do: 'recover', way: 'undo' },
    required: [],
    flags: { ...CLI_FLAGS, 'sink-uri': secondCluster, mode: text('mode') },
  },
  'cdc cli changefeed create': {
    fields: { do: 'createChangefeed' },
    required: ['sink-uri'],
    flags: {
      ...CHANGEFEED,
      'sink-uri': text('sink'),
      'start-ts': optionalTso('startTs'),
      'target-ts': optionalTso('targetTs'),
      'start-key': key('startKey'),
      'end-key': key('endKey'),
      format: FORMAT_FLAG,
    },
  },
  'cdc cli changefeed update': {
    fields: { do: 'updateChangefeed' },
    required: ['changefeed-id'],
    flags: { ...CHANGEFEED, 'sink-uri': text('sink'), 'target-ts': optionalTso('targetTs') },
  },
  'cdc cli changefeed pause': {
    fields: { do: 'pauseChangefeed' },
    required: ['changefeed-id'],
    flags: CHANGEFEED,
  },
  'cdc cli changefeed resume': {
    fields: { do: 'resumeChangefeed' },
    required: ['changefeed-id'],
    flags: { ...CHANGEFEED, 'overwrite-checkpoint-ts': tsoFlag('overwriteCheckpointTs') },
  },
  'cdc cli changefeed remove': {
    fields: { do: 'removeChangefeed' },
    required: ['changefeed-id'],
    flags: CHANGEFEED,
  },
  'tikv-br backup raw': {
    fields: { do: 'backup' },
    required: ['storage'],
    flags: {
      ...BR_FLAGS,
      'dst-api-version': choiceFlag('v2'),
      'safe-interval': text('safeInterval'),
      gcttl: text('gcttl'),
    },
  },
  'tikv-br restore raw': { fields: { do: 'restore' }, required: ['storage'], flags: BR_FLAGS },
};

/** Matches the commands of the real tools that Raftide does not model, so that the error does not call them unknown. */
const OTHER_COMMANDS =
  /^(?:cdc (?:server|version|cli (?:changefeed (?:list|query|statistics)|capture|processor|tso|unsafe))|tikv-br debug)\b/;
const OTHER_FLAGS =
  /^(?:config|namespace|n|tz|sort-(?:engine|dir)|schema-registry|disable-gc-check|upstream-.+|(?:s3|gcs|azblob|crypter)\..+|compression(?:-level)?|concurrency|send-credentials-to-tikv|check-requirements)$/;

const SHORT_FLAG_NAMES = new Map([
  ['-s', 'storage'],
  ['-c', 'changefeed-id'],
  ['-u', 'pd'],
]);
const BOOLEAN_FLAGS = new Set(['checksum', 'no-confirm', 'enable-profiling']);

export function isCommandLine(source: string): boolean {
  return /^\s*(?:(?:tikv-)?cdc|tikv-br|flashback)(?:\s|$)/i.test(source);
}

/** Parses a real tool's command line into action fields. Errors in flags are worded like those of the real tools' library, cobra. */
export function readCommandLine(source: string): Result<Fields> {
  if (/^\s*flashback/i.test(source)) return readFlashback(source);
  const words = (source.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [])
    .filter((word) => word !== '\\')
    .map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2'));
  const names: string[] = [];
  const flagValues = new Map<string, string>();
  const remainingWords = words.values();
  for (const word of remainingWords) {
    const [, written, value] = /^(--?[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (written === undefined) {
      names.push(word);
      continue;
    }
    const flag = SHORT_FLAG_NAMES.get(written) ?? written.replace(/^--?/, '');
    flagValues.set(
      flag,
      value ?? (BOOLEAN_FLAGS.has(flag) ? 'true' : (remainingWords.next().value ?? MISSING_VALUE)),
    );
  }
  const name = names.join(' ').replace(/^tikv-cdc/, 'cdc');
  const line = LINES[name];
  if (line === undefined) {
    const errorPrefix = OTHER_COMMANDS.test(name) ? 'Raftide does not model' : 'unknown command';
    return fail(`${errorPrefix} ${JSON.stringify(name)}; there are ${Object.keys(LINES).join(', ')}`);
  }
  const fields = fieldsOf(line, flagValues);
  if (fields.ok && fields.value['do'] === 'createChangefeed' && !flagValues.has('changefeed-id'))
    return fail(`${name}: Raftide does not generate an ID as the real tool does; specify --changefeed-id`);
  return fields.ok ? fields : fail(`${name}: ${fields.error}`);
}

/** Placeholder for the missing value of a flag at the end of the line. */
const MISSING_VALUE = '\0';

function fieldsOf(
  { fields, required, flags }: CommandLine,
  given: ReadonlyMap<string, string>,
): Result<Fields> {
  const allFields = { ...fields };
  for (const [flag, value] of given) {
    const parseFlag = Object.hasOwn(flags, flag) ? flags[flag] : undefined;
    if (parseFlag === undefined) {
      const errorPrefix = OTHER_FLAGS.test(flag) ? 'Raftide does not model' : 'unknown flag:';
      return fail(`${errorPrefix} --${flag}; there are --${Object.keys(flags).join(', --')}`);
    }
    if (value === MISSING_VALUE) return fail(`flag needs an argument: --${flag}`);
    const flagFields = parseFlag(value, given);
    if (!flagFields.ok) return fail(`--${flag}: ${flagFields.error}`);
    Object.assign(allFields, flagFields.value);
  }
  const missingFlags = required.filter((flag) => !given.has(flag));
  return missingFlags.length === 0
    ? ok(allFields)
    : fail(`required flag(s) "${missingFlags.join('", "')}" not set`);
}

function readFlashback(source: string): Result<Fields> {
  const tsoDigits = /^flashback\s+cluster\s+to\s+tso\s+(\d+)\s*;?$/i.exec(source.trim())?.[1];
  if (tsoDigits === undefined)
    return failExpected('FLASHBACK CLUSTER TO TSO and the secondary_ts of a syncpoint', source.trim());
  const ts = readTso(tsoDigits);
  return ts.ok ? ok({ do: 'recover', way: 'flashback', tso: ts.value }) : ts;
}
