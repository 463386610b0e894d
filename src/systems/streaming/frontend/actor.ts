import type { ProcessId } from '../../../model/ids.ts';
import type { SqlAnswer } from '../../../model/streaming/rows.ts';
import { databaseOfView, DEFAULT_DATABASE, metaProcessOf } from '../../../model/streaming/spec.ts';
import type { Epoch, ViewName } from '../../../model/streaming/spec.ts';
import { parseSql } from '../../../model/streaming/sql.ts';
import type { Select } from '../../../model/streaming/sql.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { SqlOutcome } from '../../../model/words/streaming.ts';
import type { Actor, ActorContext, Message, Timer } from '../../../sim/actor.ts';
import type { ObjectResponse } from '../../object-store/msg.ts';
import { sized } from '../msg.ts';
import type { ToFrontend } from '../msg.ts';
import { StreamServer } from '../server.ts';
import { requestId, StorageClient } from '../storage.ts';
import type { StorageTimer } from '../storage.ts';
import { isReadable, progressOf } from '../version.ts';
import type { Version } from '../version.ts';
import { evaluate, firstRows, prepare } from './query.ts';
import type { Query } from './query.ts';
import type { Session } from './read-epoch.ts';

const STATEMENT_TIMEOUT_US = 10 * US_PER_S;
const RECONNECT_DELAY_US = 200 * US_PER_MS;
const RECONNECT = { kind: 'stream.reconnect' } as const;
const ROWS_KEPT = 20;
const ROWS_TRACED = 5;

interface Timeout {
  readonly kind: 'stream.timeout';
  readonly id: number;
}

type Outcome = Omit<SqlAnswer, 'at' | 'text'>;

function outcomeOf(ok: boolean, says: SqlOutcome): Outcome {
  return { ok, says, columns: [], rows: [] };
}

/** The statement that the session is executing. */
class RunningStatement {
  isSentToMeta = false;
  /** The epoch that a FLUSH waits for. */
  flush: Epoch | null = null;
  query: Query | null = null;
  outcome: Outcome | null = null;

  constructor(
    readonly id: number,
    readonly text: string,
    readonly storage: StorageClient,
  ) {}
}

/**
 * The frontend: one SQL session, which runs one statement at a time. Queries need only a version and the object store, so they keep working
 * during restarts.
 */
export class FrontendActor extends StreamServer implements Actor {
  version: Version | null = null;
  session: Session = { policy: 'involved-min', pinned: 0, seen: 0 };
  answer: SqlAnswer | null = null;
  running: RunningStatement | null = null;
  private readonly waiting: string[] = [];
  private reconnecting = false;

  start(ctx: ActorContext): void {
    this.reconnecting = false;
    ctx.send(metaProcessOf(this.env.spec.id), sized({ kind: 'stream.subscribe' }));
  }

  receive(_from: ProcessId, received: Message, ctx: ActorContext): void {
    const message = received as ToFrontend | ObjectResponse;
    const { running } = this;
    if (message.kind === 'stream.sql') this.waiting.push(message.text);
    else if (message.kind === 's3.response') running?.storage.onResponse(message);
    else if (message.kind === 'stream.version') {
      if (message.version.id <= (this.version?.id ?? -1)) return;
      this.version = message.version;
      ctx.trace({ kind: 'stream.visible', stream: this.env.spec.id, version: message.version.id });
    } else if (message.id === running?.id) {
      if (message.says[0] === 'sql.flushed') running.flush = message.says[1];
      else running.outcome = outcomeOf(message.ok, message.says);
    }
    this.proceed(ctx);
  }

  timer(fired: Timer, ctx: ActorContext): void {
    const timer = fired as Timeout | StorageTimer | typeof RECONNECT;
    if (timer.kind === 'stream.reconnect') this.start(ctx);
    else if (timer.kind === 'stream.storage') this.running?.storage.onTimer(timer, ctx);
    else if (timer.id === this.running?.id) {
      this.running.outcome = outcomeOf(false, ['sql.timeout', STATEMENT_TIMEOUT_US]);
      this.proceed(ctx);
    }
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    this.running?.storage.disconnected(peer, ctx);
    if (peer !== metaProcessOf(this.env.spec.id)) return;
    if (!this.reconnecting) ctx.setTimer(RECONNECT_DELAY_US, RECONNECT);
    this.reconnecting = true;
    if (this.running?.isSentToMeta === true) this.running.outcome = outcomeOf(false, ['sql.no-meta']);
    this.proceed(ctx);
  }

  afterCrash(): FrontendActor {
    return new FrontendActor(this.env);
  }

  /**
   * Returns the views whose commits the current statement waits for. FLUSH waits only for the session's database
   * (risingwave: src/frontend/src/handler/flush.rs), and a query with the read policy `monotone` waits for the views that it reads.
   */
  awaitedViews(): ViewName[] {
    const { running, version, session } = this;
    if (running === null || version === null) return [];
    const viewsBehindEpoch = (epoch: Epoch) =>
      version.views.flatMap(({ name, creating, committed }) => (!creating && committed < epoch ? name : []));
    if (running.flush !== null)
      return viewsBehindEpoch(running.flush).filter((name) => databaseOfView(name) === DEFAULT_DATABASE);
    const parsed = parseSql(running.text);
    const selectSources = parsed.ok && parsed.value.is === 'select' ? parsed.value.select.from : [];
    return viewsBehindEpoch(session.seen).filter((name) => selectSources.some(({ view }) => view === name));
  }

  private proceed(ctx: ActorContext): void {
    while ((this.running ??= this.next(ctx)) !== null) {
      const { text } = this.running;
      const outcome = this.running.outcome ?? this.attempt(this.running, ctx);
      if (outcome === null) return;
      const { ok, says, rows } = outcome;
      const first = rows
        .slice(0, ROWS_TRACED)
        .map((row) => `(${row.map((cell) => cell ?? 'NULL').join(', ')})`);
      const rowsPreview = first.join(' ') + (rows.length > ROWS_TRACED ? ' …' : '');
      ctx.trace({ kind: 'stream.answered', stream: this.env.spec.id, text, ok, says, shown: rowsPreview });
      this.answer = { at: ctx.monotonicUs(), text, ...outcome };
      this.running = null;
    }
  }

  private next(ctx: ActorContext): RunningStatement | null {
    const text = this.waiting.shift();
    if (text === undefined) return null;
    const timeout: Timeout = { kind: 'stream.timeout', id: requestId(ctx) };
    ctx.setTimer(STATEMENT_TIMEOUT_US, timeout);
    return new RunningStatement(timeout.id, text, new StorageClient(this.env.spec));
  }

  /** Tries to finish a statement. Returns its outcome, or null if it must wait. */
  private attempt(running: RunningStatement, ctx: ActorContext): Outcome | null {
    const { version } = this;
    const parsed = parseSql(running.text);
    if (!parsed.ok) return outcomeOf(false, parsed.error);
    if (version === null) return null;
    const statement = parsed.value;
    if (statement.is === 'select') return this.select(statement.select, running, version, ctx);
    if (statement.is === 'jobs')
      return outcomeOf(true, [
        'sql.jobs',
        version.views.filter(({ creating }) => creating).map((view) => progressOf(view, version)),
      ]);
    if (statement.is === 'set') {
      const [oldest = 0] = version.views
        .filter(isReadable)
        .map(({ committed }) => committed)
        .sort((a, b) => a - b);
      this.session = { ...this.session, policy: statement.policy, pinned: statement.epoch || oldest };
      return outcomeOf(true, ['sql.done']);
    }
    if (!running.isSentToMeta)
      ctx.send(
        metaProcessOf(this.env.spec.id),
        sized({ kind: 'stream.statement', id: running.id, statement }),
      );
    running.isSentToMeta = true;
    const { flush } = running;
    return flush !== null && this.awaitedViews().length === 0
      ? outcomeOf(true, ['sql.flushed', flush])
      : null;
  }

  private select(
    select: Select,
    running: RunningStatement,
    version: Version,
    ctx: ActorContext,
  ): Outcome | null {
    if (running.query === null) {
      const preparedQuery = prepare(select, version, this.session);
      if (!preparedQuery.ok) return outcomeOf(false, preparedQuery.error);
      running.query = preparedQuery.value;
    }
    const { query, storage, text } = running;
    if (query === null || !storage.fetch(query.paths.flat(), ctx)) return null;
    const result = evaluate(query, storage);
    if (!result.ok) return outcomeOf(false, result.error);
    ctx.sometimes('stream.query-read');
    const { plan, epochs, why } = query;
    const { count: rows, digest } = result.value;
    const { policy, seen } = this.session;
    this.session = { ...this.session, seen: Math.max(seen, ...epochs) };
    ctx.trace({
      kind: 'stream.read',
      stream: this.env.spec.id,
      views: plan.inputs,
      text,
      policy,
      version: query.version,
      epochs,
      rows,
      digest,
    });
    return {
      ok: true,
      says: ['sql.rows', rows, why],
      columns: plan.columns.map(({ name }) => name),
      rows: firstRows(result.value, ROWS_KEPT),
      read: plan.inputs.map((view, i) => [view, epochs[i] ?? 0]),
    };
  }
}
