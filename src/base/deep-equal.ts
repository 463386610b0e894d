/** Structural equality of plain data. The order of fields does not matter, and −0 equals 0. */
export { dequal as isDeepEqual } from 'dequal';
