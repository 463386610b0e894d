import { ruleOn } from '../../../model/config.ts';
import type { Epoch } from '../../../model/streaming/spec.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Opening, Upload } from '../msg.ts';
import { Operators } from '../operators.ts';
import type { Env } from '../server.ts';
import { StorageClient, tableIn } from '../storage.ts';
import type { Cursor, StateObject } from '../storage.ts';
import { isTable } from '../version.ts';

/** The state tables of one actor. It loads them from the object store, and saves them there. */
export class ViewState {
  readonly operators: Operators;
  readonly storage: StorageClient;
  /** The epoch of the last checkpoint. */
  epoch: Epoch = 0;
  private objects: number;

  constructor(
    private readonly env: Env,
    private readonly opening: Opening,
  ) {
    this.operators = new Operators(opening.view.plan);
    this.storage = new StorageClient(env.spec);
    this.objects = opening.state.length;
  }

  /** The paths of the objects that `load` needs. */
  get paths(): readonly string[] {
    const { state } = this.opening;
    return state.length === 0 || this.cursorPath === null ? state : [...state, this.cursorPath];
  }

  load(objects: readonly StateObject[], ctx: ActorContext): Cursor {
    const { actor, view } = this.opening;
    const epochs: Epoch[] = [];
    for (const [name, table] of this.operators.tables) {
      for (const change of tableIn(objects, name)) table.add(change);
      table.takeDirty();
      epochs.push(objects.findLast(({ tables }) => tables.some((each) => each.name === name))?.epoch ?? 0);
    }
    const last = objects.at(-1);
    if (last === undefined) this.operators.begin();
    this.epoch = epochs[0] ?? 0;
    const tables = [...this.operators.tables.keys(), 'cursor'];
    ctx.trace({
      kind: 'stream.opened',
      stream: this.env.spec.id,
      view: view.name,
      actor,
      tables,
      epochs: [...epochs, last?.epoch ?? 0],
    });
    return last?.cursor ?? { position: view.plan.inputs.map(() => null), offsets: [] };
  }

  /** Starts to upload the changes since the last checkpoint. */
  save(epoch: Epoch, cursor: Cursor, ctx: ActorContext): Omit<Upload, 'workUs' | 'left'> {
    const { actor, view } = this.opening;
    const { rows } = this.operators;
    const previousEpoch = this.epoch;
    const isFullObject = previousEpoch === 0 || this.objects % ctx.limit('stream.object-chain') === 0;
    ctx.sometimes('limit.stream.object-chain', isFullObject && previousEpoch !== 0);
    const path = `${view.name}/${actor}-${this.objects++}-epoch-${epoch}.json`;
    const log = rows.dirty.all;
    const tables = [...this.operators.tables].map(([name, table]) => ({
      name,
      changes: table.takeDirty(),
      whole: isFullObject ? table.all : null,
    }));
    if (this.cursorPath !== null) this.storage.put(this.cursorPath, { epoch, cursor, tables: [] }, ctx);
    this.storage.put(path, { epoch, cursor, tables }, ctx);
    this.epoch = epoch;
    const logBytes = log.length === 0 ? 0 : JSON.stringify(log).length;
    return {
      path,
      whole: isFullObject,
      prev: previousEpoch,
      position: cursor.position,
      changes: log.length,
      logBytes,
      rows: rows.count,
      digest: rows.digest,
    };
  }

  /**
   * The path at which a table saves its Kafka offsets apart from its state, like a consumer with auto-commit. Null unless the rule
   * R-STREAM-CURSOR is off.
   */
  private get cursorPath(): string | null {
    const { view } = this.opening;
    return isTable(view) && !ruleOn(this.env.rules, 'R-STREAM-CURSOR') ? `${view.name}/cursor.json` : null;
  }
}
