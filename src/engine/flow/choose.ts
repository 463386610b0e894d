import type { MessageFlowSpec } from '../../model/flow.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { ProposedEntry } from '../experiment/write-steps.ts';
import { messageSummarizer } from './content.ts';
import { entitiesNamedIn, valuesAtFieldPath } from './named-entities.ts';
import { messagePartsOf } from './parts.ts';
import type { MessagePart } from './parts.ts';
import type { RecordedQueueItem } from './recorder.ts';
import type { MessageFlowScope } from './scope.ts';

/**
 * Chooses the messages to draw for a command, by one rule for all kinds of action. Causal chains alone would mislead, because a store's
 * poll is caused by whichever message armed it. Matching the command's Regions, spans or key alone would include every heartbeat about
 * them. So the rule combines both.
 */
export function chooseMessagesToDraw(
  items: readonly RecordedQueueItem[],
  subject: MessageFlowScope,
  anchors: readonly TraceRecord[],
  from: SimTime,
  to: SimTime,
  testWrite?: MessageFlowSpec['testWrite'],
): MessagePart[] {
  const choice = new Choice(items, subject, from);
  for (const { item } of anchors) {
    choice.addCauses(item, true);
    choice.addEffects(item);
  }
  choice.addFirstOfEachLabel(to);
  for (const process of new Set(anchors.map(({ by }) => by))) choice.addNewRoutines(process, to);
  choice.addReplies(to);
  choice.addCopies(subject.learners ?? []);
  choice.addVotes();
  if (testWrite !== undefined) choice.addAttempts(testWrite.key);
  choice.settleErrors();
  return withoutStrays(choice.parts);
}

/**
 * Chooses every message that a process sends or receives, except its look-ups of timestamps and routes. That suits a tool which does nothing
 * but carry out the command.
 */
export function chooseMessagesOfProcesses(
  items: readonly RecordedQueueItem[],
  subject: MessageFlowScope,
  processes: readonly ProcessId[],
  from: SimTime,
  to: SimTime,
): MessagePart[] {
  const choice = new Choice(items, subject, from);
  choice.addMatching((part) => part.at <= to && [part.from, part.to].some((id) => processes.includes(id)));
  return choice.parts.filter(({ kind }) => !/^pd\.(tso|scan-regions)/.test(kind));
}

/**
 * Chooses the messages that show a change of a store's replication agent: the leader's next log entry, with its copies and acks. The change
 * itself is not caused by any message.
 */
export function chooseMessagesOfNewRoute(
  items: readonly RecordedQueueItem[],
  subject: MessageFlowScope,
  { region, to }: EventOf<'raft.agent-changed'>,
  changedAt: SimTime,
): MessagePart[] {
  const choice = new Choice(items, subject, changedAt);
  choice.addFirstAppend(region, `store-${to}`, changedAt);
  choice.addCopies(subject.learners ?? []);
  return choice.parts;
}

/**
 * Chooses the messages of the transaction with a given start ts: its client's requests and their replies, the resulting log entries, and
 * the timestamps that it waits for.
 */
export function chooseMessagesOfTxn(
  items: readonly RecordedQueueItem[],
  subject: MessageFlowScope,
  anchors: readonly TraceRecord[],
  startTs: Ts,
  from: SimTime,
): MessagePart[] {
  const choice = new Choice(items, subject, from);
  choice.addMatching((part) => startTsValuesIn(part).includes(startTs));
  choice.addTimestamps([...anchors.map(({ item }) => item), ...choice.parts.map(({ item }) => item.cause)]);
  choice.addReplies(Infinity);
  choice.addCopies(subject.learners ?? []);
  return withoutStrays(choice.parts);
}

/**
 * Chooses the messages of one write: each request of its client with the reply, and the appends and acks of the log entries that were
 * proposed for it. `records` are the trace records that name the write's request.
 */
export function chooseMessagesOfWrite(
  items: readonly RecordedQueueItem[],
  subject: MessageFlowScope,
  request: number,
  records: readonly TraceRecord[],
  [from, to]: readonly [SimTime, SimTime],
): MessagePart[] {
  const choice = new Choice(items, subject, from);
  choice.addMatching(
    ({ family, item, at }) =>
      family === 'client' &&
      at <= to &&
      valuesAtFieldPath(item.sent?.delivery.message, 'request').includes(request),
  );
  for (const { event } of records)
    if ('region' in event && 'term' in event && 'index' in event) choice.addReplication(event, to);
  return choice.parts;
}

/**
 * Returns the start ts of each transaction that a message belongs to. Requests that check or resolve a lock are left out, since they carry
 * the start ts of another transaction.
 */
function startTsValuesIn({ kind, raft, item }: MessagePart): unknown[] {
  const changes = valuesAtFieldPath(raft?.message, 'entries', 'data', 'changes');
  if (raft !== null)
    return [...valuesAtFieldPath(changes, 'startTs'), ...valuesAtFieldPath(changes, 'lock', 'startTs')];
  const field = /^kv\.detect(-response)?$/.test(kind) ? 'waiterTs' : 'startTs';
  return /^kv\.(?!check|resolve)/.test(kind) ? valuesAtFieldPath(item.sent?.delivery.message, field) : [];
}

const isUnrelated = ({ names }: MessagePart) => names === 'other-key' || names === 'other-region';
const isReply = ({ kind }: MessagePart) => kind.endsWith('-response');
const isReplyTo = (reply: MessagePart, request: MessagePart) =>
  reply.call !== undefined &&
  reply.call === request.call &&
  reply.from === request.to &&
  reply.to === request.from;
const isVoteReply = ({ raft }: MessagePart) => raft?.message.type.endsWith('VoteResp') === true;
const isVoteReplyTo = (reply: MessagePart, request: MessagePart) =>
  reply.raft?.group === request.raft?.group &&
  reply.raft?.message.type === `${request.raft?.message.type}Resp` &&
  reply.from === request.to &&
  reply.to === request.from &&
  request.dueAt <= reply.at;
const isAppend = ({ raft, isSilent }: MessagePart) => !isSilent && (raft?.message.entries.length ?? 0) > 0;
const isAck = ({ label }: MessagePart) => label === 'MsgAppResp';
const isError = ({ content }: MessagePart) => content.what === 'error';
/** The newest entry that an append carries, or that an ack confirms. */
const entryOf = ({ raft }: MessagePart) =>
  `${raft?.group} ${raft?.message.entries.at(-1)?.index ?? raft?.message.index}`;

/**
 * True if `timer` processes this message. A store's poll reads Raft messages, a capture's tick reads any message, and other timers read
 * none.
 */
function reads(timer: string, { kind }: MessagePart): boolean {
  return timer === 'poll' ? kind.startsWith('raft.') : timer.startsWith('ticdc.');
}

class Choice {
  private readonly items = new Map<number, RecordedQueueItem>();
  private readonly effects = new Map<number, RecordedQueueItem[]>();
  private readonly partsBySeq = new Map<number, readonly MessagePart[]>();
  private readonly all: readonly MessagePart[];
  /** The messages that name the command's Regions, spans or key, except periodic messages and Region heartbeats. */
  private readonly relevant: readonly MessagePart[];
  private readonly chosenParts = new Set<MessagePart>();
  private readonly visited = new Set<number>();

  constructor(
    items: readonly RecordedQueueItem[],
    subject: MessageFlowScope,
    private readonly from: SimTime,
  ) {
    const summarize = messageSummarizer(subject.spans);
    for (const item of items) {
      this.items.set(item.seq, item);
      this.partsBySeq.set(item.seq, messagePartsOf(item, subject, summarize));
      const siblings = this.effects.get(item.cause);
      if (siblings === undefined) this.effects.set(item.cause, [item]);
      else siblings.push(item);
    }
    this.all = items.flatMap((item) => this.partsIn(item));
    this.relevant = this.all.filter(
      (part) => part.names === 'subject' && !part.isRoutine && part.kind !== 'pd.region-heartbeat',
    );
  }

  /** The chosen messages, in the order in which they were sent. */
  get parts(): MessagePart[] {
    return this.all
      .filter((part) => this.chosenParts.has(part) && part.at >= this.from && !part.isSilent)
      .sort((a, b) => a.at - b.at || a.item.seq - b.item.seq);
  }

  /**
   * Adds to the diagram the messages that led to a queue item. `isOwn` is true if the item itself is known to belong to the command that
   * the diagram shows.
   */
  addCauses(seq: number, isOwn = false): void {
    // Iterate rather than recurse, since a chain can be longer than the stack is deep.
    let item = this.items.get(seq);
    for (let isFirst = isOwn; item !== undefined && !this.visited.has(item.seq); isFirst = false) {
      this.visited.add(item.seq);
      item = this.visit(item, isFirst) ? this.items.get(item.cause) : undefined;
    }
  }

  /**
   * Adds to the diagram the messages that a process sends while it handles queue item `seq`, except periodic ones and those about other
   * keys or Regions. A tick sends many, so from a tick only those that name the command's Regions, spans or key are added.
   */
  addEffects(seq: number): void {
    const isTick = (this.items.get(seq)?.timer ?? 'poll') !== 'poll';
    for (const effect of this.effects.get(seq) ?? []) {
      if (effect.sent === null && effect.timer === null) this.addEffects(effect.seq);
      for (const part of this.partsIn(effect)) {
        if (part.names !== 'subject' && (isUnrelated(part) || isTick || part.isRoutine)) continue;
        this.take(part);
        if (part.kind === 'cdc.events') this.addCauses(effect.seq);
      }
    }
  }

  /**
   * Adds to the diagram, for each message label not drawn yet, the first message that names the command's Regions, spans or key. Following
   * causes alone would miss some, because queues and ticks break the chain.
   */
  addFirstOfEachLabel(to: SimTime): void {
    const labels = new Set(this.parts.map(({ label }) => label));
    for (const part of this.relevant) {
      if (part.at < this.from || part.at > to || labels.has(part.label)) continue;
      // A refused append tells nothing without the probing around it.
      if (part.raft?.message.type === 'MsgAppResp' && part.raft.message.reject) continue;
      labels.add(part.label);
      this.take(part);
      if (part.call !== undefined) this.addCauses(part.item.seq);
    }
  }

  /**
   * Adds to the diagram the first round, with replies, of a periodic message that a process only began to send after the command, such as a
   * new owner's heartbeat. A message that appears within two periods of the command counts as not new.
   */
  addNewRoutines(process: ProcessId, to: SimTime): void {
    const sentParts = this.all.filter(
      (part) =>
        part.from === process && part.to !== process && part.isRoutine && !part.isSilent && !isReply(part),
    );
    for (const kind of new Set(sentParts.map((part) => part.kind))) {
      const [first, ...later] = sentParts.filter((part) => part.kind === kind);
      const secondPart = later.find((part) => part.to === first?.to && part.at > first.at);
      if (first === undefined || secondPart === undefined) continue;
      if (first.at > to || first.at - this.from <= 2 * (secondPart.at - first.at)) continue;
      for (const request of [first, ...later].filter(({ at }) => at === first.at)) {
        this.chosenParts.add(request);
        const reply = this.all.find(
          (part) =>
            part.kind === `${kind}-response` &&
            part.from === request.to &&
            part.to === process &&
            part.at >= request.dueAt,
        );
        if (reply !== undefined && reply.at <= to) this.chosenParts.add(reply);
      }
    }
  }

  /** Adds to the diagram the first reply to each request that it draws, unless the reply is periodic or is sent after `to`. */
  addReplies(to: SimTime): void {
    for (const request of this.parts.filter((part) => part.call !== undefined && !isReply(part))) {
      const reply = this.replyTo(request);
      if (reply !== undefined && reply.at <= to && !reply.isRoutine) this.chosenParts.add(reply);
    }
  }

  /** Adds to the diagram the append that brings `process` the Region's first new entry after `since`, and its ack. */
  addFirstAppend(region: RegionId, process: ProcessId, since: SimTime): void {
    const parts = this.all.filter((part) => part.raft?.group === region);
    const earlierEntries = new Set(parts.filter((part) => isAppend(part) && part.at < since).map(entryOf));
    const append = parts.find(
      (part) =>
        isAppend(part) && part.to === process && part.at > since && !earlierEntries.has(entryOf(part)),
    );
    const ack =
      append && parts.find((part) => isAck(part) && part.from === process && part.at >= append.dueAt);
    for (const part of [append, ack]) if (part !== undefined) this.chosenParts.add(part);
  }

  /** Adds to the diagram the first append that brings each follower a log entry by `to`, and its ack. */
  addReplication({ region, term, index }: ProposedEntry, to: SimTime): void {
    const parts = this.all.filter(({ raft, at }) => raft?.group === region && at <= to);
    const appends = parts.filter(({ raft }) =>
      raft?.message.entries.some((entry) => entry.index === index && entry.term === term),
    );
    for (const [append] of Map.groupBy(appends, (part) => part.to).values()) {
      const ack = parts.find(
        (part) => isAck(part) && part.from === append?.to && (part.raft?.message.index ?? 0) >= index,
      );
      for (const part of [append, ack]) if (part !== undefined) this.chosenParts.add(part);
    }
  }

  addMatching(isWanted: (part: MessagePart) => boolean): void {
    for (const part of this.all) if (isWanted(part)) this.chosenParts.add(part);
  }

  /** Adds to the diagram those of the queue items `seqs` that bring timestamps from PD, with their requests. */
  addTimestamps(seqs: readonly number[]): void {
    for (const reply of seqs.flatMap((seq) => this.partsBySeq.get(seq) ?? []))
      if (reply.kind === 'pd.tso-response') this.chosenParts.add(reply).add(this.requestOf(reply) ?? reply);
  }

  /** Adds to the diagram each attempt of a client to write `key`, with its reply. */
  addAttempts(key: string): void {
    for (const part of this.all) {
      if (part.kind !== 'raw.write' || part.family !== 'client') continue;
      if (!entitiesNamedIn(part.item.sent?.delivery.message ?? {}).keys.includes(key)) continue;
      this.chosenParts.add(part).add(this.replyTo(part) ?? part);
    }
  }

  /**
   * A lane that ends on an error would suggest that its process never recovered. If it did, its recovery is drawn. A capture is left out
   * instead if another one shows the same recovery.
   */
  settleErrors(): void {
    const isScanDone = ({ label }: MessagePart) => label === 'initialized';
    for (const process of new Set(this.parts.filter(isError).map(({ to }) => to))) {
      const processParts = this.parts.filter(({ from, to }) => from === process || to === process);
      const error = processParts.findLast(isError);
      if (error === undefined) continue;
      const isRecovery = (part: MessagePart) =>
        part.to === process &&
        part.at > error.at &&
        (error.kind === 'cdc.events'
          ? isScanDone(part) && part.names === 'subject'
          : part.kind === error.kind && part.call === error.call && !isError(part));
      const recovery = this.all.find(isRecovery);
      if (recovery === undefined || processParts.some(isRecovery)) continue;
      if (isScanDone(recovery) && !processParts.some(isScanDone) && this.parts.some(isScanDone))
        for (const part of processParts) this.chosenParts.delete(part);
      else this.chosenParts.add(recovery).add(this.requestOf(recovery) ?? recovery);
    }
  }

  /**
   * For each Raft append that the diagram draws, adds the messages that bring the same entry to the other replicas, and the first ack of a
   * voter. A learner's ack commits nothing.
   */
  addCopies(learners: readonly ProcessId[]): void {
    const appends = this.parts.filter(isAppend);
    for (const entry of new Set(appends.map(entryOf))) {
      const entryParts = this.all.filter((part) => part.raft !== null && entryOf(part) === entry);
      const servedProcesses = new Set(
        appends.filter((part) => entryOf(part) === entry).map((part) => part.to),
      );
      for (const copy of entryParts.filter((part) => isAppend(part) && part.outcome === 'arrives')) {
        if (!servedProcesses.has(copy.to)) this.chosenParts.add(copy);
        servedProcesses.add(copy.to);
      }
      const ack = entryParts.find((part) => isAck(part) && !learners.includes(part.from));
      if (ack !== undefined) this.chosenParts.add(ack);
    }
  }

  /** Completes each election in the diagram: adds its vote requests, and the grants up to a majority, or all answers if it was lost. */
  addVotes(): void {
    for (const reply of this.parts.filter(isVoteReply))
      this.chosenParts.add(this.all.findLast((request) => isVoteReplyTo(reply, request)) ?? reply);
    for (const { raft, from, at } of this.parts.filter(({ label }) => label.endsWith('Vote'))) {
      const isOfRound = (part: MessagePart, type: string) =>
        part.raft?.group === raft?.group && part.raft?.message.type === type && part.at >= at;
      const type = raft?.message.type ?? '';
      const requests = this.all.filter((part) => isOfRound(part, type) && part.from === from);
      const voteRequests = requests.filter((part) => part.at === at);
      const next = requests.find((part) => part.at > at)?.at ?? Infinity;
      const answers = this.all.filter(
        (part) => isOfRound(part, `${type}Resp`) && part.to === from && part.at < next,
      );
      const grants = answers.filter(({ label, outcome }) => label === 'yes' && outcome === 'arrives');
      // The candidate votes for itself.
      const grantsNeeded = Math.ceil(voteRequests.length / 2);
      for (const part of [
        ...voteRequests,
        ...(grants.length >= grantsNeeded ? grants.slice(0, grantsNeeded) : answers),
      ])
        this.chosenParts.add(part);
    }
  }

  /**
   * Adds to the diagram the messages of one queue item, while following causes backwards. Returns true if the item's own cause should be
   * followed too.
   */
  private visit(item: RecordedQueueItem, isOwn: boolean): boolean {
    const cause = this.items.get(item.cause);
    const { timer } = item;
    if (timer !== null) {
      // For a store's poll or a capture's tick, also follow the messages that arrived while its timer was pending, if they are about the
      // command's Regions, spans or key. They caused its work too.
      for (const part of this.relevant) {
        const isDueInBetween = (cause?.at ?? this.from) <= part.dueAt && part.dueAt <= item.at;
        if (part.to === item.process && part.outcome === 'arrives' && isDueInBetween && reads(timer, part))
          this.addCauses(part.item.seq);
      }
      // Stop following causes at a periodic timer, which only its own previous round caused, and at a client's think time.
      const armedBy = cause === undefined ? [] : this.partsIn(cause);
      return cause?.timer !== timer && timer !== 'user.next' && !armedBy.some(({ isRoutine }) => isRoutine);
    }
    if (item.sent === null) return true;
    const isWanted = (part: MessagePart) =>
      isOwn ? part.names !== 'other-region' || part.raft === null : !isUnrelated(part);
    const wantedParts = this.partsIn(item).filter(isWanted);
    const [first] = wantedParts;
    if (first === undefined) return false;
    const notableParts = wantedParts.filter(({ isRoutine }) => !isRoutine);
    for (const part of notableParts.length > 0 ? notableParts : [first]) this.take(part);
    // If the message is a reply, draw its request too, even if the chain of causes leads elsewhere.
    const request = this.requestOf(first);
    if (request !== undefined) this.addCauses(request.item.seq, true);
    return true;
  }

  /** Adds a message to those that are drawn, together with the other messages of the same broadcast. */
  private take(part: MessagePart): void {
    this.chosenParts.add(part);
    for (const sibling of (this.effects.get(part.item.cause) ?? []).flatMap((item) => this.partsIn(item)))
      if (sibling.label === part.label && sibling.to !== part.to && !isUnrelated(sibling))
        this.chosenParts.add(sibling);
  }

  private replyTo(request: MessagePart): MessagePart | undefined {
    return this.all.find((part) => isReply(part) && isReplyTo(part, request) && part.at >= request.dueAt);
  }

  private requestOf(reply: MessagePart): MessagePart | undefined {
    // The events of a subscription have its id too, but ask for nothing.
    return this.all.findLast(
      (part) => isReplyTo(reply, part) && part.dueAt <= reply.at && part.kind !== 'cdc.events',
    );
  }

  private partsIn({ seq }: RecordedQueueItem): readonly MessagePart[] {
    return this.partsBySeq.get(seq) ?? [];
  }
}

/**
 * Removes from a message diagram the replies whose request is not drawn, all acks but the first for each append, and a capture's reports
 * that repeat its last one.
 */
function withoutStrays(parts: readonly MessagePart[]): MessagePart[] {
  const unacked = new Set<string>();
  const reported = new Map<ProcessId, string>();
  return parts.filter((part) => {
    if (part.content.what === 'span') {
      if (part.kind === 'ticdc.heartbeat-response' && reported.get(part.from) === part.label) return false;
      reported.set(part.from, part.label);
    }
    if (isAppend(part)) unacked.add(`${part.to} ${part.from}`);
    if (isAck(part)) return unacked.delete(`${part.from} ${part.to}`);
    if (isVoteReply(part)) return parts.some((request) => isVoteReplyTo(part, request));
    return !isReply(part) || part.call === undefined || parts.some((request) => isReplyTo(part, request));
  });
}
