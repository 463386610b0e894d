import type { DdlJob } from '../../model/catalogue.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isRecordKey, recordKey } from '../../model/record-key.ts';
import { DEFAULT_SINK, parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import type { Table } from '../../model/table-row.ts';
import type { ChangefeedSpec, Span } from './msg.ts';

/**
 * Divides a changefeed's range (user keys, '' for no bound) into `count` spans, cutting at the letters a … z. It returns fewer if the range
 * has too few letters. The spans cover the range without gaps or overlaps.
 */
export function divideRange(startKey: string, endKey: string, count: number): readonly Span[] {
  const letters: string[] = [];
  for (let code = 97; code <= 122; code++) {
    const letter = String.fromCharCode(code);
    // An unbounded start is treated as 'a', so the first possible cut is at 'b'.
    if (isInside(letter, startKey === '' ? 'a' : startKey, endKey)) letters.push(letter);
  }
  const pieceCount = Math.max(1, Math.min(count, letters.length + 1));
  const bounds = [startKey];
  for (let i = 1; i < pieceCount; i++) {
    const letter = letters[Math.floor(((letters.length + 1) * i) / pieceCount) - 1];
    if (letter !== undefined) bounds.push(letter);
  }
  return bounds.map((start, i) => makeSpan(start, bounds[i + 1] ?? endKey));
}

/** Returns the spans, further divided at these user keys. */
export function divideAt(spans: readonly Span[], keys: readonly string[]): readonly Span[] {
  let dividedSpans = spans;
  for (const key of keys)
    dividedSpans = dividedSpans.flatMap((span) => {
      const { startKey, endKey } = span;
      return isInside(key, startKey, endKey) ? [makeSpan(startKey, key), makeSpan(key, endKey)] : [span];
    });
  return dividedSpans;
}

/** True if `key` is strictly inside the range. Keys are compared in the store's order, where table records follow all raw keys. */
function isInside(key: string, startKey: string, endKey: string): boolean {
  const encodedKey = encodeRawKey(key);
  return (
    (startKey === '' || encodedKey > encodeRawKey(startKey)) &&
    (endKey === '' || encodedKey < encodeRawKey(endKey))
  );
}

export function spanOfTable(table: number): Span {
  return makeSpan(recordKey(table, 0), recordKey(table + 1, 0));
}

/** Returns a table's spans within a changefeed's range: none, one, or several if split keys divide the table. */
export function spansOfTable(
  table: number,
  { startKey, endKey, splitKeys = [] }: Pick<ChangefeedSpec, 'startKey' | 'endKey' | 'splitKeys'>,
): readonly Span[] {
  const bounds = [startKey, endKey].filter((key) => key !== '');
  return divideAt([spanOfTable(table)], [...bounds, ...splitKeys])
    .filter((span) => {
      const encodedKey = encodeRawKey(span.startKey);
      return (
        (startKey === '' || encodedKey >= encodeRawKey(startKey)) &&
        (endKey === '' || encodedKey < encodeRawKey(endKey))
      );
    })
    .map((span) => ({ ...span, table }));
}

/** True if the range contains part of the job's table, before or after the schema change. */
export function carriesJob(range: Pick<Span, 'startKey' | 'endKey'>, { before, after }: DdlJob): boolean {
  return [before, after].some((table) => table !== null && spansOfTable(table.id, range).length > 0);
}

/** Returns a changefeed's spans. With `tables`, each table has its own spans, and raw keys are included only if the sink accepts them. */
export function spansOf(spec: ChangefeedSpec, tables?: readonly Table[]): readonly Span[] {
  const allSpans = divideAt(divideRange(spec.startKey, spec.endKey, spec.spans), spec.splitKeys ?? []);
  if (tables === undefined) return allSpans;
  const sink = parseSinkUri(spec.sink ?? DEFAULT_SINK);
  const rawKeySpans = sink.ok && takesRawKeys(sink.value) ? divideAt(allSpans, [recordKey(0, 0)]) : [];
  return [
    ...rawKeySpans.filter(({ startKey }) => !isRecordKey(startKey)),
    ...tables.flatMap(({ id }) => spansOfTable(id, spec)),
  ];
}

export function makeSpan(startKey: string, endKey: string): Span {
  return { id: spanWords(startKey, endKey), startKey, endKey };
}

function spanWords(startKey: string, endKey: string): string {
  return `[${startKey === '' ? '−∞' : startKey}, ${endKey === '' ? '+∞' : endKey})`;
}
