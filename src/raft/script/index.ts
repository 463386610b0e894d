/** Runs scripts in the data-driven test language of etcd-io/raft against this core. */
export { formatDifference, runScriptText } from './run.ts';
