import type { InspectionFact } from '../../model/inspection.ts';
import type { ProcessKind } from '../../model/servers.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { WrittenFile } from '../api.ts';
import { safePath } from '../export/safe-path.ts';
import { brokerFiles, objectStoreFiles, sqlServerFiles, undoSqlFiles } from '../export/sink-files.ts';
import type { Run } from '../run/run.ts';
import {
  captureFacts,
  clientFacts,
  consumerFacts,
  etcdFacts,
  pdFacts,
  streamFacts,
} from './inspect-servers.ts';
import { storeFacts } from './inspect-store.ts';
import { brokerFacts, objectStoreFacts, sqlServerFacts, undoFacts } from './inspect-target.ts';

interface ServerStatus {
  /** Returns what the inspector shows for this kind of server, besides the facts that every process has. */
  readonly facts: (process: Process, run: Run) => InspectionFact[];
  /** Returns the files that `--sink-out` saves in the server's folder; null if this kind of server has none. */
  readonly files: ((process: Process) => WrittenFile[]) | null;
}

/** The inspector facts and exported files of each kind of server. */
export const SERVER_INSPECTORS: Readonly<Record<ProcessKind, ServerStatus>> = {
  client: { facts: clientFacts, files: null },
  pd: { facts: pdFacts, files: null },
  store: { facts: storeFacts, files: null },
  etcd: { facts: etcdFacts, files: null },
  capture: { facts: captureFacts, files: null },
  broker: { facts: brokerFacts, files: brokerFiles },
  'object-store': { facts: objectStoreFacts, files: objectStoreFiles },
  'sql-server': { facts: sqlServerFacts, files: sqlServerFiles },
  'recovery-tool': { facts: undoFacts, files: undoSqlFiles },
  consumer: { facts: consumerFacts, files: null },
  'stream-meta': { facts: streamFacts, files: null },
  'stream-compute': { facts: streamFacts, files: null },
  'stream-frontend': { facts: streamFacts, files: null },
};

/** Returns the files of all servers, in one folder per server. Every path is made safe here. */
export function writtenFilesIn(world: World): readonly WrittenFile[] {
  return [...world.allProcesses()].flatMap((process) =>
    (SERVER_INSPECTORS[process.kind].files?.(process) ?? []).map(({ path, text }) => ({
      path: safePath(`${process.id}/${path}`),
      text,
    })),
  );
}
