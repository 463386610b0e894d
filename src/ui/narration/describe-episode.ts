import { must } from '../../base/assert.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ActionKind } from '../../model/command.ts';
import { computeNodeNumberOf } from '../../model/ids.ts';
import type { ExperimentState, UserWriteProgress } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { enablesPdBalancing, groupCommandsByUserClick } from '../../scenario/document/clicks.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { voterCountOf } from '../base/lookup.ts';
import { zoneName } from '../base/zone-name.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { viewsWaitingOnSlowViewText, viewRestartsText } from './design-effects.ts';
import type { MeasuredExperiment } from './effect.ts';
import {
  effectText,
  hasMeasuredEffects,
  isEffectOutdated,
  isEffectOnMaterializedView,
  isEffectForTheWorse,
  describeRunWithoutCommands,
  problemTopicsOfEffects,
} from './effect.ts';
import type { CommandEpisode } from './episode.ts';
import { hasHappened } from './command-data.ts';
import type { CommandNarrationData, ProtocolStep } from './command-data.ts';
import { catchUpText, harmlessLoadText, loadRatesText } from './load-text.ts';
import { processLink, linkedNames } from './names.ts';
import { highlightsOfCommand } from './highlights.ts';
import type { ActionHighlights } from './highlights.ts';
import { messageRecoveryText } from './message-steps.ts';
import { narrateAction } from './narrate-action.ts';
import { firstElectionWon, regionsLedBy } from './outage-steps.ts';
import { operatorCancellation } from './region-steps.ts';
import {
  isDeliveryCatchingUp,
  describeBlockedWait,
  describeOverdueWait,
  describeCurrentWait,
  disasterRecoveryText,
} from './situation.ts';
import { addedStoreText } from './added-store.ts';
import { shortageText } from './shortage.ts';
import { worstProblemOfRun, appendReadProblems } from './run-problems.ts';
import type { RunProblemTopic } from './run-problems.ts';
import { describeAsOneTxn, txnProgressText } from './txn-steps.ts';
import { spanMovedAgainText } from './span-steps.ts';
import { blockingCauseOf } from './repairs.ts';
import { slowedTestWrite } from './write-steps.ts';

/** The kinds of action that are described within the sentence about a disaster, instead of in a sentence of their own. */
const OF_A_DISASTER: ReadonlySet<ActionKind> = new Set(['disaster', 'switchover', 'recover', 'restore']);
/** The narration lists at most this many of the actions that a scenario takes at one moment. */
const ACTIONS_MAX = 3;

/**
 * The kinds of problem that a sentence about the current waits already covers. Violated guarantees and the problems of read clients are not
 * among them.
 */
const WAIT_PROBLEM_TOPICS: readonly RunProblemTopic[] = ['service', 'delivery', 'data'];

/** For this long after an election is won, the narration stays on the election and reports no other wait. */
const ELECTION_HOLD_US = 700_000;

export interface TimedSentence {
  /** The time from which this sentence applies, as far as that is known. */
  readonly at: SimTime;
  /** The sentence's text, with the markup of `markup.ts`. */
  readonly words: string;
}

interface Draft extends TimedSentence {
  /** The kinds of problem that this sentence already reports. */
  readonly tells: readonly RunProblemTopic[];
  /** True if the sentence is about an election, which is what the writes wait for. */
  readonly isElection?: boolean;
}

export interface CommandEpisodeDescription extends TimedSentence {
  /** The first half of the sentence: what was done. */
  readonly opening: string;
  readonly steps: readonly ProtocolStep[];
  readonly highlights: ActionHighlights;
  readonly isClosed: boolean;
}

export interface EpisodeNarrationInput {
  readonly frame: Frame;
  readonly now: SimTime;
  readonly marks: readonly TimeAxisMark[];
  readonly design: PublishedDesignId | null;
  readonly ownWrite?: UserWriteProgress | null | undefined;
}

/**
 * Returns one sentence about a group of commands: what was done, then what is happening or, once the comparison with a run without them has
 * closed, what they caused.
 */
export function describeCommandEpisode(
  episode: CommandEpisode,
  experiment: ExperimentState | null,
  moment: EpisodeNarrationInput,
): CommandEpisodeDescription {
  const describedCommands = episode.commands.map((command, i) => {
    const mark = moment.marks.find((each) => each.command === episode.spec.commands[i]);
    return describeOneCommand(command, mark, {
      ...moment,
      at: command.at,
      isMine: episode.isMine,
      experiment,
    });
  });
  const last = must(describedCommands.at(-1), 'a command of an episode');
  const closedAt = experiment?.closedAt ?? Infinity;
  // The comparison of the runs with and without the commands is final only once it has been computed up to `closedAt`, the end of the
  // measurement.
  const isEpisodeClosed =
    moment.now >= closedAt && hasMeasuredEffects(experiment) && experiment.without.to === closedAt;
  // While the cluster cannot work until somebody acts, hide the protocol steps that are still expected. For a disaster recovery, only the
  // downstream cluster has to work.
  const isClusterBlocked =
    last.command.do === 'recover'
      ? moment.frame.processes.some(
          ({ cluster, kind, health }) =>
            cluster === 'recovery' && (kind === 'store' || kind === 'pd') && health !== 'up',
        )
      : blockingCauseOf(moment.frame) !== null;
  const isCancelled = operatorCancellation(last.data) !== undefined;
  const opening = openingOf(episode, describedCommands);
  const progress = describeProgress(describedCommands, last);
  const leadSentence = joined(opening, progress);
  const sentence = sentenceOf(episode, describedCommands, leadSentence, moment, isEpisodeClosed);
  const draft = {
    ...sentence,
    words: joined(sentence.words, shortageText(last.command, episode.from, moment.frame)),
  };
  const words = withTrouble(
    draft,
    episode.isMine ? draft.words : leadSentence,
    moment.frame,
    last.command,
    isEpisodeClosed,
  );
  return {
    at: draft.at,
    words,
    opening,
    steps: last.steps.filter(
      (step) => step.at !== null || !(isEpisodeClosed || isClusterBlocked || isCancelled),
    ),
    highlights: Object.assign(
      {},
      ...describedCommands.map(({ command, data }) => highlightsOfCommand(command, data)),
    ),
    isClosed: isEpisodeClosed,
  };
}

/** Describes what has become of the load, changefeed span, message, store or transaction that a command acted on. Effects on clients are left out. */
function describeProgress(
  described: readonly DescribedCommand[],
  { command, data }: DescribedCommand,
): string {
  const done = described.filter(({ refusal }) => refusal === null);
  return (
    (done.at(-1)?.command === command ? loadRatesText(command, data) : null) ??
    spanMovedAgainText(command, data) ??
    messageRecoveryText(data) ??
    addedStoreText(
      done.map((each) => each.command),
      data.frame,
    ) ??
    txnProgressText(done)
  );
}

/**
 * Returns the sentence about a group of commands, making sure that it reports any ongoing problem of the cluster. If the draft does not
 * report the problem, it is replaced by `lead` followed by the problem.
 */
function withTrouble(
  { words, tells, isElection = false }: Draft,
  lead: string,
  frame: Frame,
  command: ScenarioCommand,
  isClosed: boolean,
): string {
  const { outcome } = frame;
  // Until the measurement ends, ignore a changefeed that is catching up: its lag peaks too briefly for a sentence to be read. The final
  // sentence reports the peak.
  const delivery = outcome.delivery.filter((each) => isClosed || !isDeliveryCatchingUp(each));
  const problem = worstProblemOfRun({ ...outcome, delivery });
  const waitText =
    tells === WAIT_PROBLEM_TOPICS || problem?.topic === 'promise'
      ? null
      : describeCurrentWait(frame, command);
  // Mention failed writes separately: they no longer wait, so the text about waiting writes leaves them out.
  const { failed, stalled } = outcome.service;
  const failedText =
    stalled && failed > 0 && frame.recovery === null ? say.outcome.troubles.failed(failed) : '';
  if (waitText !== null && !isElection) return joined(joined(lead, waitText), failedText);
  const isReported = problem === null || problem.topic === 'reads' || tells.includes(problem.topic);
  const ownWords = tells === WAIT_PROBLEM_TOPICS ? joined(words, failedText) : words;
  return appendReadProblems(isReported ? ownWords : joined(lead, problem.words), outcome);
}

function joined(first: string, second: string): string {
  return [first, second].filter((part) => part !== '').join(say.story.space);
}

type DescribedCommand = ReturnType<typeof describeOneCommand>;

function describeOneCommand(
  command: ScenarioCommand,
  mark: TimeAxisMark | undefined,
  known: Omit<CommandNarrationData, 'words' | 'healed'>,
) {
  const says = mark?.says ?? '';
  const healedFault = typeof says !== 'string' && says[0] === 'mark.healed' ? says[1] : null;
  const markText = tell(healedFault ?? says, namesOf(known.frame));
  const linkedWords = tell(healedFault ?? says, linkedNames(known.frame));
  const data = { ...known, words: linkedWords, healed: healedFault };
  if (mark?.kind !== 'refused') return { command, data, refusal: null, ...narrateAction(command, data) };
  return { command, data, refusal: markText, opening: '', steps: [], reply: undefined, doneAt: undefined };
}

/** Returns the first half of the headline that narrates a group of commands: what was done. */
function openingOf({ isMine }: CommandEpisode, described: readonly DescribedCommand[]): string {
  const done = described.filter(({ refusal }) => refusal === null);
  const [only] = done.length === 1 ? done : [];
  if (only !== undefined && !isMine) {
    const { command } = only;
    if (command.do === 'kill') return say.story.hasDied(processLink(command.process));
    if (command.do === 'restart') return say.story.isBack(processLink(command.process));
  }
  const openings = groupCommandsByUserClick(done, ({ command }) => command).flatMap((click) =>
    enablesPdBalancing(click.map(({ command }) => command))
      ? say.balance.did
      : (inEveryCluster(click) ?? describeAsOneTxn(click) ?? click.map(({ opening }) => opening)),
  );
  const last = openings.at(-1);
  if (last === undefined) return '';
  const { did, actions } = say.story;
  return did(isMine, openings.length > ACTIONS_MAX ? [actions.several(openings.length, last)] : openings);
}

/** Describes a click that killed or restarted the same compute node in all streaming clusters; null for any other click. */
function inEveryCluster(done: readonly DescribedCommand[]): string | null {
  const signals = done.map(({ command }) =>
    command.do === 'kill' || command.do === 'restart'
      ? { did: command.do, node: computeNodeNumberOf(command.process) }
      : null,
  );
  const [signal] = signals;
  if (signal?.node === undefined || done.length < 2 || done.length !== done[0]?.data.frame.streams.length)
    return null;
  if (!signals.every((each) => isDeepEqual(each, signal))) return null;
  const { actions } = say.story;
  return actions[signal.did === 'kill' ? 'killed' : 'restarted'](
    actions.nodeEverywhere(signal.node, done.length),
  );
}

function sentenceOf(
  episode: CommandEpisode,
  described: readonly DescribedCommand[],
  opening: string,
  { frame, now, marks }: EpisodeNarrationInput,
  isClosed: boolean,
): Draft {
  const last = must(described.at(-1), 'a command of an episode');
  const { data, reply } = last;
  const draftAt = (at: SimTime, words: string, topics: readonly RunProblemTopic[] = []): Draft => ({
    at,
    words: joined(opening, words),
    tells: topics,
  });

  // The narration keeps reporting a violation through later scripted commands. A later action of the user gets a sentence of its own.
  const violationMark = newViolation(marks, episode.isMine ? episode.from : 0, now);
  if (violationMark !== undefined) {
    const sentence = say.story.broken(tell(violationMark.says, namesOf(frame)));
    const topics = ['promise', ...WAIT_PROBLEM_TOPICS] as const;
    return episode.isMine
      ? draftAt(violationMark.at, sentence, topics)
      : { at: violationMark.at, words: sentence, tells: topics };
  }
  if (last.refusal !== null) return draftAt(data.at, say.story.refused(last.refusal));
  const recovery = recoveryOf(described, frame);
  const isFailure = hasHappened(reply, data) && last.command.do !== 'restore';
  if (recovery !== null && isOfDisaster(episode) && !isFailure)
    return { at: recoveredAt(frame), words: recovery, tells: WAIT_PROBLEM_TOPICS };
  const cancellation = operatorCancellation(data);
  if (hasHappened(cancellation, data))
    return draftAt(
      cancellation.at,
      say.story.gaveUp(tell(cancellation.reason, namesOf(frame)), obstacleOf(episode, frame)),
    );
  const blockedText = recovery === null ? describeBlockedWait(frame, last.command) : null;
  const closedExperiment = isClosed && hasMeasuredEffects(data.experiment) ? data.experiment : null;
  if (hasHappened(reply, data) && !isCostly(closedExperiment, frame)) return draftAt(reply.at, reply.words);
  const catchUp = catchUpSentence(last, opening);
  if (catchUp !== null) return catchUp;
  if (closedExperiment !== null)
    return measuredSentence(episode, described, opening, closedExperiment, recovery !== null);
  if (blockedText !== null) return draftAt(data.at, blockedText, WAIT_PROBLEM_TOPICS);
  const draft = meanwhile(last, recovery !== null);
  return { ...draft, words: joined(opening, draft.words) };
}

/** Returns the sentence about a repair after which a sink works off its backlog; null for other commands, and while something is stuck. */
function catchUpSentence({ command, data }: DescribedCommand, opening: string): Draft | null {
  const { frame } = data;
  const catchUp = catchUpText(command, data);
  if (catchUp === null || frame.recovery !== null || describeBlockedWait(frame) !== null) return null;
  const isOver = catchUp.at > data.at;
  const isOnlyWait = !isOver && frame.outcome.service.waits.length === 0;
  return {
    at: catchUp.at,
    words: joined(opening, catchUp.words),
    tells: isOnlyWait ? WAIT_PROBLEM_TOPICS : ['delivery'],
  };
}

/** Returns the sentence about commands whose effects have been measured: what still waits, or else what they cost. */
function measuredSentence(
  episode: CommandEpisode,
  described: readonly DescribedCommand[],
  opening: string,
  closed: MeasuredExperiment,
  isRecovering: boolean,
): Draft {
  const { command, data } = must(described.at(-1), 'a command of an episode');
  const { frame, now } = data;
  const waitText = isRecovering ? null : stillWaiting(closed, frame, command);
  const at = closed.closedAt ?? now;
  if (waitText !== null) {
    const sentence = joined(waitText, describeRunWithoutCommands(closed, frame, episode.isMine));
    return { at, words: joined(opening, sentence), tells: WAIT_PROBLEM_TOPICS };
  }
  return {
    at,
    words: joined(opening, closingWords(described, closed)),
    tells: problemTopicsOfEffects(closed),
  };
}

/** Returns the first violation of a kind that the run did not have before `from`. A repeated violation would read as the click's effect. */
function newViolation(marks: readonly TimeAxisMark[], from: SimTime, now: SimTime): TimeAxisMark | undefined {
  const violations = marks.filter(({ kind, at }) => kind === 'violation' && at <= now);
  const earlierKinds = new Set(violations.filter(({ at }) => at < from).map(({ says }) => says[0]));
  return violations.find(({ says }) => !earlierKinds.has(says[0]));
}

/**
 * Describes a wait that is still going on after the commands' effects were measured, and so makes those measurements out of date; null if
 * there is none.
 */
function stillWaiting(closed: MeasuredExperiment, frame: Frame, command: ScenarioCommand): string | null {
  return isEffectOutdated(closed, frame)
    ? describeOverdueWait(frame, command)
    : viewsWaitingOnSlowViewText(command, frame);
}

function obstacleOf({ spec }: CommandEpisode, frame: Frame): string | null {
  const cause =
    frame.outcome.notCarriedOut.find(({ command }) => command === spec.commands.at(-1))?.cause ?? null;
  return cause && tell(cause.says, namesOf(frame));
}

/**
 * True if the comparison of the runs with and without the commands found an effect or a retry, or was cut short. A slowed test write does
 * not count.
 */
function hasCost({ effects, pair, isCutShort }: MeasuredExperiment): boolean {
  return effects.length + pair.retries.length > 0 || isCutShort;
}

function isCostly(closed: MeasuredExperiment | null, frame: Frame): boolean {
  return (closed?.effects ?? []).some(
    (each) =>
      isEffectForTheWorse(each) &&
      (each.figure === 'withoutService' ||
        each.figure === 'viewsRestarted' ||
        isEffectOnMaterializedView(frame, each)),
  );
}

/**
 * Describes the disaster or its recovery. The last command is consulted too, because the frame has the recovery method only once the tool
 * has found its point to recover to.
 */
function recoveryOf(described: readonly DescribedCommand[], frame: Frame): string | null {
  const words = say.story.recovery;
  const { command, refusal, reply, data } = must(described.at(-1), 'a command of an episode');
  const hasBegun = command.do === 'recover' && refusal === null && !hasHappened(reply, data);
  if (hasBegun && frame.recovery?.way === null) return words.recovering(words.ways[command.way]);
  return disasterRecoveryText(frame);
}

function isOfDisaster({ isMine, commands }: CommandEpisode): boolean {
  return (
    !isMine || commands.some((command) => OF_A_DISASTER.has(command.do)) || commands.at(-1)?.do === 'heal'
  );
}

/** Describes what the commands caused, once the comparison with a run without them has closed. */
function closingWords(described: readonly DescribedCommand[], experiment: MeasuredExperiment): string {
  const last = must(described.at(-1), 'a command of an episode');
  const { at, frame, now, isMine, design } = last.data;
  if (experiment.isPending && experiment.effects.length + experiment.pair.retries.length === 0)
    return say.story.unfinished((experiment.closedAt ?? now) - at);
  if (last.command.do === 'setLoad' && !hasCost(experiment)) return harmlessLoadText(last.data);
  const isOnlyCommand = described.length === 1;
  const tookUs = isOnlyCommand && last.doneAt !== undefined ? last.doneAt - at : null;
  const testWriteSentence = isOnlyCommand || !hasCost(experiment) ? testWriteResult(last) : undefined;
  const effects = effectText(experiment, frame, {
    tookUs,
    isMine,
    design,
    clientZone: isOnlyCommand && testWriteSentence === undefined ? clientZoneOf(last) : null,
  });
  return joined(testWriteSentence?.words ?? '', effects);
}

function testWriteResult({ command, data }: DescribedCommand): TimedSentence | undefined {
  const write = slowedTestWrite(data);
  if (write === undefined) return undefined;
  // For a leader transfer, the sentence has no room to mention the retry. The table of metrics counts it.
  const tellsRetry = write.isRetried && command.do !== 'transferLeader';
  return { at: write.at, words: say.story.effects.testWrite(tellsRetry, write.withUs, write.usualUs) };
}

/** Describes what is happening after a command, while its effects are still being measured. */
function meanwhile(last: DescribedCommand, isRecovering: boolean): Draft {
  const { command, data } = last;
  const { frame } = data;
  const counted = last.steps.find(({ leaders }) => leaders !== undefined);
  const elections = counted === undefined ? oneElection(last) : manyElections(counted, data);
  if (elections !== null) return elections;
  const problem = isRecovering ? null : describeCurrentWait(frame, command);
  const progress = ledNothing(last) ?? viewRestartsText(command, data.experiment?.pair, frame);
  if (problem !== null) return { at: data.at, words: problem, tells: WAIT_PROBLEM_TOPICS };
  if (progress !== null) return { at: data.at, words: progress, tells: [] };
  return { at: data.at, words: '', ...testWriteResult(last), tells: [] };
}

function oneElection({ command, data, steps }: DescribedCommand): Draft | null {
  const { frame, now } = data;
  const election = 'region' in command || 'message' in command ? null : firstElectionWon(data);
  // The Region that held the election may have been merged away since.
  const voters = election && voterCountOf(frame, election.won.region);
  // Report an election only if this command caused it, that is if the election is one of the command's protocol steps.
  const isCausedByCommand = election !== null && steps.some(({ at }) => at === election.won.at);
  if (!isCausedByCommand || election.from > now || typeof voters !== 'number') return null;
  const { region, store, at } = election.won;
  return {
    at: election.from,
    words: say.story.vote(store, region, Math.floor(voters / 2) + 1, voters, at <= now),
    tells: ['service'],
    isElection:
      now < at + ELECTION_HOLD_US ||
      frame.outcome.service.waits.some(({ cause }) => cause.end === 'election'),
  };
}

function manyElections({ leaders, at }: ProtocolStep, data: CommandNarrationData): Draft | null {
  if (leaders === undefined || leaders.again === 0) return null;
  return {
    at: Math.min(data.now, firstElectionWon(data)?.won.at ?? data.at),
    words: say.story.leadersAgain(leaders.again, leaders.lost),
    tells: ['service'],
    isElection: leaders.again < leaders.lost || data.now < (at ?? 0) + ELECTION_HOLD_US,
  };
}

function recoveredAt({ recovery }: Frame): SimTime {
  return Math.ceil(((recovery?.disasterAtMs ?? 0) + (recovery?.rtoMs ?? 0)) * 1_000);
}

function ledNothing({ command, data }: DescribedCommand): string | null {
  if (command.do !== 'kill' || (data.experiment?.before ?? null) === null) return null;
  const isUpstreamStore = data.frame.stores.some(
    ({ process, cluster }) => process === command.process && cluster === 'upstream',
  );
  return isUpstreamStore && regionsLedBy([command.process], data).length === 0 ? say.story.ledNothing : null;
}

/**
 * Returns the name of the client's zone if a transfer moved the leader into or out of it; else null. A leader in that zone saves a
 * cross-zone hop each way, which explains a change of latency.
 */
function clientZoneOf({ command, data }: DescribedCommand): string | null {
  const { transfer } = highlightsOfCommand(command, data);
  const { processes, stores, azs: zones } = data.frame;
  const clientAz = processes.find(({ kind }) => kind === 'client')?.az;
  const isInClientZone = (store: StoreId) =>
    stores.some(({ id, az: its }) => id === store && its === clientAz);
  const zone = zones.find(({ id }) => id === clientAz);
  if (
    transfer === undefined ||
    zone === undefined ||
    isInClientZone(transfer.from) === isInClientZone(transfer.to)
  )
    return null;
  return zoneName(zone);
}
