import { isRecordKey } from '../../model/record-key.ts';
import { decodeHexKey, printableText, parseTableKey, tableOfEncodedKey } from '../keys.ts';

/**
 * Converts Region boundaries to the keys of a scenario: printable, short, in the same order, and in the same tables (`tableOfBoundary`).
 * After each boundary there is room for the workload's keys, which append `!` and a number.
 */

const CHARS_MAX = 100;
/** Table ids from here on are system tables, which TiDB numbers down from 2^48. Their ids must not widen the padding of all other ids. */
const SYSTEM_TABLES = 100_000_000_000_000;

const zeroPad = (value: number, most: number): string => String(value).padStart(String(most).length, '0');

/** Returns anonymous keys that keep only the rank of each key and of its table. */
export function anonymizedKeys(keys: readonly string[]): string[] {
  let tables = 0;
  return keys.map((key, i) => {
    const table = tableOfEncodedKey(key);
    const rank = zeroPad(i + 1, keys.length);
    if (table !== '' && table !== tableOfEncodedKey(keys[i - 1] ?? ''))
      return `t${zeroPad(++tables, keys.length)}`;
    return tables === 0 ? `k${rank}` : `t${zeroPad(tables, keys.length)}${table === '' ? '~' : ':'}${rank}`;
  });
}

/** Returns the keys in the most readable spelling that keeps their order; null if no spelling does. */
export function readableKeys(keys: readonly string[]): string[] | null {
  const userKeys = withoutCommonKeyspace(keys.map(decodeHexKey));
  const hasTables = keys.some((key) => tableOfEncodedKey(key) !== '');
  const spellings = [
    spelled(userKeys, true),
    spelled(userKeys, false),
    ...(hasTables ? [] : [userKeys, keys]),
  ];
  return (
    spellings
      .map((names) =>
        names.map((name, i) =>
          name.length > CHARS_MAX ? `${name.slice(0, CHARS_MAX)}~${zeroPad(i, keys.length)}` : name,
        ),
      )
      .find((names) => names.every((name, i) => !isRecordKey(name) && name >= `${names[i - 1] ?? ''}"`)) ??
    null
  );
}

/**
 * Returns a key's API V2 prefix (`r` or `x` and three bytes), or ''. If the three bytes are printable, they are taken as part of a word,
 * such as `report`.
 */
function keyspaceOf(userKey: string): string {
  return /^7[28].{6}/.test(userKey) && printableText(userKey.slice(2, 8)) === null ? userKey.slice(0, 8) : '';
}

function withoutCommonKeyspace(userKeys: string[]): string[] {
  const prefix = keyspaceOf(userKeys[0] ?? '');
  return userKeys.every((key) => key.startsWith(prefix) && key !== prefix)
    ? userKeys.map((key) => key.slice(prefix.length))
    : userKeys;
}

function spelled(userKeys: readonly string[], decimalRows: boolean): string[] {
  const inTables = userKeys.flatMap((key) => parseTableKey(key) ?? []);
  const lastTable = Math.max(0, ...inTables.map(({ table }) => (table < SYSTEM_TABLES ? table : 0)));
  const lastRow = Math.max(0, ...inTables.map(({ row }) => row ?? 0));
  const hexToLetters = (hex: string): string =>
    printableText(hex) ?? [printableText(hex.slice(0, 2)) ?? '', hex].filter(Boolean).join(':');
  return userKeys.map((key) => {
    const prefix = keyspaceOf(key);
    const parts = [printableText(prefix.slice(0, 2)), prefix.slice(2)];
    const tableKey = parseTableKey(key);
    if (tableKey === null) parts.push(hexToLetters(key.slice(prefix.length)));
    else {
      const { table, row, rest } = tableKey;
      parts.push(table < SYSTEM_TABLES ? `t${zeroPad(table, lastTable)}` : `t~${table}`);
      if (!decimalRows) parts.push(rest);
      else
        parts.push(
          row === null ? rest.replace(/^5f72/, 'r').replace(/^5f69/, 'i') : `r${zeroPad(row, lastRow)}`,
        );
    }
    return parts.filter(Boolean).join(':');
  });
}
