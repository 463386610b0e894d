import { ByteWriter } from './bytes.ts';

/** Writes a stream of bits into bytes, least significant bit first. */
export class BitWriter {
  private readonly out = new ByteWriter();
  private bitBuffer = 0;
  private count = 0;

  /** Writes `value` as `count` bits, at most 30. `value` must fit in that many bits. */
  write(value: number, count: number): void {
    if (count > 16) {
      this.write(value & 0xffff, 16);
      this.write(value >>> 16, count - 16);
      return;
    }
    this.bitBuffer |= value << this.count;
    this.count += count;
    while (this.count >= 8) {
      this.out.byte(this.bitBuffer & 0xff);
      this.bitBuffer >>>= 8;
      this.count -= 8;
    }
  }

  /** Returns the bytes written, padded with zeros so that a reader can peek past the last bit. */
  take(): Uint8Array {
    this.write(0, 16);
    this.write(0, 7);
    return this.out.take();
  }
}

/** Reads what a {@link BitWriter} wrote. */
export class BitReader {
  private offset = 0;
  private bitBuffer = 0;
  private count = 0;

  constructor(private readonly bytes: Uint8Array) {}

  /** Returns the next 16 bits without consuming them. */
  peek(): number {
    while (this.count < 16) {
      this.bitBuffer |= (this.bytes[this.offset++] as number) << this.count;
      this.count += 8;
    }
    return this.bitBuffer & 0xffff;
  }

  /** Consumes `count` of the 16 bits that `peek` returned. */
  skip(count: number): void {
    this.bitBuffer >>>= count;
    this.count -= count;
  }

  /** Reads the next `count` bits, at most 30. */
  read(count: number): number {
    if (count > 16) return this.read(16) | (this.read(count - 16) << 16);
    const value = this.peek() & ((1 << count) - 1);
    this.skip(count);
    return value;
  }
}
