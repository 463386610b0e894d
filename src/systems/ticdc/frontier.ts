import { must } from '../../base/assert.ts';
import type { KeyRange } from '../../model/region.ts';
import { TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';

/** A piece of the key range, from `start` to the next node's start. `heapIndex` is its index in the heap. */
interface Node {
  readonly start: string;
  ts: Ts;
  heapIndex: number;
}

/**
 * The span frontier: a timestamp for every key of a range, kept as sorted pieces, with fast access to the minimum. `forward` may lower a
 * piece: a Region's resolved ts may fall back when its range is subscribed again (docs/protocols/change-data-capture.md#repeated-changes).
 *
 *   nodes  │a: 5│d: 9        │m: 7   │     sorted by start; each reaches to the next
 *   heap    a:5 → m:7, d:9                min-heap by (ts, start)
 *
 * A forward of a whole piece costs O(log n); one that cuts pieces moves an array of node references.
 */
export class SpanFrontier {
  private nodes: Node[] = [];
  private heap: Node[] = [];
  /** The number of pieces that have no timestamp yet. The frontier is valid only when it is 0 (R-FRONTIER-INIT). */
  private uninitializedPieces: number;

  constructor(
    private readonly range: KeyRange,
    initial: Ts,
  ) {
    const node: Node = { start: range.startKey, ts: initial, heapIndex: 0 };
    this.nodes.push(node);
    this.heap.push(node);
    this.uninitializedPieces = initial === TS_ZERO ? 1 : 0;
  }

  /** True if no piece is still at {@link TS_ZERO}. */
  get initialized(): boolean {
    return this.uninitializedPieces === 0;
  }

  /** The smallest timestamp of any key. */
  get min(): Ts {
    return must(this.heap[0], 'frontier piece').ts;
  }

  /** The piece with the smallest timestamp; the first in key order among equals. */
  get slowest(): KeyRange {
    const node = must(this.heap[0], 'frontier piece');
    return { startKey: node.start, endKey: this.endOf(this.indexAtOrBefore(node.start)) };
  }

  get pieces(): number {
    return this.nodes.length;
  }

  /** Sets the timestamp of `range`, clipped to the frontier's range, to `ts`. */
  forward(range: KeyRange, ts: Ts): void {
    const startKey = range.startKey > this.range.startKey ? range.startKey : this.range.startKey;
    const endKey = smallerEnd(range.endKey, this.range.endKey);
    if (endKey !== '' && startKey >= endKey) return;
    let first = this.indexAtOrBefore(startKey);
    const node = must(this.nodes[first], 'frontier piece');
    if (node.start === startKey && this.endOf(first) === endKey) {
      this.setTs(node, ts);
      return;
    }
    if (node.start < startKey) first = this.cut(first, startKey);
    let last = this.lastBefore(endKey, first);
    if (this.endOf(last) !== endKey) this.cut(last, endKey);
    const head = must(this.nodes[first], 'frontier piece');
    for (; last > first; last--) this.remove(last);
    this.setTs(head, ts);
  }

  /** Returns the lowest timestamp in `range`, or {@link TS_MAX} if it does not overlap the frontier's range. */
  minIn(range: KeyRange): Ts {
    const startKey = range.startKey > this.range.startKey ? range.startKey : this.range.startKey;
    const endKey = smallerEnd(range.endKey, this.range.endKey);
    let min = TS_MAX;
    if (endKey !== '' && startKey >= endKey) return min;
    for (let i = this.indexAtOrBefore(startKey); i < this.nodes.length; i++) {
      const node = must(this.nodes[i], 'frontier piece');
      if (endKey !== '' && node.start >= endKey) break;
      if (node.ts < min) min = node.ts;
    }
    return min;
  }

  clone(): SpanFrontier {
    const copy = new SpanFrontier(this.range, TS_ZERO);
    copy.uninitializedPieces = this.uninitializedPieces;
    copy.nodes = this.nodes.map((node) => ({ ...node }));
    copy.heap = new Array<Node>(copy.nodes.length);
    for (const node of copy.nodes) copy.heap[node.heapIndex] = node;
    return copy;
  }

  private endOf(index: number): string {
    return this.nodes[index + 1]?.start ?? this.range.endKey;
  }

  /** Returns the index of the piece that contains `key`. */
  private indexAtOrBefore(key: string): number {
    let low = 0;
    let high = this.nodes.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (must(this.nodes[middle], 'frontier piece').start <= key) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Returns the index of the last piece that starts before `endKey`, but at least `first`. */
  private lastBefore(endKey: string, first: number): number {
    if (endKey === '') return this.nodes.length - 1;
    const index = this.indexAtOrBefore(endKey);
    return index > first && must(this.nodes[index], 'frontier piece').start === endKey ? index - 1 : index;
  }

  /** Cuts piece `index` at `key`; the right part keeps its timestamp. Returns the right part's index. */
  private cut(index: number, key: string): number {
    const { ts } = must(this.nodes[index], 'frontier piece');
    const right: Node = { start: key, ts, heapIndex: this.heap.length };
    this.nodes.splice(index + 1, 0, right);
    this.heap.push(right);
    if (ts === TS_ZERO) this.uninitializedPieces++;
    this.siftUp(right);
    return index + 1;
  }

  private remove(index: number): void {
    const node = must(this.nodes[index], 'frontier piece');
    this.nodes.splice(index, 1);
    if (node.ts === TS_ZERO) this.uninitializedPieces--;
    const last = must(this.heap.pop(), 'heap piece');
    if (last === node) return;
    this.heap[node.heapIndex] = last;
    last.heapIndex = node.heapIndex;
    this.siftUp(last);
    this.siftDown(last);
  }

  private setTs(node: Node, ts: Ts): void {
    if (node.ts === ts) return;
    if (node.ts === TS_ZERO) this.uninitializedPieces--;
    if (ts === TS_ZERO) this.uninitializedPieces++;
    const isRising = ts > node.ts;
    node.ts = ts;
    if (isRising) this.siftDown(node);
    else this.siftUp(node);
  }

  private siftUp(node: Node): void {
    while (node.heapIndex > 0) {
      const parent = must(this.heap[(node.heapIndex - 1) >> 1], 'heap piece');
      if (!before(node, parent)) return;
      this.swap(node, parent);
    }
  }

  private siftDown(node: Node): void {
    for (;;) {
      const left = this.heap[2 * node.heapIndex + 1];
      const right = this.heap[2 * node.heapIndex + 2];
      if (left === undefined) return;
      const child = right !== undefined && before(right, left) ? right : left;
      if (!before(child, node)) return;
      this.swap(node, child);
    }
  }

  private swap(a: Node, b: Node): void {
    const oldIndex = a.heapIndex;
    a.heapIndex = b.heapIndex;
    b.heapIndex = oldIndex;
    this.heap[a.heapIndex] = a;
    this.heap[b.heapIndex] = b;
  }
}

function before(a: Node, b: Node): boolean {
  return a.ts < b.ts || (a.ts === b.ts && a.start < b.start);
}

/** Returns the smaller of two exclusive end keys, where '' is +infinity. */
export function smallerEnd(a: string, b: string): string {
  if (a === '') return b;
  return b === '' || a < b ? a : b;
}
