import type { TargetError } from '../../../model/target-errors.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import { isIgnorable } from '../../sql-server/msg.ts';
import type { SqlError } from '../../sql-server/msg.ts';

export type ServerError = SqlError | TargetError<'broker' | 'object-store'>;

/** The kind of statement that is sent to a database. */
export type Statement = 'dml' | 'ddl';

/**
 * The errors that are not retried, by kind of statement (tiflow: cdc/sink/dmlsink/txn/mysql/mysql.go, isRetryableDMLError;
 * pkg/errorutil/util.go, IsRetryableDDLError).
 */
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

/** The error that a rebuilt Kafka sink reports after NOT_ENOUGH_REPLICAS (tiflow: pkg/sink/kafka/options.go, validateMinInsyncReplicas). */
export const INVALID_KAFKA_CONFIG = 'ErrKafkaInvalidConfig';

/** True if a request is retried after this error. The Kafka producer retries no error, and the S3 client only throttling. */
export function isRetried(error: ServerError, statement: Statement | undefined): boolean {
  if (statement === undefined) return error === '503 SlowDown';
  return !NOT_RETRIED[statement].includes(error) && !(statement === 'ddl' && isIgnorable(error as SqlError));
}

/** True if no restart can fix the error, so that the changefeed fails at once (tiflow: pkg/errors/helper.go, ShouldFailChangefeed). */
export function failsChangefeed([, name]: SinkError): boolean {
  return name === INVALID_KAFKA_CONFIG;
}
