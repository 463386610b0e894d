import { assert } from './assert.ts';

/** Scratch space for converting a float to and from its bytes. */
const FLOAT = new Float64Array(1);
const FLOAT_BYTES = new Uint8Array(FLOAT.buffer);

/** Zigzag encoding: maps a signed integer to one ≥ 0, so that small magnitudes stay small. */
function zigzagEncode(value: number): number {
  return value < 0 ? -value * 2 - 1 : value * 2;
}

function zigzagDecode(value: number): number {
  return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
}

/** A byte buffer that grows as it is written to. */
export class ByteWriter {
  private bytes: Uint8Array;
  private count = 0;

  /** `room` is the initial capacity, in bytes. */
  constructor(room = 65_536) {
    this.bytes = new Uint8Array(room);
  }

  get length(): number {
    return this.count;
  }

  clear(): void {
    this.count = 0;
  }

  byte(value: number): void {
    if (this.count === this.bytes.length) this.grow(1);
    this.bytes[this.count++] = value;
  }

  /** Writes an integer ≥ 0 as a varint: seven bits a byte, lowest first. */
  varint(value: number): void {
    let remainingValue = value;
    while (remainingValue >= 0x80) {
      this.byte((remainingValue % 0x80) | 0x80);
      remainingValue = Math.floor(remainingValue / 0x80);
    }
    this.byte(remainingValue);
  }

  /** Writes a signed integer as a zigzag varint, so that small magnitudes are short. */
  signed(value: number): void {
    this.varint(zigzagEncode(value));
  }

  float64(value: number): void {
    FLOAT[0] = value;
    this.append(FLOAT_BYTES, 0, 8);
  }

  append(from: Uint8Array, start: number, end: number): void {
    if (this.count + end - start > this.bytes.length) this.grow(end - start);
    if (end - start < 32) for (let i = start; i < end; i++) this.bytes[this.count++] = from[i] as number;
    else {
      this.bytes.set(from.subarray(start, end), this.count);
      this.count += end - start;
    }
  }

  appendAll(other: ByteWriter): void {
    this.append(other.bytes, 0, other.count);
  }

  /** Returns a copy of the bytes written so far. */
  take(): Uint8Array {
    return this.bytes.slice(0, this.count);
  }

  private grow(room: number): void {
    const grownBuffer = new Uint8Array(Math.max(this.bytes.length * 2, this.count + room));
    grownBuffer.set(this.bytes);
    this.bytes = grownBuffer;
  }
}

/** Reads what a {@link ByteWriter} wrote. */
export class ByteReader {
  offset: number;
  private bytes: Uint8Array;

  constructor(bytes: Uint8Array, offset = 0) {
    this.bytes = bytes;
    this.offset = offset;
  }

  /** Switches the reader to `bytes`, at `offset`. */
  begin(bytes: Uint8Array, offset: number): void {
    this.bytes = bytes;
    this.offset = offset;
  }

  get done(): boolean {
    return this.offset >= this.bytes.length;
  }

  byte(): number {
    assert(this.offset < this.bytes.length, 'the bytes end too early');
    return this.bytes[this.offset++] as number;
  }

  varint(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  signed(): number {
    return zigzagDecode(this.varint());
  }

  float64(): number {
    for (let i = 0; i < 8; i++) FLOAT_BYTES[i] = this.byte();
    return FLOAT[0] as number;
  }
}
