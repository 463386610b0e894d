import { DdlManager } from '../ddl/ddl-manager.ts';
import { QueueSink } from './queue/index.ts';
import { SqlSink } from './sql/index.ts';
import { StorageSink } from './storage/index.ts';
import { announce } from './watermark.ts';

/** What writes to a broker, an object store or an SQL database, schema changes included. The page fetches it only for a run that needs it. */
export const SERVER_SINKS = { QueueSink, SqlSink, StorageSink, announce, DdlManager };
