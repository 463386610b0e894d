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

const got = (what: string, value: string): Result<Fields> =>
  fail(`expected ${what}, got ${JSON.stringify(value)}`);
const text =
  (field: string): Flag =>
  (value) =>
    ok({ [field]: value });
const among =
  (...choices: readonly string[]): Flag =>
  (value) =>
    choices.includes(value.toLowerCase()) ? ok({}) : got(choices.join(' or '), value);
/** Ignores a flag that concerns the real tool's host, such as an address, a folder or a log. */
const ignored: Flag = () => ok({});

/** Parses a TSO in either form: sinks count from 2026 and write 18 digits, while reports and syncpoints count from the start of the run. */
function readTso(digits: string): Result<Ts> {
  const ts = digits.length <= 15 ? (Number(digits) as Ts) : parseRealTso(digits);
  return ts === null
    ? fail(`expected a TSO of this run, which starts at ${formatRealTso(TS_ZERO)}, got ${digits}`)
    : ok(ts);
}

/** Parses a flag that takes a TSO, or a keyword that the action accepts. */
const tso =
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
    value === '0' ? ok({}) : tso(field)(value, given);

const storage: Flag = (value) => {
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
    const letter = (_: string, hex: string): string => String.fromCharCode(Number.parseInt(hex, 16));
    const format = given.get('format')?.toLowerCase() ?? 'hex';
    if (format === 'escaped') return ok({ [field]: value.replaceAll(/\\x([\da-f]{2})/gi, letter) });
    if (format !== 'hex') return ok({ [field]: value });
    return /^(?:[\da-f]{2})*$/i.test(value)
      ? ok({ [field]: value.replaceAll(/(..)/g, letter) })
      : got('hex digits, or --format=raw', value);
  };

const TLS = { ca: ignored, cert: ignored, key: ignored };
const CLI = { ...TLS, server: ignored, pd: ignored, 'log-level': ignored, 'no-confirm': ignored };
const CHANGEFEED = { ...CLI, 'changefeed-id': text('changefeed') };
const REDO = { storage, 'tmp-dir': ignored, 'log-level': ignored };
const FORMAT = among('raw', 'escaped', 'hex');
const BR: CommandLine['flags'] = {
  ...TLS,
  pd: ignored,
  's3.endpoint': ignored,
  's3.region': ignored,
  'log-file': ignored,
  'log-level': ignored,
  storage,
  start: key('startKey'),
  end: key('endKey'),
  format: FORMAT,
  ratelimit: (value) =>
    /^\d+$/.test(value) ? ok(value === '0' ? {} : { ratelimit: Number(value) }) : got('MiB a second', value),
  checksum: (value) =>
    value === 'true' || value === 'false'
      ? ok({ checksum: value === 'true' ? 'yes' : 'no' })
      : got('true or false', value),
};

const LINES: Readonly<Record<string, CommandLine>> = {
  'cdc redo apply': {
    fields: { do: 'recover', way: 'redo' },
    required: ['storage', 'sink-uri'],
    flags: { ...REDO, 'sink-uri': text('sink'), 'enable-profiling': ignored, 'memory-limit': ignored },
  },
  'cdc redo meta': { fields: { do: 'redoMeta' }, required: ['storage'], flags: REDO },
  // `cdc cli undo` was proposed in tiflow#2352, without flags, and never built. These flags are Raftide's own.
  'cdc cli undo': {
    fields: { do: 'recover', way: 'undo' },
    required: [],
    flags: { ...CLI, 'sink-uri': secondCluster, mode: text('mode') },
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
      format: FORMAT,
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
    flags: { ...CHANGEFEED, 'overwrite-checkpoint-ts': tso('overwriteCheckpointTs') },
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
      ...BR,
      'dst-api-version': among('v2'),
      'safe-interval': text('safeInterval'),
      gcttl: text('gcttl'),
    },
  },
  'tikv-br restore raw': { fields: { do: 'restore' }, required: ['storage'], flags: BR },
};

/** Matches the commands of the real tools that Raftide does not model, so that the error does not call them unknown. */
const OTHER_COMMANDS =
  /^(?:cdc (?:server|version|cli (?:changefeed (?:list|query|statistics)|capture|processor|tso|unsafe))|tikv-br debug)\b/;
const OTHER_FLAGS =
  /^(?:config|namespace|n|tz|sort-(?:engine|dir)|schema-registry|disable-gc-check|upstream-.+|(?:s3|gcs|azblob|crypter)\..+|compression(?:-level)?|concurrency|send-credentials-to-tikv|check-requirements)$/;

const SHORT = new Map([
  ['-s', 'storage'],
  ['-c', 'changefeed-id'],
  ['-u', 'pd'],
]);
const SWITCHES = new Set(['checksum', 'no-confirm', 'enable-profiling']);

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
  const given = new Map<string, string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, written, value] = /^(--?[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (written === undefined) {
      names.push(word);
      continue;
    }
    const flag = SHORT.get(written) ?? written.replace(/^--?/, '');
    given.set(flag, value ?? (SWITCHES.has(flag) ? 'true' : (words.shift() ?? MISSING)));
  }
  const name = names.join(' ').replace(/^tikv-cdc/, 'cdc');
  const line = LINES[name];
  if (line === undefined) {
    const problem = OTHER_COMMANDS.test(name) ? 'Raftide does not model' : 'unknown command';
    return fail(`${problem} ${JSON.stringify(name)}; there are ${Object.keys(LINES).join(', ')}`);
  }
  const fields = fieldsOf(line, given);
  if (fields.ok && fields.value['do'] === 'createChangefeed' && !given.has('changefeed-id'))
    return fail(`${name}: Raftide does not make up an id, as the real tool does; give --changefeed-id`);
  return fields.ok ? fields : fail(`${name}: ${fields.error}`);
}

/** Placeholder for the missing value of a flag at the end of the line. */
const MISSING = '\0';

function fieldsOf(
  { fields, required, flags }: CommandLine,
  given: ReadonlyMap<string, string>,
): Result<Fields> {
  const all = { ...fields };
  for (const [flag, value] of given) {
    const read = Object.hasOwn(flags, flag) ? flags[flag] : undefined;
    if (read === undefined) {
      const problem = OTHER_FLAGS.test(flag) ? 'Raftide does not model' : 'unknown flag:';
      return fail(`${problem} --${flag}; there are --${Object.keys(flags).join(', --')}`);
    }
    if (value === MISSING) return fail(`flag needs an argument: --${flag}`);
    const meant = read(value, given);
    if (!meant.ok) return fail(`--${flag}: ${meant.error}`);
    Object.assign(all, meant.value);
  }
  const missing = required.filter((flag) => !given.has(flag));
  return missing.length === 0 ? ok(all) : fail(`required flag(s) "${missing.join('", "')}" not set`);
}

function readFlashback(source: string): Result<Fields> {
  const digits = /^flashback\s+cluster\s+to\s+tso\s+(\d+)\s*;?$/i.exec(source.trim())?.[1];
  if (digits === undefined)
    return got('FLASHBACK CLUSTER TO TSO and the secondary_ts of a syncpoint', source.trim());
  const ts = readTso(digits);
  return ts.ok ? ok({ do: 'recover', way: 'flashback', tso: ts.value }) : ts;
}
