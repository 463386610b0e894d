import { ReplicaReads } from '../../systems/tikv/replica-reads/service.ts';
import { provideReplicaReads } from '../../systems/tikv/replica-service.ts';

export { safeTsSound } from '../../checks/safe-ts-sound.ts';
export { addReaders } from './readers.ts';
export { readerReports, readerWarnings, readsOutcome } from './report.ts';

provideReplicaReads(ReplicaReads);
