/**
 * Base class for objects that all copies of a state share permanently. Such an object is referenced and never copied, and what one copy
 * adds to it must not be visible to the others.
 */
export abstract class SharedAcrossCopies {}
