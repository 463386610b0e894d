export { READ_HANDLERS } from './actions.ts';
export { readerFacts, safeTsFacts } from './facts.ts';
export { ReadHistory } from './history.ts';
export { readClientsStateOf } from './rows.ts';
export { sampleReadLatencies, type ReaderTotals } from './curves.ts';
export { ReadsMeter } from './meter.ts';
export { readClientMetrics } from './metrics.ts';
export { addReadClients } from './readers.ts';
export {
  readerReports,
  readClientWaitCauses,
  readerWarnings,
  readsOutcome,
  withReadClientLatencies,
} from './report.ts';
