/** Finds and removes credentials in URIs. A link carries the whole document, so it would hand them to everybody who opens it. */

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
/** A URI within other text ends at a blank or a double quote. A single quote ends it only at the end of a word. */
const URI_IN_TEXT = /:\/\/[^\s"]*[^\s"']/g;

/** The URI without its password and its secret parameters. An empty value is no secret. The scheme may be missing. */
export function withoutSecrets(uri: string): string {
  const scheme = SCHEME_PATTERN.exec(uri)?.[0] ?? '';
  const rest = withoutPassword(uri.slice(scheme.length));
  const queryStart = rest.search(/[?#&;]/);
  if (queryStart < 0) return scheme + rest;
  const keptParameters = rest
    .slice(queryStart + 1)
    .split('&')
    .filter((pair) => !isSecret(pair));
  return (
    scheme +
    (keptParameters.length === 0
      ? rest.slice(0, queryStart)
      : rest.slice(0, queryStart + 1) + keptParameters.join('&'))
  );
}

/** {@link withoutSecrets} for every URI in a text, such as a caption or a command line. */
export function withoutSecretsInText(text: string): string {
  return text.replaceAll(URI_IN_TEXT, (found) => `://${withoutSecrets(found.slice('://'.length))}`);
}

/** The error for a URI with a secret. It says what to do, and never repeats the secret. */
export const SECRET_IN_URI_ERROR =
  'a URI with a secret is refused, since links are shared; leave out the password, key or token';

/** Removes the password from a URI without its scheme. People paste passwords unescaped, so one may contain `/`, `?`, `#` and `@`. */
function withoutPassword(rest: string): string {
  const delimiterIndex = rest.search(/[:/?#]/);
  if (rest[delimiterIndex] !== ':') return rest;
  const afterColon = rest.slice(delimiterIndex + 1);
  const query = afterColon.search(/\?[\w%.-]+=/);
  let end = afterColon.lastIndexOf('@', query < 0 ? Infinity : query);
  // Behind `host:port`, an `@` in the query belongs to a parameter.
  if (end < 0 && !/^\d+[/?,]/.test(afterColon) && !rest.startsWith('[')) end = afterColon.lastIndexOf('@');
  return end > 0 ? rest.slice(0, delimiterIndex) + afterColon.slice(end) : rest;
}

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
