import type { QueueTarget } from '../model/sink-uri.ts';
import { formatRealTso } from '../model/wire-time.ts';
import { apiV2Key } from './open-protocol.ts';
import type { RowChange } from './row-change.ts';

/** How a changefeed spreads its changes over the partitions of a topic. */
type Dispatcher = QueueTarget['dispatcher'];

const CRC32_POLYNOMIAL = 0xedb88320;

/** Returns the partition to which a dispatcher sends a row change (tiflow: cdc/sink/dmlsink/mq/dispatcher/partition/). */
export function partitionOf(change: RowChange, dispatcher: Dispatcher, partitions: number): number {
  // In TiKV's format the timestamp is beyond JavaScript's safe integers, so it is divided digit by digit.
  if (dispatcher === 'ts')
    return formatRealTso(change.commitTs)
      .split('')
      .reduce((rest, digit) => (rest * 10 + Number(digit)) % partitions, 0);
  const { schema, table, columns, data } = change;
  let hash = crc32(schema + table);
  if (dispatcher === 'index-value')
    columns.forEach(({ name, key }, i) => {
      if (key) hash = (hash ^ crc32(name + (data[i] ?? ''))) >>> 0;
    });
  return hash % partitions;
}

/** Returns the partition to which TiKV-CDC sends a raw key (migration: cdc/cdc/sink/mq.go, dispatch). */
export function rawPartitionOf(key: string, partitions: number): number {
  return murmur3(apiV2Key(key)) % partitions;
}

/** MurmurHash3, 32 bits (public domain, A. Appleby), of a text whose characters are bytes. */
export function murmur3(bytes: string): number {
  const mixWord = (word: number): number => {
    const k = Math.imul(word, 0xcc9e2d51);
    return Math.imul((k << 15) | (k >>> 17), 0x1b873593);
  };
  let hash = 0;
  let word = 0;
  for (let i = 0; i < bytes.length; i++) {
    word |= (bytes.charCodeAt(i) & 0xff) << (8 * (i % 4));
    if (i % 4 < 3) continue;
    hash ^= mixWord(word);
    hash = (Math.imul((hash << 13) | (hash >>> 19), 5) + 0xe6546b64) | 0;
    word = 0;
  }
  hash ^= mixWord(word) ^ bytes.length;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** CRC-32 (IEEE) of a text whose characters are bytes. */
export function crc32(bytes: string): number {
  let crc = 0xffffffff;
  for (let i = 0; i < bytes.length; i++) {
    crc ^= bytes.charCodeAt(i);
    for (let bit = 0; bit < 8; bit++) crc = (crc & 1) === 1 ? (crc >>> 1) ^ CRC32_POLYNOMIAL : crc >>> 1;
  }
  return (crc ^ 0xffffffff) >>> 0;
}
