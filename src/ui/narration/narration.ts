import { barsAllTables, qualified, verbOf } from '../../model/catalogue.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { zoneName } from '../base/zone-name.ts';
import { say, tell } from '../strings/index.ts';
import { expected, first, hasHappened, ifFound } from './evidence.ts';
import type { Evidence, Step } from './evidence.ts';
import { markNames } from './markup.ts';
import { aftermath } from './outage-steps.ts';
import {
  membershipSteps,
  mergeOf,
  mergeSteps,
  splitOf,
  splitSteps,
  transferOf,
  transferSteps,
} from './region-steps.ts';

/** How one kind of action is told. */
interface Narration<A> {
  /** What was done, as the predicate of a sentence: "killed capture B". It must be true at `evidence.now`. */
  deed(action: A, evidence: Evidence): string;
  steps(action: A, evidence: Evidence): Step[];
  /** What the system answered, for an action that asks something. */
  reply?(action: A, evidence: Evidence): Reply | undefined;
  /** When the action was complete, for one whose duration is the news. */
  doneAt?(action: A, evidence: Evidence): SimTime | undefined;
}

export interface Reply {
  readonly at: SimTime;
  readonly words: string;
}

const deeds = () => say.story.deeds;
const whatFollows = (_: unknown, evidence: Evidence): Step[] => aftermath(evidence);

/** For actions whose own words say it well: "chose to keep store 2 free of leaders". */
const CHOSEN: Narration<unknown> = {
  deed: (_, { words }) => deeds().chose(markNames(words)),
  steps: whatFollows,
};
const askedPd = (_: unknown, { words }: Evidence): string => deeds().askedPd(markNames(words));
const MEMBERSHIP = { deed: askedPd, steps: membershipSteps };

/** An operation that was typed for a client. Its text is the visitor's, and is not searched for names. */
const TYPED: Narration<unknown> = {
  deed: (_, { words }) => deeds().sent(words),
  steps: (_, evidence) => [expected(say.story.steps.answered, first(evidence, 'client.answered'))],
  reply(_, evidence) {
    const answered = first(evidence, 'client.answered');
    return answered && { at: answered.at, words: say.story.answer(tell(answered.answer)) };
  },
};

/** A tool of disaster recovery. What a recovery achieves is told from the frame, as one event with its disaster. */
const TOOL: Narration<unknown> = {
  ...CHOSEN,
  reply(_, evidence) {
    const failed = first(evidence, 'recovery.refused') ?? first(evidence, 'recovery.failed');
    if (failed !== undefined) return { at: failed.at, words: say.story.failed(tell(failed.reason)) };
    const meta = first(evidence, 'redo.meta-read');
    if (meta !== undefined) return { at: meta.at, words: say.story.redoReaches(meta.resolved) };
    const copied = first(evidence, 'backup.ended') ?? first(evidence, 'backup.restored');
    return copied && { at: copied.at, words: say.story.copiedKeys(copied.keys, copied.at - evidence.at) };
  },
};

function signal(verb: 'killed' | 'froze'): Narration<{ readonly process: ProcessId }> {
  return {
    deed: ({ process }) => deeds()[verb](marked(process)),
    steps: ({ process }, evidence) => stops(verb === 'killed' ? 'dies' : 'freezes', [process], evidence),
  };
}

function stops(how: 'dies' | 'freezes', processes: readonly ProcessId[], evidence: Evidence): Step[] {
  const [only] = processes.length === 1 ? processes : [];
  const start = only === undefined ? [] : [expected(say.story.steps[how](say.story.process(only)), evidence)];
  return [...start, ...aftermath(evidence, processes)];
}

function marked(process: ProcessId): string {
  const store = /^store-(\d+)$/.exec(process)?.[1];
  return `[[${store === undefined ? `process:${process}` : `store:${store}`}|${say.story.process(process)}]]`;
}

function zone(az: string, { frame }: Evidence): string {
  const row = frame.azs.find(({ id }) => id === az) ?? { id: az, name: az };
  return `[[az:${az}|${say.story.inSentence(zoneName(row))}]]`;
}

function inZone(az: string, { frame }: Evidence): readonly ProcessId[] {
  return frame.processes.flatMap((row) => (row.az === az ? [row.id] : []));
}

function cutZoneOf({ fault, with: given }: ActionOf['fault']): string | null {
  return fault === 'partition-az' ? String(given['az']) : null;
}

function ddlSteps({ op }: ActionOf['ddl'], evidence: Evidence): Step[] {
  const { steps } = say.story;
  const version = first(evidence, 'ddl.submitted')?.version;
  const its = (kind: `ddl.${'done' | 'pulled' | 'sent' | 'finished'}`) =>
    first(evidence, kind, (event) => event.version === version);
  return [
    expected(steps.jobCommits, its('ddl.done')),
    expected(steps.barsTables(barsAllTables(op)), its('ddl.pulled')),
    expected(steps.ddlSent, its('ddl.sent')),
    expected(steps.ddlDone, its('ddl.finished')),
  ];
}

/** Every kind of action has words: a kind without an entry does not compile. */
const NARRATIONS: { readonly [K in ActionKind]: Narration<ActionOf[K]> } = {
  splitRegion: {
    deed: (action, evidence) =>
      deeds()[hasHappened(splitOf(action, evidence).cut, evidence) ? 'split' : 'askedToSplit'](action.region),
    steps: splitSteps,
    doneAt: (action, evidence) => splitOf(action, evidence).ready?.at,
  },
  mergeRegion: {
    deed(action, evidence) {
      const { closed } = mergeOf(action, evidence);
      if (hasHappened(closed, evidence)) return deeds().merged(action.region, closed.region);
      return deeds().askedToMerge(action.region, action.target ?? null);
    },
    steps: mergeSteps,
    doneAt: (action, evidence) => mergeOf(action, evidence).ready?.at,
  },
  transferLeader: {
    deed: (action, evidence) =>
      deeds()[hasHappened(transferOf(action, evidence).elected, evidence) ? 'moved' : 'askedToMove'](
        action.region,
        action.store,
      ),
    steps: transferSteps,
    doneAt: (action, evidence) => transferOf(action, evidence).ready?.at,
  },
  addPeer: MEMBERSHIP,
  removePeer: MEMBERSHIP,
  movePeer: MEMBERSHIP,

  removeOperator: CHOSEN,
  labelStore: CHOSEN,
  pdScheduler: CHOSEN,
  pdConfig: CHOSEN,
  deleteStore: { deed: askedPd, steps: whatFollows },
  cancelDeleteStore: { deed: askedPd, steps: whatFollows },
  evictLeader: { deed: askedPd, steps: whatFollows },
  removeFailedStores: { deed: askedPd, steps: whatFollows },
  addStore: CHOSEN,
  rollingRestart: CHOSEN,
  loseDisk: {
    deed: ({ store }) => deeds().lostDisk(store),
    steps: ({ store }, evidence) => stops('dies', [`store-${store}`], evidence),
  },

  kill: signal('killed'),
  pause: signal('froze'),
  restart: {
    deed: ({ process }) => deeds().restarted(marked(process)),
    steps: (_, evidence) => [
      ...ifFound(say.story.steps.registers, first(evidence, 'capture.registered')),
      ...aftermath(evidence),
    ],
  },
  resume: { deed: ({ process }) => deeds().thawed(marked(process)), steps: whatFollows },
  killAz: {
    deed: ({ az }, evidence) => deeds().cutPower(zone(az, evidence)),
    steps: ({ az }, evidence) => aftermath(evidence, inZone(az, evidence)),
  },
  restartAz: { deed: ({ az }, evidence) => deeds().restoredPower(zone(az, evidence)), steps: whatFollows },

  put: TYPED,
  delete: TYPED,
  get: TYPED,
  cas: TYPED,
  batchPut: TYPED,
  batchGet: TYPED,
  batchDelete: TYPED,
  scan: TYPED,

  createChangefeed: { deed: ({ changefeed }) => deeds().createdFeed(changefeed), steps: whatFollows },
  pauseChangefeed: { deed: ({ changefeed }) => deeds().pausedFeed(changefeed), steps: whatFollows },
  resumeChangefeed: { deed: ({ changefeed }) => deeds().resumedFeed(changefeed), steps: whatFollows },
  removeChangefeed: { deed: ({ changefeed }) => deeds().removedFeed(changefeed), steps: whatFollows },
  updateChangefeed: CHOSEN,
  splitSpans: CHOSEN,
  moveSpan: CHOSEN,
  drainCapture: CHOSEN,
  addCapture: {
    deed: ({ az }, evidence) => deeds().addedCapture(zone(az, evidence)),
    steps: (_, evidence) => [
      expected(say.story.steps.registers, first(evidence, 'capture.registered')),
      ...aftermath(evidence),
    ],
  },
  ddl: {
    deed: ({ op, table, to }) =>
      deeds().ranDdl(verbOf(op), qualified(table) + (to === undefined ? '' : ` → ${qualified(to)}`)),
    steps: ddlSteps,
  },
  resignOwner: CHOSEN,
  resignPd: CHOSEN,

  fault: {
    deed(action, evidence) {
      const az = cutZoneOf(action);
      return az === null ? deeds().beganFault(markNames(evidence.words)) : deeds().cutOff(zone(az, evidence));
    },
    steps(action, evidence) {
      const az = cutZoneOf(action);
      // Captures in a zone that is cut off lose their spans too, but a second row of steps would not fit.
      return aftermath(evidence, az === null ? [] : inZone(az, evidence));
    },
  },
  heal: { deed: (_, { words }) => deeds().endedFault(markNames(words)), steps: whatFollows },
  reroll: { ...CHOSEN, steps: () => [] },
  dropMessage: CHOSEN,
  delayMessage: CHOSEN,
  duplicateMessage: CHOSEN,

  disaster: { deed: () => deeds().destroyedUpstream, steps: () => [] },
  switchover: { ...TOOL, steps: () => [] },
  recover: { ...TOOL, steps: () => [] },
  redoMeta: TOOL,
  backup: TOOL,
  restore: TOOL,

  sql: {
    deed: ({ text }) => deeds().sent(text),
    steps: whatFollows,
    reply({ text }, evidence) {
      const answered = first(evidence, 'stream.answered', (event) => event.text === text);
      return answered && { at: answered.at, words: say.story.answer(tell(answered.says)) };
    },
  },
  slowView: { deed: ({ view, rowUs }) => deeds().slowedView(view, rowUs), steps: whatFollows },
  failActor: CHOSEN,
  failUpload: CHOSEN,
  failCommit: CHOSEN,
};

/** What the table says of one action. */
export function narrationOf(action: Action, evidence: Evidence) {
  return apply(action.do, action, evidence);
}

function apply<K extends ActionKind>(kind: K, action: ActionOf[K], evidence: Evidence) {
  const narration = NARRATIONS[kind];
  return {
    deed: narration.deed(action, evidence),
    steps: narration.steps(action, evidence),
    reply: narration.reply?.(action, evidence),
    doneAt: narration.doneAt?.(action, evidence),
  };
}
