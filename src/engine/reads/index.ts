export { addReaders } from './readers.ts';
export { readerReports, readerWarnings, readsOutcome } from './report.ts';
