/** The cluster that interaction scripts run against. */
import { Rng } from '../../base/rng.ts';
import type { Config } from '../config.ts';
import { isLocalThread } from '../message.ts';
import { startNode, type RawNode } from '../raw-node.ts';
import { MemoryStorage } from '../storage.ts';
import {
  APPEND_THREAD,
  EMPTY_CONF_STATE,
  NONE,
  type Entry,
  type HardState,
  type Message,
  type MessageType,
  type PeerId,
  type Snapshot,
  type StepResult,
} from '../types.ts';
import { formatMessage, formatReady } from './format.ts';
import { Output } from './output.ts';

/** Settings a script may give a node. */
export type NodeOptions = Omit<Config, 'id' | 'rng' | 'storage' | 'logger'>;

/** Storage that keeps every past state of the state machine, and returns the newest when Raft asks for a snapshot. */
class HistoryStorage extends MemoryStorage {
  readonly history: Snapshot[];

  constructor(first: Snapshot) {
    super();
    this.history = [first];
  }

  newest(): Snapshot {
    return this.history[this.history.length - 1] as Snapshot;
  }

  override snapshot(): Snapshot | null {
    return this.newest();
  }
}

/** A peer with its storage and the work its storage threads have not done yet. */
export interface ScriptNode {
  readonly raw: RawNode;
  readonly storage: HistoryStorage;
  readonly options: NodeOptions;
  readonly appendWork: Message[];
  readonly applyWork: Message[];
}

/** A node whose incoming messages are to be delivered or dropped. */
export interface Recipient {
  readonly id: PeerId;
  readonly drop: boolean;
}

/** The nodes 1, 2, 3 … of a script, and one list of all messages in flight. */
export class Cluster {
  readonly nodes: ScriptNode[] = [];
  readonly output = new Output();
  private messages: Message[] = [];

  /** Returns the node with this id. Throws {@link ScriptError} if there is none. */
  node(id: PeerId): ScriptNode {
    const node = this.nodes[id - 1];
    if (node === undefined) throw new ScriptError(`no node ${id}`);
    return node;
  }

  /**
   * Adds a node with the next id. It starts from the snapshot `first`, or with an empty configuration if that is null. Throws {@link
   * ScriptError} if the snapshot's index is below 2.
   */
  addNode(options: NodeOptions, first: Snapshot | null): void {
    const id = this.nodes.length + 1;
    const storage = new HistoryStorage(
      first ?? { index: 0, term: 0, confState: EMPTY_CONF_STATE, data: null },
    );
    if (first !== null) {
      if (first.index <= 1) throw new ScriptError('index must be specified as > 1 due to bootstrap');
      storage.applySnapshot(first);
    }
    const rawNode = startNode({
      ...options,
      id,
      // The seed does not affect a script's output: a script that ticks up to an election timeout sets that timeout itself.
      rng: Rng.fromSeed(id),
      storage,
      logger: (level, text) => this.output.log(level, text),
    });
    this.nodes.push({ raw: rawNode, storage, options, appendWork: [], applyWork: [] });
  }

  /** Adds messages to the network. */
  queue(messages: readonly Message[]): void {
    this.messages.push(...messages);
  }

  /** Prints and handles a node's next Ready. */
  processReady(id: PeerId): void {
    const node = this.node(id);
    const ready = node.raw.ready();
    this.output.write(formatReady(ready));
    if (node.options.asyncStorageWrites === true) {
      for (const m of ready.messages) {
        if (!isLocalThread(m.to)) this.messages.push(m);
        else if (m.to === APPEND_THREAD) node.appendWork.push(m);
        else node.applyWork.push(m);
      }
      return;
    }
    persist(node, ready.hardState, ready.entries, ready.snapshot);
    apply(node, ready.committedEntries);
    this.queue(ready.messages);
    node.raw.advance();
  }

  /** Handles one message of a storage thread, and queues its responses. */
  processThread(id: PeerId, thread: 'append' | 'apply'): void {
    const node = this.node(id);
    const m = (thread === 'append' ? node.appendWork : node.applyWork).shift();
    if (m === undefined) {
      this.output.write(`no ${thread} work to perform`);
      return;
    }
    this.output.line('Processing:');
    this.output.line(formatMessage({ ...m, responses: [] }));
    if (thread === 'append') {
      const hasHardState = m.term !== 0 || m.vote !== NONE || m.commit !== 0;
      persist(
        node,
        hasHardState ? { term: m.term, vote: m.vote, commit: m.commit } : null,
        m.entries,
        m.snapshot,
      );
    } else {
      apply(node, m.entries);
    }
    this.output.line('Responses:');
    for (const response of m.responses) this.output.line(formatMessage(response));
    this.queue(m.responses);
  }

  /** Removes and returns the messages for `to`. Messages between a node and itself or its threads cannot be dropped. */
  private take(to: PeerId, type: MessageType | null, drop: boolean): Message[] {
    const isWanted = (m: Message): boolean =>
      m.to === to && !(drop && isLocalMessage(m)) && (type === null || m.type === type);
    const takenMessages = this.messages.filter(isWanted);
    if (takenMessages.length > 0) this.messages = this.messages.filter((m) => !isWanted(m));
    return takenMessages;
  }

  private hasMessages(id: PeerId): boolean {
    return this.messages.some((m) => m.to === id);
  }

  /** Delivers or drops the recipients' messages, and returns their number. */
  deliver(recipients: readonly Recipient[], type: MessageType | null): number {
    let count = 0;
    for (const { id, drop } of recipients) {
      for (const m of this.take(id, type, drop)) {
        count++;
        this.output.line(`${drop ? 'dropped: ' : ''}${formatMessage(m)}`);
        if (drop) continue;
        const problem = stepProblem(this.node(id).raw.step(m));
        if (problem !== null) this.output.line(problem);
      }
    }
    return count;
  }

  /** Runs the nodes `ids` in rounds until they have no work or messages left. */
  stabilize(ids: readonly PeerId[]): void {
    let isIdle = false;
    while (!isIdle) isIdle = this.playRound(ids);
  }

  /** Runs one round: Readies, then messages, then the storage threads. Returns true if there was nothing to do. */
  private playRound(ids: readonly PeerId[]): boolean {
    const printSection = (title: string, body: () => void): void => {
      this.output.line(`> ${title}`);
      this.output.indented(body);
    };
    let isIdle = true;
    for (const id of ids) {
      if (!this.node(id).raw.hasReady()) continue;
      isIdle = false;
      printSection(`${id} handling Ready`, () => this.processReady(id));
    }
    for (const id of ids) {
      if (!this.hasMessages(id)) continue;
      isIdle = false;
      printSection(`${id} receiving messages`, () => this.deliver([{ id, drop: false }], null));
    }
    for (const thread of ['append', 'apply'] as const) {
      for (const id of ids) {
        const { appendWork, applyWork } = this.node(id);
        const work = thread === 'append' ? appendWork : applyWork;
        if (work.length === 0) continue;
        isIdle = false;
        printSection(`${id} processing ${thread} thread`, () => {
          while (work.length > 0) this.processThread(id, thread);
        });
      }
    }
    return isIdle;
  }
}

/** A command that could not be carried out; its text is the command's output. */
export class ScriptError extends Error {
  override readonly name = 'ScriptError';
}

/** Returns the error text for a rejected message or proposal, or null for `ok`. */
export function stepProblem(result: StepResult): string | null {
  switch (result) {
    case 'ok':
      return null;
    case 'peer-not-found':
      return 'raft: cannot step as peer not found';
    case 'local-message':
      return 'raft: cannot step raft local message';
    default:
      return 'raft proposal dropped';
  }
}

function isLocalMessage(m: Message): boolean {
  return m.from === m.to || isLocalThread(m.from) || isLocalThread(m.to);
}

function persist(
  node: ScriptNode,
  hardState: HardState | null,
  entries: readonly Entry[],
  snapshot: Snapshot | null,
): void {
  if (hardState !== null) node.storage.setHardState(hardState);
  if (snapshot !== null) {
    if (entries.length > 0) throw new ScriptError("can't apply snapshot and entries at the same time");
    if (!node.storage.applySnapshot(snapshot))
      throw new ScriptError('requested index is older than the existing snapshot');
  } else {
    node.storage.append(entries);
  }
}

/** Applies entries to the scripts' state machine, which appends their data to one string and keeps all past states. */
function apply(node: ScriptNode, entries: readonly Entry[]): void {
  for (const entry of entries) {
    const previousSnapshot = node.storage.newest();
    const confState = entry.conf === null ? previousSnapshot.confState : node.raw.applyConfChange(entry.conf);
    const payload = entry.conf === null ? entry.data : entry.conf.context;
    const text = (previousSnapshot.data?.text ?? '') + (payload?.text ?? '');
    node.storage.history.push({
      index: entry.index,
      term: entry.term,
      confState,
      data: { bytes: text.length, text },
    });
  }
}
