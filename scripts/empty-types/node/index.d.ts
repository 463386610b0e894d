// The types of `@exodus/bytes` ask for Node's. The engine and the page get this file instead, so that using Node there stays a type error.
interface Buffer extends Uint8Array {
  readonly isNodeBuffer: true;
}
