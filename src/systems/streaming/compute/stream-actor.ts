import { must } from '../../../base/assert.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ProcessId } from '../../../model/ids.ts';
import { metaProcessOf } from '../../../model/streaming/spec.ts';
import type { Epoch, RestartCause } from '../../../model/streaming/spec.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { sized } from '../msg.ts';
import type { ActorId, Barrier, Change, Collected, Opening, Outlet, ToActor, Upload } from '../msg.ts';
import type { Env } from '../server.ts';
import { tableIn } from '../storage.ts';
import type { Cursor } from '../storage.ts';
import { isTable } from '../version.ts';
import { Input, Output, takeRows } from './channel.ts';
import { ChangefeedReader } from './changefeed-reader.ts';
import { ViewState } from './view-state.ts';

/** The most work that an actor does between two checks for barriers, unless a single row takes longer. */
const MAX_CHUNK_WORK_US = 100 * US_PER_MS;

export interface ChunkTimer {
  readonly kind: 'stream.chunk';
  readonly actor: ActorId;
  readonly input: number;
  readonly place: number;
  readonly rows: number;
}

/** Sends a message to an actor on this node or another. */
export type SendToActor = (to: ProcessId, message: ToActor) => void;

/**
 * The actor that maintains one materialized view. Meta injects each barrier into every actor, and the actor passes the barrier on once it
 * is at the head of all inputs.
 *
 *     changefeed, channel, log or snapshot ──▶ inputs ──▶ operators ──▶ outputs
 *                                                      └── at a checkpoint: upload ──▶ collected
 */
export class StreamActor {
  readonly state: ViewState;
  readonly inputs: readonly Input[];
  outputs: readonly Output[] = [];
  reader: ChangefeedReader | null = null;
  /** The barriers that were injected and that the actor has not yet passed. */
  readonly barriers: Barrier[] = [];
  busy = false;
  held = false;
  failure: RestartCause | null = null;
  private phase: 'loading' | 'loaded' | 'running' = 'loading';
  private cursor: Cursor = { position: [], offsets: [] };
  /** The barriers that the actor has passed and not yet reported to meta. */
  private readonly passed: { readonly epoch: Epoch; readonly upload: Upload | null }[] = [];
  private workUs = 0;

  constructor(
    private readonly env: Env,
    readonly opening: Opening,
    public rowUs: number,
  ) {
    this.state = new ViewState(env, opening);
    this.inputs = isTable(opening.view) ? [] : opening.view.plan.inputs.map(() => new Input());
  }

  get id(): ActorId {
    return this.opening.actor;
  }

  get backlog(): number {
    return this.reader?.readyRows ?? this.inputs.reduce((sum, { rows }) => sum + rows, 0);
  }

  /** True once meta has connected the actor, and sends it barriers. */
  get isRunning(): boolean {
    return this.phase === 'running';
  }

  /** True if the actor has passed a checkpoint whose object is not yet durable. */
  get isUploading(): boolean {
    return this.passed.length > 0;
  }

  /** The receiver of an output channel that is full, if there is one. */
  get blockedBy(): Outlet | undefined {
    return this.outputs.find(({ waiting }) => waiting.length > 0)?.to;
  }

  /** True if the actor has received the barrier of `epoch`, and has not yet reported it. */
  isUnreported(epoch: Epoch): boolean {
    return [...this.barriers, ...this.passed].some((each) => each.epoch === epoch);
  }

  receive(from: ProcessId, message: ToActor): void {
    if (message.kind === 'stream.connect') this.connect(message.outlets);
    else if (message.kind === 'stream.inject') this.inject(message.barrier);
    else if (message.kind === 'stream.credit') {
      const output = this.outputTo(message.receiver, message.input);
      if (output !== undefined) output.credit += message.rows;
    } else {
      const input = must(this.inputs[message.input], 'input');
      if (message.seq !== input.received++) this.failure = 'channel';
      input.sender ??= { process: from, actor: message.sender };
      input.items.push(message.item);
    }
  }

  /** Does all work that takes no simulated time, and starts to process the next chunk of input rows. */
  run(post: SendToActor, collected: (report: Collected) => void, ctx: ActorContext): void {
    if (this.phase === 'loading') this.load(ctx);
    if (this.phase !== 'running') return;
    for (;;) {
      this.flush(post);
      for (const input of this.inputs) this.readLog(input, ctx);
      if (this.failure !== null) return;
      if (this.busy || this.blockedBy !== undefined) break;
      if (this.passBarrier(ctx)) continue;
      this.beginChunk(ctx);
      break;
    }
    this.report(collected);
  }

  endChunk({ input, place, rows }: ChunkTimer, post: SendToActor, ctx: ActorContext): void {
    const { operators } = this.state;
    this.busy = false;
    const changes = this.reader?.take(rows, operators.rows) ?? this.takeFrom(input, place, rows, post);
    ctx.trace({ kind: 'stream.took', ...this.names, input, rows });
    const result = operators.take(input, changes);
    if (result === null) this.failure = 'memory';
    else for (const output of this.outputs) output.pushRows(result);
  }

  private takeFrom(input: number, place: number, rows: number, post: SendToActor): readonly Change[] {
    const { items, sender } = must(this.inputs[input], 'input');
    if (sender !== null)
      post(sender.process, { kind: 'stream.credit', actor: sender.actor, receiver: this.id, input, rows });
    if (this.state.epoch === 0) {
      const offsets = this.inputs.map((_, i) => (this.cursor.offsets[i] ?? 0) + (i === input ? rows : 0));
      this.cursor = { ...this.cursor, offsets };
    }
    return takeRows(items, place, rows);
  }

  private load(ctx: ActorContext): void {
    const { storage, paths } = this.state;
    const pathGroups = [paths, ...this.opening.snapshots];
    if (!storage.fetch(pathGroups.flat(), ctx)) return;
    const loadedObjects = pathGroups.map((each) => storage.read(each)).filter((objects) => objects !== null);
    if (loadedObjects.length < pathGroups.length) {
      this.failure = 'read';
      return;
    }
    storage.forget(pathGroups.flat());
    const [ownObjects = [], ...snapshots] = loadedObjects;
    this.cursor = this.state.load(ownObjects, ctx);
    const {
      position: [ts],
      offsets,
    } = this.cursor;
    if (isTable(this.opening.view))
      this.reader = new ChangefeedReader(
        this.env,
        this.opening.view.plan,
        typeof ts === 'number' ? ts : TS_ZERO,
        offsets,
      );
    for (const [i, objects] of snapshots.entries()) {
      // The snapshot's objects always yield their rows in the same order, so the number of rows already read is enough to resume.
      const changes = tableIn(objects, 'rows')
        .flatMap(({ row, weight }) => Array.from({ length: weight }, () => ({ row, weight: 1 })))
        .slice(offsets[i] ?? 0);
      if (changes.length > 0) this.inputs[i]?.items.push({ is: 'rows', changes });
    }
    this.phase = 'loaded';
    ctx.send(metaProcessOf(this.env.spec.id), sized({ kind: 'stream.opened', actor: this.id }));
  }

  /**
   * Sets the actor's output channels. A new receiver has already read this view up to the view's last checkpoint, so its channel begins
   * with the changes since then.
   */
  private connect(outlets: readonly Outlet[]): void {
    this.phase = 'running';
    this.outputs = outlets.map((to) => {
      const existingOutput = this.outputTo(to.actor, to.input);
      if (existingOutput !== undefined) return existingOutput;
      const output = new Output(to, this.env.spec.channelRows);
      output.pushRows(this.state.operators.rows.dirty.all);
      return output;
    });
  }

  private outputTo(actor: ActorId, input: number): Output | undefined {
    return this.outputs.find(({ to }) => to.actor === actor && to.input === input);
  }

  /**
   * Queues a barrier from meta. For an input that reads a log, it also queues the log's objects and the barrier, since no channel delivers
   * them.
   */
  private inject(barrier: Barrier): void {
    this.barriers.push(barrier);
    for (const [i, { items }] of this.inputs.entries()) {
      const read = barrier.reads[i] ?? null;
      if (read === null) continue;
      for (const object of read.objects) items.push({ is: 'object', ...object });
      items.push({ is: 'barrier', epoch: barrier.epoch, position: read.position });
    }
  }

  /**
   * Fetches the next objects of the upstream view's log that an input reads. Only `logBufferEpochs` epochs are in memory, however far
   * behind this actor is.
   */
  private readLog({ items, sender }: Input, ctx: ActorContext): void {
    const { storage } = this.state;
    let epochsLeft = sender === null ? this.env.spec.logBufferEpochs : 0;
    for (const [i, item] of items.entries()) {
      if (item.is !== 'barrier' && epochsLeft-- === 0) return;
      if (item.is !== 'object' || !storage.fetch([item.path], ctx)) continue;
      const rowLog = storage.read([item.path])?.[0]?.tables.find(({ name }) => name === 'rows');
      storage.forget([item.path]);
      if (rowLog === undefined) this.failure = 'read';
      else items[i] = { is: 'rows', changes: rowLog.changes };
    }
  }

  private flush(post: SendToActor): void {
    for (const output of this.outputs) {
      const { process, actor, input } = output.to;
      for (let item = output.next(); item !== undefined; item = output.next())
        post(process, { kind: `stream.${item.is}`, actor, sender: this.id, input, seq: output.sent++, item });
    }
  }

  private passBarrier(ctx: ActorContext): boolean {
    const isAligned = this.align(ctx);
    const [barrier] = this.barriers;
    if (barrier === undefined || (barrier.epoch > 0 && !isAligned)) return false;
    this.barriers.shift();
    const { epoch, checkpoint, hold } = barrier;
    if (epoch > 0) this.moveCursor();
    this.held = hold;
    ctx.trace({ kind: 'stream.passed', ...this.names, epoch });
    for (const { waiting } of this.outputs)
      waiting.push({ is: 'barrier', epoch, position: this.cursor.position });
    const upload = checkpoint
      ? { ...this.state.save(epoch, this.cursor, ctx), workUs: this.workUs, left: this.backlog }
      : null;
    if (checkpoint) this.workUs = 0;
    this.passed.push({ epoch, upload });
    return true;
  }

  private align(ctx: ActorContext): boolean {
    for (const [i, input] of this.inputs.entries()) {
      const [head] = input.items;
      if (head?.is !== 'barrier' || input.arrived) continue;
      input.arrived = true;
      if (this.inputs.length > 1)
        ctx.trace({ kind: 'stream.arrived', ...this.names, input: i, epoch: head.epoch });
    }
    return this.inputs.every(({ arrived }) => arrived);
  }

  /** Removes the barrier from the head of every input, and advances `cursor`, the actor's read position, to that barrier. */
  private moveCursor(): void {
    const position = this.inputs.map((input, i) => {
      const head = input.items.shift();
      input.arrived = false;
      return (head?.is === 'barrier' ? head.position : null) ?? this.cursor.position[i] ?? null;
    });
    this.cursor =
      this.reader === null
        ? { position, offsets: [] }
        : { position: [this.reader.position], offsets: this.reader.offsets };
  }

  private beginChunk(ctx: ActorContext): void {
    const chunk = this.nextChunk(Math.max(1, Math.floor(MAX_CHUNK_WORK_US / this.rowUs)), ctx);
    if (chunk === null) return;
    this.busy = true;
    this.workUs += chunk.rows * this.rowUs;
    const timer: ChunkTimer = { kind: 'stream.chunk', actor: this.id, ...chunk };
    ctx.setTimer(chunk.rows * this.rowUs, timer);
  }

  private nextChunk(wanted: number, ctx: ActorContext): Pick<ChunkTimer, 'input' | 'place' | 'rows'> | null {
    const { reader } = this;
    if (reader !== null && !this.held) {
      const rows = reader.chunk(wanted);
      // A new watermark is work to do even without rows, because it advances the table's position in the changefeed.
      if (rows > 0 || reader.position < reader.watermark) return { input: 0, place: 0, rows };
    }
    for (const [input, { items }] of this.inputs.entries()) {
      const inputIndex = ruleOn(this.env.rules, 'R-STREAM-ALIGN')
        ? 0
        : items.findIndex(({ is }) => is !== 'barrier');
      const item = items[inputIndex];
      if (item?.is !== 'rows') continue;
      const changes = item.changes.slice(0, wanted);
      const rows = this.state.operators.countWithinJoinLimit(input, changes, ctx.limit('stream.chunk-pairs'));
      ctx.sometimes('limit.stream.chunk-pairs', rows < changes.length);
      return { input, place: inputIndex, rows };
    }
    return null;
  }

  /** Reports the passed barriers in order. A checkpoint is reported only when its object is durable. */
  private report(collected: (report: Collected) => void): void {
    for (let [first] = this.passed; first !== undefined; [first] = this.passed) {
      if (first.upload !== null && this.state.storage.hasRequestFor(first.upload.path)) return;
      this.passed.shift();
      collected({ actor: this.id, ...first });
    }
  }

  private get names() {
    return { stream: this.env.spec.id, view: this.opening.view.name, actor: this.id };
  }
}
