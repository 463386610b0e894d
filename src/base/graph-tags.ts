/* Type tags: the first byte of each value in a serialised state. */

export const NULL_TAG = 0;
export const UNDEFINED_TAG = 1;
export const TRUE_TAG = 2;
export const FALSE_TAG = 3;
export const NON_NEGATIVE_INTEGER_TAG = 4;
export const NEGATIVE_INTEGER_TAG = 5;
export const FLOAT_TAG = 6;
export const INTERNED_STRING_TAG = 7;
export const LATIN1_STRING_TAG = 8;
export const WIDE_STRING_TAG = 9;
export const BACK_REFERENCE_TAG = 10;
export const SHARED_OBJECT_TAG = 11;
export const OBJECT_TAG = 12;
export const ARRAY_TAG = 13;
export const MAP_TAG = 14;
export const SET_TAG = 15;
export const TYPED_INTEGER_ARRAY_TAG = 16;
export const INFINITY_TAG = 17;
/** Tag of a listener function, which belongs to one copy of the state and is not serialised. */
export const FUNCTION_TAG = 18;
export const RECORD_LIST_TAG = 19;
/** Tag of an empty array. It has its own tag because a state has thousands. */
export const EMPTY_ARRAY_TAG = 20;
/**
 * The serialisation tag of a random number stream, which is stored as its index in the `RngStreamTable` and the number of draws since it
 * was saved there.
 */
export const RNG_STREAM_TAG = 21;
/** Tag of a string that is padded with dots, stored as the text before the dots, their count, and the text after them. */
export const PADDED_STRING_TAG = 22;
/** Tag of the first kind of record. The tags of the other kinds follow it. */
export const FIRST_RECORD_TAG = 0x20;
/** Tags from this one up encode a small integer directly, as the tag minus `FIRST_SMALL_INTEGER_TAG`. */
export const FIRST_SMALL_INTEGER_TAG = 0x80;

export type ObjectFields = Record<string, unknown>;
export const EMPTY_OBJECT_FIELDS: Readonly<ObjectFields> = {};
export type IntegerArray = Float64Array | Int32Array | Uint32Array | Uint8Array;
export const INTEGER_ARRAY_CLASSES = [Float64Array, Int32Array, Uint32Array, Uint8Array] as const;
