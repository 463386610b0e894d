import type { SqlTarget } from '../../../../model/sql-target.ts';
import type { Connect } from '../../../sql-server/msg.ts';
import { requestNumber } from '../../capture-context.ts';
import type { CaptureContext } from '../../capture-context.ts';
import { DATABASE_BACKOFF } from '../backoff.ts';
import { ServerRequest } from '../request.ts';
import type { RetryPolicy } from '../request.ts';

/** The allowance for network delay, which is added to `write-timeout`. */
const DRIFT_US = 5_000_000;
const CONNECT_BYTES = 64;

/** Returns the backoff and the three timeouts of requests to a database (tiflow: pkg/sink/mysql/config.go). */
export function databasePolicy(target: SqlTarget): Omit<RetryPolicy, 'tries'> {
  return {
    backoff: DATABASE_BACKOFF,
    timeoutUs: target.readTimeoutUs || Infinity,
    dialTimeoutUs: target.dialTimeoutUs || Infinity,
    statementTimeoutUs: target.writeTimeoutUs + DRIFT_US,
  };
}

export function databaseRequest(target: SqlTarget): ServerRequest {
  return new ServerRequest(target.server, {
    ...databasePolicy(target),
    tries: 'sink.sql-tries',
    statement: 'dml',
  });
}

/**
 * Opens the database connection that a capture makes when it starts a changefeed, even without spans. It is attempted once, and a failure
 * restarts the changefeed (tiflow: cdc/processor/sinkmanager/manager.go, initSinkFactory).
 */
export function connect(target: SqlTarget, context: CaptureContext): ServerRequest {
  const request = new ServerRequest(target.server, { ...databasePolicy(target), tries: 1, statement: 'dml' });
  const message: Connect = { kind: 'sql.connect', bytes: CONNECT_BYTES, id: requestNumber(context) };
  request.send(message, context);
  return request;
}
