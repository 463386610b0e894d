/** Runs scripts in the data-driven test language of etcd-io/raft against this core. */
export type { Difference, ScriptReport } from './run.ts';
export { formatDifference, runScriptText } from './run.ts';
