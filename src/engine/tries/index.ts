export { TriesAssistant } from './assistant.ts';
export { Comparison } from './comparison.ts';
export { BranchPoint } from './branch-point.ts';
