/**
 * Growing arrays in chunks that clones share until one of them writes: a clone copies a list of pointers, and
 * afterwards only the chunks that are written again. A chunk belongs to the array whose token it carries.
 *
 *   original  [ a ][ b ][ c ]          clone() gives both a new token: nobody owns a, b or c
 *   copy      [ a ][ b ][ c' ]         the first write into c makes c', owned by its writer
 */

interface Chunk<Data> {
  readonly owner: object;
  readonly data: Data;
}

/** A copy-on-write array of numbers. An index that was never set reads as 0. */
export class CopyOnWriteNumbers {
  private static readonly SIZE = 512;
  private chunks: (Chunk<Float64Array> | undefined)[] = [];
  private token: object = {};

  get(index: number): number {
    const chunk = this.chunks[Math.floor(index / CopyOnWriteNumbers.SIZE)];
    return chunk === undefined ? 0 : (chunk.data[index % CopyOnWriteNumbers.SIZE] as number);
  }

  set(index: number, value: number): void {
    const page = Math.floor(index / CopyOnWriteNumbers.SIZE);
    let chunk = this.chunks[page];
    if (chunk === undefined || chunk.owner !== this.token) {
      const data = chunk === undefined ? new Float64Array(CopyOnWriteNumbers.SIZE) : chunk.data.slice();
      while (this.chunks.length < page) this.chunks.push(undefined);
      chunk = { owner: this.token, data };
      this.chunks[page] = chunk;
    }
    chunk.data[index % CopyOnWriteNumbers.SIZE] = value;
  }

  clone(): CopyOnWriteNumbers {
    const copy = new CopyOnWriteNumbers();
    copy.chunks = this.chunks.slice();
    this.token = {};
    return copy;
  }
}

/** A copy-on-write array of references. An index that was never set reads as undefined. Stored values must be immutable. */
export class CopyOnWriteList<T> {
  private static readonly SIZE = 512;
  private chunks: (Chunk<(T | undefined)[]> | undefined)[] = [];
  private token: object = {};

  get(index: number): T | undefined {
    return this.chunks[Math.floor(index / CopyOnWriteList.SIZE)]?.data[index % CopyOnWriteList.SIZE];
  }

  set(index: number, value: T): void {
    const page = Math.floor(index / CopyOnWriteList.SIZE);
    let chunk = this.chunks[page];
    if (chunk === undefined || chunk.owner !== this.token) {
      const data = chunk === undefined ? new Array<T | undefined>(CopyOnWriteList.SIZE) : chunk.data.slice();
      while (this.chunks.length < page) this.chunks.push(undefined);
      chunk = { owner: this.token, data };
      this.chunks[page] = chunk;
    }
    chunk.data[index % CopyOnWriteList.SIZE] = value;
  }

  clone(): CopyOnWriteList<T> {
    const copy = new CopyOnWriteList<T>();
    copy.chunks = this.chunks.slice();
    this.token = {};
    return copy;
  }
}

const INT32_MAX = 0x7fff_ffff;

/**
 * Three integers for each index of a raft log; all 0 where nothing was set. Chunks are small because the newest chunk of every log is
 * copied at every keyframe. A chunk has 32-bit words until an id of an imported cluster needs more.
 */
export class CopyOnWriteTriples {
  private static readonly SIZE = 128;
  /** The position of the chunk written last, cached while this array owns that chunk: nearly every access is to the end of a log. */
  private openAt = -1;
  private open: Int32Array | Float64Array | null = null;
  private chunks: (Chunk<Int32Array | Float64Array> | undefined)[] = [];
  private token: object = {};

  /** Word `field` (0, 1 or 2) of the entry at `index`. */
  get(index: number, field: 0 | 1 | 2): number {
    const page = Math.floor(index / CopyOnWriteTriples.SIZE);
    const data = page === this.openAt ? this.open : this.chunks[page]?.data;
    return data?.[(index % CopyOnWriteTriples.SIZE) * 3 + field] ?? 0;
  }

  set(index: number, first: number, second: number, third: number): void {
    const page = Math.floor(index / CopyOnWriteTriples.SIZE);
    let data = this.own(page);
    if (Math.max(second, third) > INT32_MAX && data instanceof Int32Array) {
      data = Float64Array.from(data);
      this.chunks[page] = { owner: this.token, data };
      this.open = data;
    }
    const offset = (index % CopyOnWriteTriples.SIZE) * 3;
    data[offset] = first;
    data[offset + 1] = second;
    data[offset + 2] = third;
  }

  clone(): CopyOnWriteTriples {
    const copy = new CopyOnWriteTriples();
    copy.chunks = this.chunks.slice();
    this.token = {};
    this.openAt = -1;
    return copy;
  }

  private own(page: number): Int32Array | Float64Array {
    if (page === this.openAt && this.open !== null) return this.open;
    let chunk = this.chunks[page];
    if (chunk === undefined || chunk.owner !== this.token) {
      const data = chunk === undefined ? new Int32Array(CopyOnWriteTriples.SIZE * 3) : chunk.data.slice();
      while (this.chunks.length < page) this.chunks.push(undefined);
      chunk = { owner: this.token, data };
      this.chunks[page] = chunk;
    }
    this.openAt = page;
    this.open = chunk.data;
    return chunk.data;
  }
}
