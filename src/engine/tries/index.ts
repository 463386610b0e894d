export { Comparison } from './comparison.ts';
export { Fork } from './fork.ts';
