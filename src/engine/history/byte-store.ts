import { deflateSync, inflateSync } from 'fflate';

/** The bytes that a {@link ByteStore} holds for its caller. */
export interface StoredBytes {
  /** The uncompressed length. */
  readonly length: number;
  /** The bytes as they were added, or deflated if the store no longer lists them as uncompressed. */
  bytes: Uint8Array;
}

/**
 * Holds the bytes of a run's history, and compresses the oldest once the uncompressed ones exceed a limit. Most runs never reach that limit,
 * and so spend no time on compression.
 */
export class ByteStore {
  /** The uncompressed entries, oldest first. */
  private readonly uncompressed = new Set<StoredBytes>();
  private uncompressedBytes = 0;
  private compressedBytes = 0;

  constructor(private readonly uncompressedBytesMax: number) {}

  get bytes(): number {
    return this.uncompressedBytes + this.compressedBytes;
  }

  add(bytes: Uint8Array): StoredBytes {
    const stored = { length: bytes.length, bytes };
    this.uncompressed.add(stored);
    this.uncompressedBytes += bytes.length;
    for (const oldest of this.uncompressed) {
      if (this.uncompressedBytes <= this.uncompressedBytesMax) break;
      this.remove(oldest);
      oldest.bytes = deflateSync(oldest.bytes, { level: 1 });
      this.compressedBytes += oldest.bytes.length;
    }
    return stored;
  }

  read(stored: StoredBytes): Uint8Array {
    if (this.uncompressed.has(stored)) return stored.bytes;
    return inflateSync(stored.bytes, { out: new Uint8Array(stored.length) });
  }

  remove(stored: StoredBytes): void {
    if (this.uncompressed.delete(stored)) this.uncompressedBytes -= stored.length;
    else this.compressedBytes -= stored.bytes.length;
  }
}
