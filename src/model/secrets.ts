import { MODELED_PARAMETERS } from './sink-parameters.ts';

/** Finds and removes credentials in URIs and SQL. A link carries the whole document, so it would hand them to everybody who opens it. */

/**
 * Matches the names of secret URI parameters, in lower case and without separators. TiCDC masks by the same words (tiflow:
 * pkg/util/uri.go).
 */
const SECRET_NAME =
  /passw|passphrase|pass$|pwd|secret|token|access|credential|signature|^sig$|auth(?:orization)?$|key$/;
/** Matches parameter names that look secret, but name a file, an address or a key range. */
const HARMLESS_NAME = /(?:file|path|url)$|^(?:ssl|tls|start|end)key$/;
/** Matches Kafka's `key` where it names the file of a TLS key, by a POSIX or Windows path. */
const KEY_FILE = /^key=(?:[\w./~-]+|(?:[a-z]:|[\w.~-]*)[/\\][^=]*)\.(?:pem|key)$/i;
const SCHEME_PATTERN = /^\s*[a-z][a-z\d+.-]*:\/\//i;
/** Matches where a line or a sink's URI begins. No secret is taken to reach past that point. */
const BEFORE_URI =
  /(?<=\n)|(?<=[\s,"']|(?:sink|storage|uri)=)(?=(?:mysql|tidb|tikv|kafka|s3|blackhole)(?:\+ssl)?:\/\/)|(?<=\s)(?=https?:\/\/)/i;
/** The length after which a text is no longer searched for the end of a URI. */
const URI_CHARS_MAX = 8_192;
/** Matches the names of the parameters whose values may contain an `@` without being secret: user names, files and addresses. */
const NAME_WITH_AT = /^(?:sasl-[\w-]+|ssl-\w+|ca|cert|key|schema-registry|[\w-]+-(?:file|path|url))$/i;
const MODELED_NAMES = new Set(Object.values(MODELED_PARAMETERS).join(' ').split(' ').filter(Boolean));
/** Matches a URI parameter that `--set` or `--over` assigns like a field, such as `sink.worker-count=4`. */
const PARAMETER_AS_FIELD = /(?<=\bsink\.)([\w-]{1,64}=)([^\n]*?(?=["'](?:\s|$))|\S+)/g;
/** Matches the start of a SQL statement up to the quote that opens its first secret. No view's definition can have one. */
const SQL_BEFORE_SECRET =
  /^\s*(?:(?:create|alter)\s+secret\b[^']*|(?:create(?!\s+materialized\b)|alter|set|grant)\b.{0,8192}?(?:(?:passw|secret|token|credential|access[._]key)[\w.]{0,64}(?:\s+for\s+\S+)?\s*(?:=|\bto\b)?|identified\s+(?:with\s+\w+\s+)?by)\s*(?:e|password\s*\(\s*)?)(?=\\?['"](?!'$))/is;

/** Cuts a SQL statement off at its first secret. Raftide cannot run any statement that has one, so the rest is not needed. */
export function withoutSecretsInSql(statement: string): string {
  const start = SQL_BEFORE_SECRET.exec(statement)?.[0];
  return start === undefined ? statement : `${start}''`;
}

/** The URI without its password and its secret parameters. An empty value is no secret. The scheme may be missing. */
export function withoutSecrets(uri: string): string {
  const scheme = SCHEME_PATTERN.exec(uri)?.[0] ?? '';
  const rest = withoutPassword(uri.slice(scheme.length));
  const queryStart = rest.search(/[?#&;]/);
  if (queryStart < 0) return scheme + rest;
  const pairs = rest.slice(queryStart + 1).split('&');
  const firstSecret = pairs.findIndex(isSecret);
  if (firstSecret < 0) return scheme + rest;
  // A secret may contain an unescaped `&`, so what follows it is kept only if it is a parameter that the run needs.
  const kept = pairs.filter(
    (pair, i) => i < firstSecret || (MODELED_NAMES.has(nameOf(pair).toLowerCase()) && !isSecret(pair)),
  );
  return (
    scheme + (kept.length === 0 ? rest.slice(0, queryStart) : rest.slice(0, queryStart + 1) + kept.join('&'))
  );
}

/** {@link withoutSecrets} for every URI in a text, such as a caption or a command line. */
export function withoutSecretsInText(given: string): string {
  const text = given.replace(/(?<=\b(?:text|sql)\s*=\s*\\?["']?)[a-z].*/is, withoutSecretsInSql);
  const cleaned = text.includes('sink.')
    ? text.replaceAll(PARAMETER_AS_FIELD, (pair, name: string) => (isSecret(name + 'x') ? name : pair))
    : text;
  if (!cleaned.includes('://')) return cleaned;
  return cleaned.split(BEFORE_URI).map(withoutSecretsInPart).join('');
}

function withoutSecretsInPart(part: string): string {
  let [cleaned, from] = ['', 0];
  for (let found = part.indexOf('://'); found >= 0; found = part.indexOf('://', from)) {
    const start = found + '://'.length;
    const end = start + uriLength(part.slice(start, start + URI_CHARS_MAX));
    cleaned += part.slice(from, start) + withoutSecrets(part.slice(start, end));
    from = end;
  }
  return cleaned + part.slice(from);
}

/**
 * Returns the length of the URI, without its scheme, at the start of `text`. It ends at a blank or a quote, unless that is inside a
 * secret.
 */
function uriLength(text: string): number {
  const endOfWord = (from: number, word: RegExp) => from + (word.exec(text.slice(from))?.[0].length ?? 0);
  let end = endOfWord(0, /^[^\s"]*[^\s"']/);
  if (/^[^\s:/?#]*:/.test(text) && !/^[^\s:]*@[\w.-]+:\d+\//.test(text)) {
    // After what may be `host:port`, an `@` is taken to end a password only if a server's address follows it.
    const address = /^[^\s:]*:\d/.test(text) ? /@[\w.-]+(?::\d|\/)/g : /@[\w[]/g;
    const at = [...text.matchAll(address)].at(-1)?.index ?? 0;
    if (at >= end) end = endOfWord(at, /^[^\s"]*[^\s"']/);
  }
  const rest = withoutPassword(text.slice(0, end));
  const queryStart = rest.search(/[?#&;]/);
  if (
    queryStart < 0 ||
    !rest
      .slice(queryStart + 1)
      .split('&')
      .some(isSecret)
  )
    return end;
  // A secret parameter has no end mark, so it is taken to reach to a list's next URI, or to the last closing quote before the next flag.
  if (text.endsWith(',')) return text.length - 1;
  const quoted = /^.*["'](?=\s|$)/.exec(text.slice(end).split(/(?<=["'])\s+-/)[0] ?? '')?.[0];
  return quoted === undefined ? endOfWord(end, /^\S*/) : end + quoted.replace(/\\?["']{1,4}$/, '').length;
}

/**
 * Returns the error for the input `text`, unless it may repeat a secret from that text. An error quotes parts of its input, and a password with a
 * blank or a semicolon is split into parts that no longer look like one.
 */
export function errorWithoutSecrets(text: string, error: string): string {
  const rests = text.split(BEFORE_URI).flatMap((part) => /(?<=:\/\/).*/s.exec(part)?.[0] ?? []);
  const mayHaveSecret =
    withoutSecretsInText(text) !== text || rests.some((rest) => withoutSecrets(rest) !== rest);
  if (!mayHaveSecret) return error;
  const wordsOf = (each: string) => each.match(/[\p{L}\d]+/gu) ?? [];
  const harmless = new Set(rests.map(withoutSecrets).flatMap(wordsOf));
  const repeatsSecret = rests.flatMap(wordsOf).some((word) => !harmless.has(word) && error.includes(word));
  if (rests.length > 0 && !repeatsSecret && !/["=]/.test(error)) return error;
  // Keep the flag or the action with which the error begins.
  const place = /^(?:--[a-z]+|try\b|[a-z]+[A-Z]\w*(?=:))/.exec(error)?.[0];
  return place === undefined ? SECRET_ERROR : `${place}: ${SECRET_ERROR}`;
}

/** The error for a URI with a secret. It says what to do, and never repeats the secret. */
export const SECRET_ERROR =
  'secrets are rejected, because links can be shared; remove the password, key or token';

/** Removes the password from a URI without its scheme. People paste passwords unescaped, so one may contain `/`, `?`, `#` and `@`. */
function withoutPassword(rest: string): string {
  const delimiterIndex = rest.search(/[:/?#]/);
  if (rest[delimiterIndex] !== ':') return rest;
  const afterColon = rest.slice(delimiterIndex + 1);
  // `root:123?a=x@db` may be a password or a port and a query. Such an `@` counts as a parameter's only after one that can contain it.
  const parameter = [...afterColon.matchAll(/[?&]([\w%.-]+)=/g)].find(
    ([, name = '']) => NAME_WITH_AT.test(name) || isSecret(`${name}=x`),
  );
  let end = afterColon.lastIndexOf('@', parameter?.index ?? Infinity);
  if (end < 0 && !/^\d+[/?,]/.test(afterColon) && !rest.startsWith('[')) end = afterColon.lastIndexOf('@');
  return end > 0 ? rest.slice(0, delimiterIndex) + afterColon.slice(end) : rest;
}

const nameOf = (pair: string) => /^([^=]*)=/.exec(pair)?.[1] ?? '';

function isSecret(pair: string): boolean {
  const text = pair.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  // A value may itself be a URI with a password, as that of `schema-registry` often is.
  if (/:\/\/[^:/?#]*:[^@]{1,512}@/.test(text)) return true;
  return text.split(/[?#&;]/).some((part) => {
    const name = (/^([^=]*)=./s.exec(part)?.[1] ?? '').toLowerCase().replaceAll(/[^a-z\d]/g, '');
    return SECRET_NAME.test(name) && !HARMLESS_NAME.test(name) && !KEY_FILE.test(part);
  });
}
