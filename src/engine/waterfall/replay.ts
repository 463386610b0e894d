import { must } from '../../base/assert.ts';
import type { AwaitedReply } from '../../model/awaited.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { TxnPhase } from '../../model/txn.ts';
import type { WriteLatencyWaterfall, WriteId } from '../../model/waterfall.ts';
import { awaitedRepliesObstacle } from '../causes/awaited.ts';
import type { MaybeObstacle } from '../causes/wait-obstacle.ts';
import { processObstacle } from '../causes/obstacles.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import type { EngineCore } from '../core.ts';
import type { WriteEvent } from '../outcome/service.ts';
import type { Run } from '../run/run.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { WriteAttempts } from './attempts.ts';
import type { WriteWaitState } from './attempts.ts';
import { WaitClassifier } from './waits.ts';

/**
 * While a write waits, the cause is looked up again only once the write's age has grown by this fraction, because each lookup reads every
 * Region.
 */
const SAMPLE_SHARE = 0.01;
const SAMPLE_MIN_US = 100;

type Progress = {
  -readonly [K in keyof Omit<WriteLatencyWaterfall, 'rows' | 'obstacle'>]: WriteLatencyWaterfall[K];
};

/** Replays one write on a copy of the run, and records what it waits for between any two queue items. */
export class WriteReplay {
  private readonly run: Run;
  private readonly waits: WaitClassifier;
  private readonly attempts = new WriteAttempts();
  private write: Progress | null = null;
  private thread: ReturnType<typeof threadOf> | null = null;
  private phase: TxnPhase | null = null;
  private sample: (Pick<WriteWaitState, 'wait' | 'found'> & { readonly until: SimTime }) | null = null;

  constructor(
    core: EngineCore,
    private readonly id: WriteId,
  ) {
    this.waits = new WaitClassifier(id.request);
    this.run = core.copyAt(id.at - 1);
    this.run.observe({ onWrite: (event) => this.noteWrite(event), onRecord: (record) => this.note(record) });
  }

  /** Handles at most `itemsMax` items. Returns true once the write has ended or the replay has reached `until`. */
  advance(until: SimTime, itemsMax: number): boolean {
    const { run } = this;
    for (let i = 0; i < itemsMax; i++) {
      const { write } = this;
      const { nextAt } = run;
      if (write === null ? nextAt > this.id.at : write.ending !== null) return true;
      const to = Math.min(nextAt, until);
      if (write !== null && to > write.to) {
        this.attempts.spend(this.activityUntil(to), write.to, to);
        write.to = to;
      }
      if (nextAt > until || !run.step()) return true;
    }
    return false;
  }

  /** The breakdown of the write's latency so far (its waterfall); null if the run has no such write. */
  get waterfall(): WriteLatencyWaterfall | null {
    const { rows, obstacle } = this.attempts;
    return this.write && { ...this.write, rows, obstacle };
  }

  private noteWrite(event: WriteEvent): void {
    const { request, at } = this.id;
    if (event.request !== request) return;
    if (event.is === 'began' && event.at === at)
      this.write = {
        request,
        at,
        op: event.op,
        key: event.key,
        to: at,
        retries: 0,
        ending: null,
        error: null,
      };
    if (event.is === 'restarted' && this.write?.ending === null)
      Object.assign(this.write, { error: null, attempts: (this.write.attempts ?? 1) + 1 });
    if (event.is === 'ended' && this.write?.ending === null) this.write.ending = event.how;
  }

  private note(record: TraceRecord): void {
    const { write } = this;
    const { event } = record;
    if (write?.ending !== null) return;
    this.waits.note(record);
    if (!('request' in event) || event.request !== write.request) return;
    switch (event.kind) {
      case 'client.retried':
        write.retries++;
        return this.attempts.fail(this.phase, event.error);
      case 'client.failed':
      case 'client.unknown':
      case 'txn.aborted':
      case 'txn.unknown':
        write.error = event.error;
        return this.attempts.giveUp(this.phase, event.error);
      default:
    }
  }

  private activityUntil(to: SimTime): WriteWaitState {
    const { request, at } = this.id;
    this.thread ??= threadOf(request, this.run);
    const { client, actor, thread } = this.thread;
    const awaitedReplies = actor.awaited(thread);
    if (this.write?.op === 'txn') {
      const txn = actor.transactionIn(thread);
      this.phase = txn?.request === request ? txn.phase : 'start-ts';
    }
    const wait = this.waits.kindOf(awaitedReplies);
    if (this.sample?.wait !== wait || to > this.sample.until)
      this.sample = {
        wait,
        found: this.obstacleTo(client, awaitedReplies),
        until: to + Math.max(SAMPLE_MIN_US, SAMPLE_SHARE * (to - at)),
      };
    return {
      phase: this.phase,
      wait,
      stores: awaitedReplies.flatMap((each) => (each.on === 'region' ? (each.store ?? []) : [])),
      found: this.sample.found,
    };
  }

  private obstacleTo(client: ProcessId, awaited: readonly AwaitedReply[]): MaybeObstacle {
    const searchContext = new CauseSearchContext(this.run);
    const obstacle =
      processObstacle(client, searchContext) ?? awaitedRepliesObstacle(client, awaited, searchContext);
    // Do not report a backoff or the apply step as an obstacle: the latency waterfall shows them as bars anyway, and a healthy cluster has
    // them too.
    return obstacle?.says[0] === 'cause.backoff' || obstacle?.says[0] === 'cause.applying' ? null : obstacle;
  }
}

function threadOf(request: number, { world }: Run) {
  const threads = clientProcesses(world).flatMap((process) => {
    const actor = clientActor(process);
    return actor.busyThreads().map(({ thread }) => ({ client: process.id, actor, thread }));
  });
  return must(
    threads.find(({ thread }) => thread.request === request),
    'thread of a write that is under way',
  );
}
