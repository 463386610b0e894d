import { must } from '../../../base/assert.ts';
import { isDeepEqual } from '../../../base/deep-equal.ts';
import type { ProcessId } from '../../../model/ids.ts';
import { frontendProcessOf, computeProcessOf } from '../../../model/streaming/spec.ts';
import type { RestartCause } from '../../../model/streaming/spec.ts';
import type { SystemStatement } from '../../../model/streaming/sql.ts';
import type { SqlOutcome } from '../../../model/words/streaming.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../../sim/actor.ts';
import type { ObjectResponse } from '../../object-store/msg.ts';
import { sized } from '../msg.ts';
import type { ToMeta } from '../msg.ts';
import { StreamServer } from '../server.ts';
import type { Env } from '../server.ts';
import type { Version } from '../version.ts';
import { sendBarrierComplete, onInjected } from './barrier-calls.ts';
import { collect, injectDue, retire } from './barriers.ts';
import { applyDdl } from './catalogue.ts';
import type { Ddl } from './catalogue.ts';
import { cutCheckpoint, truncated } from './commit.ts';
import type { Commit } from './commit.ts';
import { bringUp, restart } from './lifecycle.ts';
import type { WAKE } from './lifecycle.ts';
import { admitNodes, dropNode, hasViewsToMove, onExpiry, onHeartbeat, withViewsMoved } from './nodes.ts';
import type { Expiry } from './nodes.ts';
import { publish, traceDefined } from './publish.ts';
import { MetaState, namesOf } from './state.ts';

const ACTORS_PER_TERM = 1_000_000;
const DELTA_BYTES = 128;
const TERM = { kind: 'stream.term' } as const;
const COMMIT = { kind: 'stream.commit' } as const;

interface Tick {
  readonly kind: 'stream.tick';
  readonly round: number;
}

/**
 * The meta node, which coordinates the cluster. It persists the version and the number of its starts. After a crash it restarts every view.
 */
export class MetaActor extends StreamServer implements Actor {
  readonly state: MetaState;
  private readonly statements: { readonly id: number; readonly ddl: Ddl }[] = [];
  private serving = false;
  /** The sequence number of the current timer for barrier ticks. Timers with an older number are ignored. */
  private round = 0;
  private sinceCheckpoint = 0;
  private commitFails = false;

  constructor(
    env: Env,
    version: Version,
    private term = 0,
  ) {
    super(env);
    this.state = new MetaState(env, version);
  }

  start(ctx: ActorContext): void {
    ctx.write(TERM, DELTA_BYTES);
  }

  receive(from: ProcessId, received: Message, ctx: ActorContext): void {
    const { state } = this;
    const message = received as ToMeta | ObjectResponse;
    switch (message.kind) {
      case 'stream.opened': {
        const job = state.jobOf(message.actor);
        if (job?.phase === 'opening') job.phase = 'opened';
        break;
      }
      case 'stream.collected':
        if (!collect(state, message, ctx)) return;
        break;
      case 'stream.inject-barrier-response':
        onInjected(state, message.barrier, message.actors);
        break;
      case 'stream.barrier-complete-response':
        for (const report of message.reports) collect(state, report, ctx);
        break;
      case 'stream.failed': {
        const failedViews = state.version.views.filter((view) =>
          message.actors.includes(state.job(view).actor),
        );
        restart(state, namesOf(failedViews), message.cause, message.culprit, ctx);
        break;
      }
      case 'stream.heartbeat':
        if (this.serving) onHeartbeat(state, message.node, ctx);
        break;
      case 'stream.unregister':
        if (state.lastHeartbeatUs.size > 1) dropNode(state, message.node, ctx);
        break;
      case 'stream.statement':
        this.execute(message.id, message.statement, ctx);
        break;
      case 'stream.subscribe':
        ctx.send(from, sized({ kind: 'stream.version', version: state.version }));
        return;
      case 'stream.fail-commit':
        this.commitFails = true;
        return;
      case 's3.response':
        return;
    }
    this.proceed(ctx);
  }

  timer(fired: Timer, ctx: ActorContext): void {
    const timer = fired as Tick | Expiry | typeof COMMIT | typeof WAKE;
    if (timer.kind === 'stream.commit') this.writeCommit(ctx);
    else if (timer.kind === 'stream.expiry') onExpiry(this.state, timer, ctx);
    else if (timer.kind === 'stream.tick' && timer.round === this.round) this.tick(false, ctx);
    this.proceed(ctx);
  }

  override written(work: QueuedWork, ctx: ActorContext): void {
    if (work.kind === TERM.kind) this.beginTerm(ctx);
    else this.endCommit(ctx);
    this.proceed(ctx);
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    const { state } = this;
    const failedViews = state.version.views.filter(
      (view) => computeProcessOf(state.stream, view.node) === peer && state.job(view).phase !== 'closed',
    );
    restart(state, namesOf(failedViews), 'node', peer, ctx);
    this.proceed(ctx);
  }

  afterCrash(): MetaActor {
    return new MetaActor(this.env, this.state.version, this.term);
  }

  private proceed(ctx: ActorContext): void {
    if (!this.serving) return;
    const { state } = this;
    sendBarrierComplete(state, ctx);
    retire(state);
    bringUp(state, ctx);
    injectDue(state, ctx);
    if (state.commit === null) this.beginCommit(ctx);
  }

  private beginTerm(ctx: ActorContext): void {
    const { state } = this;
    state.nextActor = this.term++ * ACTORS_PER_TERM + 1;
    this.serving = true;
    admitNodes(state, ctx);
    this.configure(ctx);
    if (this.term > 1) this.restartAll('meta', ctx);
    else for (const view of state.version.views) traceDefined(state.stream, view, ctx);
  }

  private configure(ctx: ActorContext): void {
    const {
      scope,
      isolation,
      barrierIntervalUs: intervalUs,
      checkpointFrequency: frequency,
    } = this.state.version.params;
    ctx.trace({
      kind: 'stream.configured',
      stream: this.state.stream,
      scope,
      isolation,
      intervalUs,
      frequency,
    });
    this.resetTimer(ctx);
  }

  private resetTimer(ctx: ActorContext): void {
    const tick: Tick = { kind: 'stream.tick', round: ++this.round };
    ctx.setTimer(this.state.version.params.barrierIntervalUs, tick);
  }

  private tick(forced: boolean, ctx: ActorContext): void {
    const { state } = this;
    state.epoch = Math.max(state.epoch + 1, ctx.wallMs());
    if (++this.sinceCheckpoint >= state.version.params.checkpointFrequency || forced) {
      this.sinceCheckpoint = 0;
      state.checkpointEpoch = state.epoch;
    }
    this.resetTimer(ctx);
  }

  private execute(id: number, statement: SystemStatement, ctx: ActorContext): void {
    if (statement.is === 'flush') {
      this.tick(true, ctx);
      this.answer(id, true, ['sql.flushed', this.state.epoch], ctx);
    } else if (statement.is === 'recover') {
      if (this.serving) this.restartAll('recover', ctx);
      this.answer(id, true, ['sql.done'], ctx);
    } else this.statements.push({ id, ddl: statement });
  }

  private beginCommit(ctx: ActorContext): void {
    const { state, env } = this;
    const move = hasViewsToMove(state) ? { version: state.version, shares: [], answer: null } : null;
    const next = this.nextStatement(ctx) ?? cutCheckpoint(state) ?? move;
    if (next === null) return;
    const version = { ...withViewsMoved(truncated(next.version, env), state), id: state.version.id + 1 };
    state.commit = { ...next, version, sinceUs: ctx.monotonicUs() };
    ctx.trace({ kind: 'stream.committing', stream: state.stream, version: version.id });
    ctx.setTimer(env.spec.commitUs, COMMIT);
  }

  private nextStatement(ctx: ActorContext): Omit<Commit, 'sinceUs'> | null {
    for (let next = this.statements.shift(); next !== undefined; next = this.statements.shift()) {
      const ddlResult = applyDdl(next.ddl, this.state.version, this.env.spec.computeNodes);
      if (ddlResult.ok)
        return {
          version: ddlResult.value.version,
          shares: [],
          answer: { id: next.id, says: ddlResult.value.says },
        };
      this.answer(next.id, false, ddlResult.error, ctx);
    }
    return null;
  }

  private writeCommit(ctx: ActorContext): void {
    const { shares, answer } = must(this.state.commit, 'commit');
    if (!this.commitFails) return ctx.write(COMMIT, DELTA_BYTES * (1 + shares.length));
    this.commitFails = false;
    this.state.commit = null;
    if (answer !== null) this.answer(answer.id, false, ['sql.commit-failed'], ctx);
    this.restartAll('commit', ctx);
  }

  private endCommit(ctx: ActorContext): void {
    const { state } = this;
    const commit = must(state.commit, 'commit');
    const { params } = state.version;
    state.commit = null;
    publish(state, commit, ctx);
    if (!isDeepEqual(params, commit.version.params)) this.configure(ctx);
    if (params.scope !== commit.version.params.scope) this.restartAll('regroup', ctx);
    if (commit.answer !== null) this.answer(commit.answer.id, true, commit.answer.says, ctx);
  }

  private restartAll(cause: RestartCause, ctx: ActorContext): void {
    restart(this.state, namesOf(this.state.version.views), cause, ctx.self, ctx);
  }

  private answer(id: number, ok: boolean, says: SqlOutcome, ctx: ActorContext): void {
    ctx.send(
      frontendProcessOf(this.state.stream),
      sized({ kind: 'stream.statement-response', id, ok, says }),
    );
  }
}
