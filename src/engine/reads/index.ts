export { READ_HANDLERS } from './actions.ts';
export { readerFacts, safeTsFacts } from './facts.ts';
export { ReadHistory } from './history.ts';
export { readsRow } from './rows.ts';
export { sampleReaders, type ReaderTotals } from './curves.ts';
export { ReadsMeter } from './meter.ts';
export { readerSamples } from './metrics.ts';
export { addReaders } from './readers.ts';
export { readerReports, readerWaits, readerWarnings, readsOutcome, withReadersLatency } from './report.ts';
