/**
 * A reusable byte buffer. V8 counts off-heap buffers against the heap, so a new buffer for each state would trigger a full garbage
 * collection every few dozen states.
 */
export class ScratchBuffer {
  private bytes = new Uint8Array(0);

  /** Returns a view of `head` followed by `length` writable bytes. The previous contents are overwritten; `head` may be a part of them. */
  begin(head: Uint8Array, length: number): Uint8Array {
    const end = head.length + length;
    if (end > this.bytes.length) {
      const grownBuffer = new Uint8Array(Math.max(end, Math.floor(this.bytes.length * 1.25)));
      grownBuffer.set(head);
      this.bytes = grownBuffer;
    } else {
      this.bytes.set(head);
    }
    return this.bytes.subarray(0, end);
  }
}
