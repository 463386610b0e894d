import { typedActionText } from '../../model/actions/raw.ts';
import { computeNodeNumberOf } from '../../model/ids.ts';
import { isGlobalBarrier, nameOfSpan, qualifiedTableName, ddlVerbOf } from '../../model/catalogue.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { processName } from '../base/server-name.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import {
  disasterProtocolSteps,
  recoveryProtocolSteps,
  slowViewProtocolSteps,
  unregisterNodeProtocolSteps,
} from './design-steps.ts';
import { isSlowView } from './design-verbs/views.ts';
import {
  expectedProtocolStep,
  firstEventSinceCommand,
  hasHappened,
  protocolStepIfFound,
} from './command-data.ts';
import type { CommandNarrationData, ProtocolStep } from './command-data.ts';
import { shortenedAnswer } from './shortened-answer.ts';
import { describeFaultStart, describeFaultHeal } from './describe-fault.ts';
import { describeMessageFault, messageFaultProtocolSteps } from './message-steps.ts';
import { processLink, zoneLink } from './names.ts';
import { clusterRecoveryProtocolSteps } from './outage-steps.ts';
import {
  membershipProtocolSteps,
  mergeEventsOf,
  mergeProtocolSteps,
  splitEventsOf,
  splitProtocolSteps,
  leaderTransferEventsOf,
  leaderTransferProtocolSteps,
} from './region-steps.ts';
import { describeTxnStatement, txnStatementProtocolSteps } from './txn-steps.ts';
import { captureJoinProtocolSteps, spanMoveEventsOf, spanMoveProtocolSteps } from './span-steps.ts';
import { slowedTestWrite, describeWriteReply } from './write-steps.ts';

/** The functions that narrate one kind of action. */
interface Narration<A> {
  /** Returns what was done, as the predicate of a sentence: "killed capture B". The text must be true at `evidence.now`. */
  opening(action: A, data: CommandNarrationData): string;
  steps(action: A, data: CommandNarrationData): ProtocolStep[];
  /** Returns the system's answer, for an action that is a request, such as a read. */
  reply?(action: A, data: CommandNarrationData): TimedReply | undefined;
  /** Returns when the action was complete. Only actions whose duration is reported have this method. */
  doneAt?(action: A, data: CommandNarrationData): SimTime | undefined;
}

interface TimedReply {
  readonly at: SimTime;
  readonly words: string;
}

const actions = () => say.story.actions;
const whatFollows = (_: unknown, data: CommandNarrationData): ProtocolStep[] =>
  clusterRecoveryProtocolSteps(data);

/** The default narration, which quotes the action's own text: "chose to restart every store, one after the other". */
const DEFAULT_NARRATION: Narration<unknown> = {
  opening: (_, { words }) => actions().chose(words),
  steps: whatFollows,
};
const askedPd = (_: unknown, { words }: CommandNarrationData): string => actions().askedPd(words);
const MEMBERSHIP = { opening: askedPd, steps: membershipProtocolSteps };

/** Finds the answer to a typed operation by its text, since an earlier operation may be answered after this one was sent. */
const answerTo = (action: Action, data: CommandNarrationData) =>
  firstEventSinceCommand(data, 'client.answered', { typed: typedActionText(action) });

/** The narration of an operation that was typed for a client. Its text is the user's, and is not searched for server names. */
const TYPED_OP_NARRATION: Narration<Action> = {
  opening: (_, { words }) => actions().sent(words),
  steps: (action, data) => [expectedProtocolStep(say.story.steps.answered, answerTo(action, data))],
  reply(action, data) {
    const answerEvent = answerTo(action, data);
    return (
      answerEvent && {
        at: answerEvent.at,
        words: say.story.answer(tell(shortenedAnswer(answerEvent.answer), namesOf(data.frame))),
      }
    );
  },
};

const WRITE_NARRATION: Narration<Action> = {
  ...TYPED_OP_NARRATION,
  reply: (action, data) => describeWriteReply(data) ?? TYPED_OP_NARRATION.reply?.(action, data),
};

const MESSAGE_FAULT_NARRATION: Narration<ActionOf['dropMessage' | 'delayMessage']> = {
  opening: (action, data) => describeMessageFault(action, data) ?? DEFAULT_NARRATION.opening(action, data),
  steps: messageFaultProtocolSteps,
};

const STATEMENT = { opening: describeTxnStatement, steps: txnStatementProtocolSteps };

/** The narration of a disaster-recovery tool. The result of a recovery is described elsewhere, from the frame, together with its disaster. */
const RECOVERY_TOOL_NARRATION: Narration<unknown> = {
  ...DEFAULT_NARRATION,
  reply(_, data) {
    const failureEvent =
      firstEventSinceCommand(data, 'recovery.refused') ?? firstEventSinceCommand(data, 'recovery.failed');
    if (failureEvent !== undefined)
      return { at: failureEvent.at, words: say.story.failed(tell(failureEvent.reason, namesOf(data.frame))) };
    const meta = firstEventSinceCommand(data, 'redo.meta-read');
    if (meta !== undefined) return { at: meta.at, words: say.story.redoReaches(meta.resolved) };
    const copyEvent =
      firstEventSinceCommand(data, 'backup.ended') ?? firstEventSinceCommand(data, 'backup.restored');
    return (
      copyEvent && { at: copyEvent.at, words: say.story.copiedKeys(copyEvent.keys, copyEvent.at - data.at) }
    );
  },
};

function signal(verb: 'killed' | 'froze'): Narration<{ readonly process: ProcessId }> {
  return {
    opening: ({ process }) => actions()[verb](processLink(process)),
    steps: ({ process }, data) => stops(verb === 'killed' ? 'dies' : 'freezes', [process], data),
  };
}

/** Returns the steps of a graceful shutdown. Nobody waits for an election or a lease, so those steps are not expected. */
function shutsDown(process: ProcessId, data: CommandNarrationData): ProtocolStep[] {
  const { steps } = say.story;
  const name = processName(process);
  const exit = firstEventSinceCommand(data, 'process.crashed', { process });
  const transfer = firstEventSinceCommand(
    data,
    'raft.transfer-started',
    ({ store, at }) => `store-${store}` === process && at <= (exit?.at ?? Infinity),
  );
  const recovery = clusterRecoveryProtocolSteps(data, process.startsWith('capture-') ? [process] : []);
  return [
    expectedProtocolStep(steps.signsOff(name), data),
    ...[
      ...protocolStepIfFound(steps.leadersLeave, transfer),
      expectedProtocolStep(steps.exits, exit),
      ...recovery.filter(({ words }) => words !== steps.leaseRunsOut),
    ].sort((a, b) => (a.at ?? Number.MAX_VALUE) - (b.at ?? Number.MAX_VALUE)),
  ];
}

function stops(
  how: 'dies' | 'freezes',
  processes: readonly ProcessId[],
  data: CommandNarrationData,
): ProtocolStep[] {
  const [only] = processes.length === 1 ? processes : [];
  if (only === undefined) return clusterRecoveryProtocolSteps(data, processes);
  // Name a compute node only by its number in the protocol step. The narration's sentence already names its streaming cluster, or says that
  // the node stopped in all clusters.
  const node = computeNodeNumberOf(only);
  const name = node === undefined ? processName(only) : say.story.node(node);
  return [
    expectedProtocolStep(say.story.steps[how](name), data),
    ...clusterRecoveryProtocolSteps(data, processes),
  ];
}

function inZone(zone: string, { frame }: CommandNarrationData): readonly ProcessId[] {
  return frame.processes.flatMap((row) => (row.az === zone ? [row.id] : []));
}

function cutZoneOf({ fault, with: given }: ActionOf['fault']): string | null {
  return fault === 'partition-az' ? String(given['az']) : null;
}

function ddlSteps({ op }: ActionOf['ddl'], data: CommandNarrationData): ProtocolStep[] {
  const { steps } = say.story;
  const version = firstEventSinceCommand(data, 'ddl.submitted')?.version;
  const ddlEventOf = (kind: `ddl.${'done' | 'pulled' | 'sent' | 'finished'}`) =>
    firstEventSinceCommand(data, kind, { version });
  return [
    expectedProtocolStep(steps.jobCommits, ddlEventOf('ddl.done')),
    expectedProtocolStep(steps.barsTables(isGlobalBarrier(op)), ddlEventOf('ddl.pulled')),
    expectedProtocolStep(steps.ddlSent, ddlEventOf('ddl.sent')),
    expectedProtocolStep(steps.ddlDone, ddlEventOf('ddl.finished')),
  ];
}

/** The narration of every kind of action. A kind without an entry does not compile. */
const NARRATIONS: { readonly [K in ActionKind]: Narration<ActionOf[K]> } = {
  splitRegion: {
    opening(action, data) {
      const hasSplit = hasHappened(splitEventsOf(action, data).cut, data);
      if (action.key !== undefined) return actions().splitAt(action.region, action.key, hasSplit);
      if (!hasSplit) return actions().askedToSplit(action.region);
      return actions().split(action.region, slowedTestWrite(data) !== undefined);
    },
    steps: splitProtocolSteps,
    doneAt: (action, data) => splitEventsOf(action, data).ready?.at,
  },
  mergeRegion: {
    opening(action, data) {
      const { closed } = mergeEventsOf(action, data);
      if (hasHappened(closed, data)) return actions().merged(action.region, closed.region);
      return actions().askedToMerge(action.region, action.target ?? null);
    },
    steps: mergeProtocolSteps,
    doneAt: (action, data) => mergeEventsOf(action, data).ready?.at,
  },
  transferLeader: {
    opening: (action, data) =>
      actions()[hasHappened(leaderTransferEventsOf(action, data).elected, data) ? 'moved' : 'askedToMove'](
        action.region,
        action.store,
      ),
    steps: leaderTransferProtocolSteps,
    doneAt: (action, data) => leaderTransferEventsOf(action, data).ready?.at,
  },
  addPeer: MEMBERSHIP,
  removePeer: MEMBERSHIP,
  movePeer: MEMBERSHIP,

  removeOperator: DEFAULT_NARRATION,
  labelStore: DEFAULT_NARRATION,
  placeLeaders: { opening: askedPd, steps: whatFollows },
  pdScheduler: DEFAULT_NARRATION,
  pdConfig: DEFAULT_NARRATION,
  deleteStore: { opening: askedPd, steps: whatFollows },
  cancelDeleteStore: { opening: askedPd, steps: whatFollows },
  evictLeader: { opening: askedPd, steps: whatFollows },
  removeFailedStores: { opening: askedPd, steps: whatFollows },
  addStore: {
    opening: ({ az: zone }, data) => say.balance.added(zoneLink(zone, data)),
    steps: whatFollows,
  },
  storeConfig: DEFAULT_NARRATION,
  rollingRestart: DEFAULT_NARRATION,
  loseDisk: {
    opening: ({ store }) => actions().lostDisk(store),
    steps: ({ store }, data) => stops('dies', [`store-${store}`], data),
  },

  kill: signal('killed'),
  terminate: {
    opening: ({ process }) => actions().terminated(processLink(process)),
    steps: ({ process }, data) => shutsDown(process, data),
  },
  pause: signal('froze'),
  restart: {
    opening: ({ process }) => actions().restarted(processLink(process)),
    steps: ({ process }, data) => [
      ...protocolStepIfFound(
        say.story.steps.registers,
        firstEventSinceCommand(data, 'capture.registered', { process }),
      ),
      ...clusterRecoveryProtocolSteps(data),
    ],
  },
  resume: { opening: ({ process }) => actions().thawed(processLink(process)), steps: whatFollows },
  killAz: {
    opening: ({ az: zone }, data) => actions().cutPower(zoneLink(zone, data)),
    steps: ({ az: zone }, data) => clusterRecoveryProtocolSteps(data, inZone(zone, data)),
  },
  restartAz: {
    opening: ({ az: zone }, data) => actions().restoredPower(zoneLink(zone, data)),
    steps: whatFollows,
  },

  put: WRITE_NARRATION,
  delete: WRITE_NARRATION,
  get: TYPED_OP_NARRATION,
  read: TYPED_OP_NARRATION,
  setReads: DEFAULT_NARRATION,
  txnBegin: STATEMENT,
  txnUpdate: STATEMENT,
  txnCommit: STATEMENT,
  txnRollback: STATEMENT,
  cas: TYPED_OP_NARRATION,
  batchPut: TYPED_OP_NARRATION,
  batchGet: TYPED_OP_NARRATION,
  batchDelete: TYPED_OP_NARRATION,
  scan: TYPED_OP_NARRATION,

  createChangefeed: {
    opening: ({ changefeed }) => actions().createdChangefeed(changefeed),
    steps: whatFollows,
  },
  pauseChangefeed: {
    opening: ({ changefeed }) => actions().pausedChangefeed(changefeed),
    steps: whatFollows,
  },
  resumeChangefeed: {
    opening: ({ changefeed }) => actions().resumedChangefeed(changefeed),
    steps: whatFollows,
  },
  removeChangefeed: {
    opening: ({ changefeed }) => actions().removedChangefeed(changefeed),
    steps: whatFollows,
  },
  updateChangefeed: {
    opening: (action, data) =>
      action.workerCount === undefined
        ? DEFAULT_NARRATION.opening(action, data)
        : actions().setWorkers(action.workerCount),
    steps: whatFollows,
  },
  splitSpans: DEFAULT_NARRATION,
  moveSpan: {
    opening(action, data) {
      const { began, done } = spanMoveEventsOf(action, data);
      const table = began && nameOfSpan(data.frame.tables?.catalogue, began.span);
      return actions()[hasHappened(done, data) ? 'movedSpan' : 'askedToMoveSpan'](
        table ?? null,
        processLink(action.to),
      );
    },
    steps: spanMoveProtocolSteps,
  },
  drainCapture: DEFAULT_NARRATION,
  addCapture: {
    opening: ({ az: zone }, data) => actions().addedCapture(zoneLink(zone, data)),
    steps: captureJoinProtocolSteps,
  },
  ddl: {
    opening: ({ op, table, to }) =>
      actions().ranDdl(
        ddlVerbOf(op),
        qualifiedTableName(table) + (to === undefined ? '' : ` → ${qualifiedTableName(to)}`),
      ),
    steps: ddlSteps,
  },
  resignOwner: DEFAULT_NARRATION,
  resignPd: DEFAULT_NARRATION,

  fault: {
    opening: describeFaultStart,
    steps(action, data) {
      const zone = cutZoneOf(action);
      // Show only the cluster's recovery. Captures in the isolated zone also lose their spans, but a second row of protocol steps would not
      // fit.
      return clusterRecoveryProtocolSteps(data, zone === null ? [] : inZone(zone, data));
    },
  },
  heal: { opening: (_, data) => describeFaultHeal(data), steps: whatFollows },
  reroll: { ...DEFAULT_NARRATION, steps: () => [] },
  expectRecovery: DEFAULT_NARRATION,
  continueRun: DEFAULT_NARRATION,
  setLoad: {
    opening: ({ times }, data) =>
      times > 0 && wasLoadPaused(data) ? say.load.resumed(times) : say.load.did(times),
    steps: () => [],
  },
  hotRegion: DEFAULT_NARRATION,
  dropMessage: MESSAGE_FAULT_NARRATION,
  delayMessage: MESSAGE_FAULT_NARRATION,
  duplicateMessage: DEFAULT_NARRATION,

  disaster: { opening: () => actions().destroyedUpstream, steps: disasterProtocolSteps },
  switchover: { ...RECOVERY_TOOL_NARRATION, steps: () => [] },
  recover: { ...RECOVERY_TOOL_NARRATION, steps: recoveryProtocolSteps },
  redoMeta: RECOVERY_TOOL_NARRATION,
  backup: RECOVERY_TOOL_NARRATION,
  restore: RECOVERY_TOOL_NARRATION,

  sql: {
    opening: ({ text }) => actions().sent(text),
    steps: ({ text }, data) => [
      expectedProtocolStep(say.story.steps.sent, data),
      expectedProtocolStep(
        say.story.steps.answered,
        firstEventSinceCommand(data, 'stream.answered', { text }),
      ),
      // A SELECT changes nothing, so a later restart of the cluster is not one of its steps.
      ...(/^\s*select\b/i.test(text) ? [] : clusterRecoveryProtocolSteps(data)),
    ],
    reply({ text }, data) {
      const answerEvent = firstEventSinceCommand(data, 'stream.answered', { text });
      if (answerEvent === undefined) return undefined;
      const answerText = tell(answerEvent.says, namesOf(data.frame));
      const isOneOfMany = data.frame.streams.length > 1;
      return {
        at: answerEvent.at,
        words: isOneOfMany
          ? say.story.answerOf(answerEvent.stream, answerText)
          : say.story.answer(answerText),
      };
    },
  },
  slowView: {
    opening: (action) => actions()[isSlowView(action) ? 'slowedView' : 'spedUpView'](action.view),
    steps: slowViewProtocolSteps,
  },
  failActor: {
    opening: ({ view }) => actions().failedView(view),
    steps: (_, data) => [
      expectedProtocolStep(say.story.steps.actorFails, data),
      ...clusterRecoveryProtocolSteps(data),
    ],
  },
  failUpload: DEFAULT_NARRATION,
  unregisterNode: {
    opening: ({ process }) => actions().unregistered(processLink(process)),
    steps: unregisterNodeProtocolSteps,
  },
  failCommit: DEFAULT_NARRATION,
};

/** Returns an action's opening text, steps, reply and completion time, from its entry in `NARRATIONS`. */
export function narrateAction(action: Action, data: CommandNarrationData) {
  return apply(action.do, action, data);
}

function apply<K extends ActionKind>(kind: K, action: ActionOf[K], data: CommandNarrationData) {
  const narration = NARRATIONS[kind];
  return {
    opening: narration.opening(action, data),
    steps: narration.steps(action, data),
    reply: narration.reply?.(action, data),
    doneAt: narration.doneAt?.(action, data),
  };
}

/** True if the load was paused when the command was given, as it is during a skipped wait. */
function wasLoadPaused({ marks, at }: CommandNarrationData): boolean {
  const says = marks?.findLast((mark) => mark.at < at && mark.says[0] === 'do.set-load')?.says;
  return says?.[1] === 0;
}
