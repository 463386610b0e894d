import type { TargetError } from '../../../model/target-errors.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import { isIgnorable } from '../../sql-server/msg.ts';
import type { SqlError } from '../../sql-server/msg.ts';

export type ServerError = SqlError | TargetError<'broker' | 'object-store'>;

/** What is sent to a database. */
export type Statement = 'dml' | 'ddl';

/** tiflow: cdc/sink/dmlsink/txn/mysql/mysql.go (isRetryableDMLError), pkg/errorutil/util.go (IsRetryableDDLError) */
const NOT_RETRIED: Readonly<Record<Statement, readonly ServerError[]>> = {
  dml: ['1049 (unknown database)', '1146 (no such table)', 'ErrMySQLDuplicateEntry'],
  ddl: [
    '1045 (access denied)',
    '1049 (unknown database)',
    '1064 (syntax error)',
    '1072 (no such key column)',
    '1146 (no such table)',
  ],
};

/** What a rebuilt Kafka sink finds after NOT_ENOUGH_REPLICAS (tiflow: pkg/sink/kafka/options.go, validateMinInsyncReplicas). */
export const INVALID_KAFKA_CONFIG = 'ErrKafkaInvalidConfig';

/** Whether the same request is sent again. Kafka's producer repeats none, and the client of S3 only those that were throttled. */
export function isRetried(error: ServerError, statement: Statement | undefined): boolean {
  if (statement === undefined) return error === '503 SlowDown';
  return !NOT_RETRIED[statement].includes(error) && !(statement === 'ddl' && isIgnorable(error as SqlError));
}

/** No restart can help, so the changefeed fails at once (tiflow: pkg/errors/helper.go, ShouldFailChangefeed). */
export function failsChangefeed([, name]: SinkError): boolean {
  return name === INVALID_KAFKA_CONFIG;
}
