import { typedActionText } from '../../model/actions/raw.ts';
import { isGlobalBarrier, nameOfSpan, qualifiedTableName, ddlVerbOf } from '../../model/catalogue.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { say, tell } from '../strings/index.ts';
import {
  disasterProtocolSteps,
  recoveryProtocolSteps,
  slowViewProtocolSteps,
  unregisterNodeProtocolSteps,
} from './design-steps.ts';
import { isSlowView, computeNodeNumberOf } from './design-verbs/views.ts';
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
import { withServerLinks, processLink, zoneLink } from './names.ts';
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
  opening(action: A, evidence: CommandNarrationData): string;
  steps(action: A, evidence: CommandNarrationData): ProtocolStep[];
  /** Returns the system's answer, for an action that is a request, such as a read. */
  reply?(action: A, evidence: CommandNarrationData): TimedReply | undefined;
  /** Returns when the action was complete. Only actions whose duration is reported have this method. */
  doneAt?(action: A, evidence: CommandNarrationData): SimTime | undefined;
}

export interface TimedReply {
  readonly at: SimTime;
  readonly words: string;
}

const actions = () => say.story.actions;
const whatFollows = (_: unknown, evidence: CommandNarrationData): ProtocolStep[] =>
  clusterRecoveryProtocolSteps(evidence);

/** The default narration, which quotes the action's own text: "chose to restart every store, one after the other". */
const CHOSEN: Narration<unknown> = {
  opening: (_, { words }) => actions().chose(withServerLinks(words)),
  steps: whatFollows,
};
const askedPd = (_: unknown, { words }: CommandNarrationData): string =>
  actions().askedPd(withServerLinks(words));
const MEMBERSHIP = { opening: askedPd, steps: membershipProtocolSteps };

/** Finds the answer to a typed operation by its text, since an earlier operation may be answered after this one was sent. */
const answerTo = (action: Action, evidence: CommandNarrationData) =>
  firstEventSinceCommand(evidence, 'client.answered', ({ typed }) => typed === typedActionText(action));

/** The narration of an operation that was typed for a client. Its text is the user's, and is not searched for server names. */
const TYPED: Narration<Action> = {
  opening: (_, { words }) => actions().sent(words),
  steps: (action, evidence) => [expectedProtocolStep(say.story.steps.answered, answerTo(action, evidence))],
  reply(action, evidence) {
    const answered = answerTo(action, evidence);
    return answered && { at: answered.at, words: say.story.answer(tell(shortenedAnswer(answered.answer))) };
  },
};

const WRITE: Narration<Action> = {
  ...TYPED,
  reply: (action, evidence) => describeWriteReply(evidence) ?? TYPED.reply?.(action, evidence),
};

const TAMPERING: Narration<ActionOf['dropMessage' | 'delayMessage']> = {
  opening: (action, evidence) => describeMessageFault(action, evidence) ?? CHOSEN.opening(action, evidence),
  steps: messageFaultProtocolSteps,
};

const STATEMENT = { opening: describeTxnStatement, steps: txnStatementProtocolSteps };

/** The narration of a disaster-recovery tool. The result of a recovery is described elsewhere, from the frame, together with its disaster. */
const TOOL: Narration<unknown> = {
  ...CHOSEN,
  reply(_, evidence) {
    const failed =
      firstEventSinceCommand(evidence, 'recovery.refused') ??
      firstEventSinceCommand(evidence, 'recovery.failed');
    if (failed !== undefined) return { at: failed.at, words: say.story.failed(tell(failed.reason)) };
    const meta = firstEventSinceCommand(evidence, 'redo.meta-read');
    if (meta !== undefined) return { at: meta.at, words: say.story.redoReaches(meta.resolved) };
    const copied =
      firstEventSinceCommand(evidence, 'backup.ended') ?? firstEventSinceCommand(evidence, 'backup.restored');
    return copied && { at: copied.at, words: say.story.copiedKeys(copied.keys, copied.at - evidence.at) };
  },
};

function signal(verb: 'killed' | 'froze'): Narration<{ readonly process: ProcessId }> {
  return {
    opening: ({ process }) => actions()[verb](processLink(process)),
    steps: ({ process }, evidence) => stops(verb === 'killed' ? 'dies' : 'freezes', [process], evidence),
  };
}

function stops(
  how: 'dies' | 'freezes',
  processes: readonly ProcessId[],
  evidence: CommandNarrationData,
): ProtocolStep[] {
  const [only] = processes.length === 1 ? processes : [];
  if (only === undefined) return clusterRecoveryProtocolSteps(evidence, processes);
  // Name a compute node only by its number in the protocol step. The narration's sentence already names its streaming cluster, or says that
  // the node stopped in all clusters.
  const node = computeNodeNumberOf(only);
  const name = node === undefined ? say.story.process(only) : say.story.node(node);
  return [
    expectedProtocolStep(say.story.steps[how](name), evidence),
    ...clusterRecoveryProtocolSteps(evidence, processes),
  ];
}

function inZone(zone: string, { frame }: CommandNarrationData): readonly ProcessId[] {
  return frame.processes.flatMap((row) => (row.az === zone ? [row.id] : []));
}

function cutZoneOf({ fault, with: given }: ActionOf['fault']): string | null {
  return fault === 'partition-az' ? String(given['az']) : null;
}

function ddlSteps({ op }: ActionOf['ddl'], evidence: CommandNarrationData): ProtocolStep[] {
  const { steps } = say.story;
  const version = firstEventSinceCommand(evidence, 'ddl.submitted')?.version;
  const its = (kind: `ddl.${'done' | 'pulled' | 'sent' | 'finished'}`) =>
    firstEventSinceCommand(evidence, kind, (event) => event.version === version);
  return [
    expectedProtocolStep(steps.jobCommits, its('ddl.done')),
    expectedProtocolStep(steps.barsTables(isGlobalBarrier(op)), its('ddl.pulled')),
    expectedProtocolStep(steps.ddlSent, its('ddl.sent')),
    expectedProtocolStep(steps.ddlDone, its('ddl.finished')),
  ];
}

/** The narration of every kind of action. A kind without an entry does not compile. */
const NARRATIONS: { readonly [K in ActionKind]: Narration<ActionOf[K]> } = {
  splitRegion: {
    opening(action, evidence) {
      const isCut = hasHappened(splitEventsOf(action, evidence).cut, evidence);
      if (action.key !== undefined) return actions().splitAt(action.region, action.key, isCut);
      if (!isCut) return actions().askedToSplit(action.region);
      return actions().split(action.region, slowedTestWrite(evidence) !== undefined);
    },
    steps: splitProtocolSteps,
    doneAt: (action, evidence) => splitEventsOf(action, evidence).ready?.at,
  },
  mergeRegion: {
    opening(action, evidence) {
      const { closed } = mergeEventsOf(action, evidence);
      if (hasHappened(closed, evidence)) return actions().merged(action.region, closed.region);
      return actions().askedToMerge(action.region, action.target ?? null);
    },
    steps: mergeProtocolSteps,
    doneAt: (action, evidence) => mergeEventsOf(action, evidence).ready?.at,
  },
  transferLeader: {
    opening: (action, evidence) =>
      actions()[
        hasHappened(leaderTransferEventsOf(action, evidence).elected, evidence) ? 'moved' : 'askedToMove'
      ](action.region, action.store),
    steps: leaderTransferProtocolSteps,
    doneAt: (action, evidence) => leaderTransferEventsOf(action, evidence).ready?.at,
  },
  addPeer: MEMBERSHIP,
  removePeer: MEMBERSHIP,
  movePeer: MEMBERSHIP,

  removeOperator: CHOSEN,
  labelStore: CHOSEN,
  pdScheduler: CHOSEN,
  pdConfig: CHOSEN,
  deleteStore: { opening: askedPd, steps: whatFollows },
  cancelDeleteStore: { opening: askedPd, steps: whatFollows },
  evictLeader: { opening: askedPd, steps: whatFollows },
  removeFailedStores: { opening: askedPd, steps: whatFollows },
  addStore: {
    opening: ({ az: zone }, evidence) => say.balance.added(zoneLink(zone, evidence)),
    steps: whatFollows,
  },
  rollingRestart: CHOSEN,
  loseDisk: {
    opening: ({ store }) => actions().lostDisk(store),
    steps: ({ store }, evidence) => stops('dies', [`store-${store}`], evidence),
  },

  kill: signal('killed'),
  pause: signal('froze'),
  restart: {
    opening: ({ process }) => actions().restarted(processLink(process)),
    steps: ({ process }, evidence) => [
      ...protocolStepIfFound(
        say.story.steps.registers,
        firstEventSinceCommand(evidence, 'capture.registered', (event) => event.process === process),
      ),
      ...clusterRecoveryProtocolSteps(evidence),
    ],
  },
  resume: { opening: ({ process }) => actions().thawed(processLink(process)), steps: whatFollows },
  killAz: {
    opening: ({ az: zone }, evidence) => actions().cutPower(zoneLink(zone, evidence)),
    steps: ({ az: zone }, evidence) => clusterRecoveryProtocolSteps(evidence, inZone(zone, evidence)),
  },
  restartAz: {
    opening: ({ az: zone }, evidence) => actions().restoredPower(zoneLink(zone, evidence)),
    steps: whatFollows,
  },

  put: WRITE,
  delete: WRITE,
  get: TYPED,
  read: TYPED,
  setReads: CHOSEN,
  txnBegin: STATEMENT,
  txnUpdate: STATEMENT,
  txnCommit: STATEMENT,
  txnRollback: STATEMENT,
  cas: TYPED,
  batchPut: TYPED,
  batchGet: TYPED,
  batchDelete: TYPED,
  scan: TYPED,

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
  updateChangefeed: CHOSEN,
  splitSpans: CHOSEN,
  moveSpan: {
    opening(action, evidence) {
      const { began, done } = spanMoveEventsOf(action, evidence);
      const table = began && nameOfSpan(evidence.frame.tables?.catalogue, began.span);
      return actions()[hasHappened(done, evidence) ? 'movedSpan' : 'askedToMoveSpan'](
        table ?? null,
        processLink(action.to),
      );
    },
    steps: spanMoveProtocolSteps,
  },
  drainCapture: CHOSEN,
  addCapture: {
    opening: ({ az: zone }, evidence) => actions().addedCapture(zoneLink(zone, evidence)),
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
  resignOwner: CHOSEN,
  resignPd: CHOSEN,

  fault: {
    opening: describeFaultStart,
    steps(action, evidence) {
      const zone = cutZoneOf(action);
      // Show only the cluster's recovery. Captures in the isolated zone also lose their spans, but a second row of protocol steps would not
      // fit.
      return clusterRecoveryProtocolSteps(evidence, zone === null ? [] : inZone(zone, evidence));
    },
  },
  heal: { opening: (_, evidence) => describeFaultHeal(evidence), steps: whatFollows },
  reroll: { ...CHOSEN, steps: () => [] },
  expectRecovery: CHOSEN,
  continueRun: CHOSEN,
  setLoad: { opening: ({ times }) => say.load.did(times), steps: () => [] },
  hotRegion: CHOSEN,
  dropMessage: TAMPERING,
  delayMessage: TAMPERING,
  duplicateMessage: CHOSEN,

  disaster: { opening: () => actions().destroyedUpstream, steps: disasterProtocolSteps },
  switchover: { ...TOOL, steps: () => [] },
  recover: { ...TOOL, steps: recoveryProtocolSteps },
  redoMeta: TOOL,
  backup: TOOL,
  restore: TOOL,

  sql: {
    opening: ({ text }) => actions().sent(text),
    steps: ({ text }, evidence) => [
      expectedProtocolStep(say.story.steps.sent, evidence),
      expectedProtocolStep(
        say.story.steps.answered,
        firstEventSinceCommand(evidence, 'stream.answered', (event) => event.text === text),
      ),
      // A SELECT changes nothing, so a later restart of the cluster is not one of its steps.
      ...(/^\s*select\b/i.test(text) ? [] : clusterRecoveryProtocolSteps(evidence)),
    ],
    reply({ text }, evidence) {
      const answered = firstEventSinceCommand(evidence, 'stream.answered', (event) => event.text === text);
      if (answered === undefined) return undefined;
      const words = tell(answered.says);
      const isOneOfMany = evidence.frame.streams.length > 1;
      return {
        at: answered.at,
        words: isOneOfMany ? say.story.answerOf(answered.stream, words) : say.story.answer(words),
      };
    },
  },
  slowView: {
    opening: (action) => actions()[isSlowView(action) ? 'slowedView' : 'spedUpView'](action.view),
    steps: slowViewProtocolSteps,
  },
  failActor: {
    opening: ({ view }) => actions().failedView(view),
    steps: (_, evidence) => [
      expectedProtocolStep(say.story.steps.actorFails, evidence),
      ...clusterRecoveryProtocolSteps(evidence),
    ],
  },
  failUpload: CHOSEN,
  unregisterNode: {
    opening: ({ process }) => actions().unregistered(processLink(process)),
    steps: unregisterNodeProtocolSteps,
  },
  failCommit: CHOSEN,
};

/** Returns an action's opening text, steps, reply and completion time, from its entry in `NARRATIONS`. */
export function narrateAction(action: Action, evidence: CommandNarrationData) {
  return apply(action.do, action, evidence);
}

function apply<K extends ActionKind>(kind: K, action: ActionOf[K], evidence: CommandNarrationData) {
  const narration = NARRATIONS[kind];
  return {
    opening: narration.opening(action, evidence),
    steps: narration.steps(action, evidence),
    reply: narration.reply?.(action, evidence),
    doneAt: narration.doneAt?.(action, evidence),
  };
}
