/* Type tags: the first byte of each value in a serialised state. */

export const NULL = 0;
export const UNDEFINED = 1;
export const TRUE = 2;
export const FALSE = 3;
export const NON_NEGATIVE_INTEGER = 4;
export const NEGATIVE = 5;
export const FLOAT = 6;
export const INTERNED_STRING = 7;
export const LATIN1_STRING = 8;
export const WIDE_STRING = 9;
export const BACK_REFERENCE = 10;
export const COMMON_OBJECT = 11;
export const OBJECT = 12;
export const ARRAY = 13;
export const MAP = 14;
export const SET = 15;
export const TYPED_INTEGER_ARRAY = 16;
export const INFINITE = 17;
/** Tag of a listener function, which belongs to one copy of the state and is not serialised. */
export const FUNCTION = 18;
export const RECORD_LIST = 19;
/** Tag of an empty array. It has its own tag because a state has thousands. */
export const EMPTY_ARRAY = 20;
/**
 * The serialisation tag of a random number stream, which is stored as its index in the `RngStreamTable` and the number of draws since it
 * was saved there.
 */
export const RNG_STREAM = 21;
/** Tag of a string that is padded with dots, stored as the text before the dots, their count, and the text after them. */
export const PADDED_STRING = 22;
/** Tag of the first kind of record. The tags of the other kinds follow it. */
export const RECORD = 0x20;
/** First tag for a number that is close to a recent one. The tag minus `NEAR_RECENT_NUMBER` is its code in `RecentNumbers`. */
export const NEAR_RECENT_NUMBER = 0x40;
/** Tags from this one up encode a small integer directly, as the tag minus `SMALL_INTEGER`. */
export const SMALL_INTEGER = 0x80;

export type Fields = Record<string, unknown>;
export const NO_FIELDS: Readonly<Fields> = {};
export type IntegerArray = Float64Array | Int32Array | Uint32Array | Uint8Array;
export const INTEGER_ARRAYS = [Float64Array, Int32Array, Uint32Array, Uint8Array] as const;
