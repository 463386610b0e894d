/** Reads keys as PD prints them. Keys are kept as lower-case hexadecimal text, which sorts as the bytes do. */

const GROUP_HEX_DIGITS = 16;
const ESCAPES: Readonly<Record<string, number>> = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13 };

/** Parses a key in hexadecimal, or in Go's escapes as printed up to v2.1. Null if the text is neither. */
export function readKey(text: string): string | null {
  if (text.length % 2 === 0 && /^[\da-f]*$/i.test(text)) return text.toLowerCase();
  if (!text.includes('\\')) return null;
  return text.replaceAll(/\\x[\da-f]{2}|\\[0-3][0-7]{2}|\\?./gis, (piece) => {
    const last = piece.charCodeAt(piece.length - 1);
    const numericEscape =
      piece[1] === 'x' ? Number.parseInt(piece.slice(2), 16) : Number.parseInt(piece.slice(1), 8);
    const byte = piece.length === 4 ? numericEscape : (ESCAPES[piece.slice(1)] ?? last);
    return (byte & 0xff).toString(16).padStart(2, '0');
  });
}

/** Decodes a memcomparable key and drops any timestamp after it. Returns the key unchanged if it is not memcomparable. */
export function decodeHexKey(key: string): string {
  let out = '';
  for (let i = 0; i + GROUP_HEX_DIGITS < key.length; i += GROUP_HEX_DIGITS + 2) {
    const paddingDigits =
      2 * (0xff - Number.parseInt(key.slice(i + GROUP_HEX_DIGITS, i + GROUP_HEX_DIGITS + 2), 16));
    if (paddingDigits > GROUP_HEX_DIGITS) return key;
    out += key.slice(i, i + GROUP_HEX_DIGITS - paddingDigits);
    if (paddingDigits > 0) return out;
  }
  return key;
}

/** Converts hexadecimal bytes to ASCII text; null if any byte is not a visible character. */
export function printableText(hex: string): string | null {
  const text = hex.replaceAll(/../g, (byte) => String.fromCharCode(Number.parseInt(byte, 16)));
  return /^[!-~]+$/.test(text) ? text : null;
}

export interface TableKey {
  /** The API V2 keyspace, in hexadecimal; '' if the key has none. */
  readonly keyspace: string;
  readonly table: number;
  /** The part of a TiDB key after the table id, in hexadecimal: `_r` and a row, or `_i` and an index. */
  readonly rest: string;
  /** The row id; null unless the key has an integer row id from 0 to below 2^52. */
  readonly row: number | null;
}

/** Reads a decoded key of TiDB: `t`, and the table's id with its sign bit flipped. */
export function parseTableKey(userKey: string): TableKey | null {
  const keyMatch = /^(?:78(.{6}))?74800(.{13})(.*)$/.exec(userKey);
  if (keyMatch === null) return null;
  const [, keyspace = '', table = '', rest = ''] = keyMatch;
  const row = /^5f72800(.{13})$/.exec(rest)?.[1];
  return {
    keyspace,
    table: Number.parseInt(table, 16),
    rest,
    row: row === undefined ? null : Number.parseInt(row, 16),
  };
}

/** Returns an id of the key's table, equal for all keys of one table; '' for a key outside of tables. */
export function tableOfEncodedKey(key: string): string {
  const tableKey = parseTableKey(decodeHexKey(key));
  return tableKey === null ? '' : `${tableKey.keyspace}/${tableKey.table}`;
}

/** Formats a key for display as TiDB does, such as `t60_r120000`. */
export function describeKey(key: string): string {
  const userKey = decodeHexKey(key);
  const tableKey = parseTableKey(userKey);
  if (tableKey === null) return printableText(userKey) ?? userKey;
  const rest = tableKey.rest.replace(/^5f72/, '_r').replace(/^5f69/, '_i');
  return `t${tableKey.table}${tableKey.row === null ? rest : `_r${tableKey.row}`}`;
}
