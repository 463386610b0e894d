/** A browser test with this tag belongs to `npm test`. */
export const QUICK = '@quick';

/** A test or suite with this in its name runs only with `TEST_ALL=1`, or when its file is named. */
export const FULL = '@full';

/** Vitest's pattern for the tests that are not marked `@full`. */
export const NOT_FULL = `^(?![^]*${FULL})`;
