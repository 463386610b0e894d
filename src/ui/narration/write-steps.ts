import { innermostChainLink, type Cause } from '../../model/cause.ts';
import type {
  ExperimentState,
  UserWriteProgress,
  SlowedTestWrite,
  WriteAttempt,
} from '../../model/experiment.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import { processOfCapture } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { upstreamRegions, voterCountOf } from '../base/lookup.ts';
import { isTargetOf } from '../base/sink-trouble.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import type { CommandEpisode } from './episode.ts';
import type { CommandNarrationData, ProtocolStep } from './command-data.ts';

/** The progress of the write that the cluster diagram follows step by step. Before the write has a timestamp, `stampedAt` is Infinity. */
export interface FollowedWriteProgress extends WriteAttempt {
  readonly write: UserWriteProgress['write'];
  /**
   * True for a test write, which the page sends along with a clicked action. Its protocol steps are not shown, so that those of the action
   * stay visible.
   */
  readonly isTest?: true;
}

const UNSTAMPED_ATTEMPT = {
  store: 0 as const,
  ts: TS_ZERO,
  stampedAt: Infinity,
  committedAt: null,
  answeredAt: null,
  resolvedAt: null,
  copiedAt: null,
  checkpointedAt: null,
};

/** False if followers acknowledge entries before they persist them, so that a commit says nothing about disks. */
export function areCommitsDurable({ rules }: Pick<ScenarioDoc, 'rules'>): boolean {
  return !rules.off.includes('R-ACK-AFTER-PERSIST');
}

export function protocolStepsOfWrite(
  attempt: WriteAttempt,
  frame: Frame,
  isDurable: boolean,
): ProtocolStep[] {
  const { steps } = say.story;
  const replicas = voterCountOf(frame, attempt.region) ?? 1;
  const commitLabel = isDurable ? steps.onDisks(Math.floor(replicas / 2) + 1, replicas) : steps.committed;
  return [
    { words: steps.stamped, at: attempt.stampedAt === Infinity ? null : attempt.stampedAt },
    { words: commitLabel, at: attempt.committedAt },
    { words: steps.answered, at: attempt.answeredAt },
    { words: steps.underTide, at: attempt.resolvedAt },
    { words: steps.copied, at: attempt.copiedAt },
    { words: steps.underCheckpoint, at: attempt.checkpointedAt },
  ];
}

/** Returns the user's newest `put` or `delete` up to `now`; null if there is none. */
export function latestUserWriteAt(
  episodes: readonly CommandEpisode[],
  now: SimTime,
): UserWriteProgress['write'] | null {
  const writes = episodes
    .flatMap(({ isMine, commands }) => (isMine ? commands : []))
    .flatMap((each) =>
      each.do === 'put' || each.do === 'delete' ? { at: each.at, op: each.do, key: each.key } : [],
    );
  return writes.findLast(({ at }) => at <= now) ?? null;
}

/**
 * Returns the protocol steps and the progress to draw for the user's own write. They stay visible if the user takes another action while
 * the write is under way. Null once the user acts after the write has ended.
 */
export function followUserWrite(
  own: UserWriteProgress | null | undefined,
  episode: CommandEpisode,
  frame: Frame,
  now: SimTime,
  isDurable: boolean,
) {
  if (own === null || own === undefined || own.write.at > now || (own.endedAt ?? Infinity) < episode.from)
    return null;
  const { write, attempts, failedAt } = own;
  const region = upstreamRegions(frame.regions).find((each) => rangeContains(each, encodeRawKey(write.key)));
  const attemptIndex = Math.max(
    0,
    attempts.findLastIndex(({ stampedAt }) => stampedAt <= now),
  );
  const followedWrite: FollowedWriteProgress = {
    write,
    ...(attempts[attemptIndex] ?? UNSTAMPED_ATTEMPT),
    region: region?.id ?? 0,
  };
  const allSteps = protocolStepsOfWrite(followedWrite, frame, isDurable).slice(
    0,
    isCopied(followedWrite, frame) ? undefined : 3,
  );
  const steps =
    attemptIndex === 0
      ? allSteps
      : allSteps.with(0, { words: say.ownWrite.stampedAgain, at: followedWrite.stampedAt });
  const doneSteps = steps.filter(({ at }) => at !== null && at <= now);
  const sharedFields = { followed: followedWrite, stepsFrom: write.at };
  if (failedAt !== null && failedAt <= now)
    return { ...sharedFields, steps: [...doneSteps, { words: say.ownWrite.failed, at: failedAt }] };
  const cause = doneSteps.length < steps.length ? obstacleOf(followedWrite, region, frame, now) : null;
  if (cause === null) return { ...sharedFields, steps };
  return {
    ...sharedFields,
    steps: [
      ...doneSteps,
      { words: say.ownWrite.waits(tell(cause.says, namesOf(frame))), at: null, isObstacle: true },
    ],
  };
}

/** Returns the test write sent with the last click, to be drawn while the click's effects are being measured; null after that. */
export function followTestWrite(
  experiment: ExperimentState | null,
  episode: CommandEpisode,
  frame: Frame,
  now: SimTime,
): FollowedWriteProgress | null {
  if (now >= (experiment?.closedAt ?? Infinity)) return null;
  const steps = followUserWrite(experiment?.testWrite, episode, frame, now, true);
  return steps && { ...steps.followed, isTest: true };
}

/** Returns the test write that was sent with the user's last action, if that action slowed it and it has been answered. */
export function slowedTestWrite({
  experiment,
  now,
}: Pick<CommandNarrationData, 'experiment' | 'now'>): SlowedTestWrite | undefined {
  return experiment?.pair.testWrites.find(
    ({ key, at }) => key === experiment.testWrite?.write.key && at <= now,
  );
}

/** Describes the answer to the user's write, with its timestamp, and its arrival downstream. */
export function describeWriteReply({ ownWrite, at, now }: CommandNarrationData) {
  const attempt = ownWrite?.write.at === at ? ownWrite.attempts.at(-1) : undefined;
  if (attempt === undefined || attempt.answeredAt === null) return undefined;
  const { ts, answeredAt, copiedAt } = attempt;
  const copiedClauses = copiedAt !== null && copiedAt <= now ? [say.ownWrite.copied(copiedAt - at)] : [];
  return { at: answeredAt, words: [say.ownWrite.answered(ts), ...copiedClauses].join(say.story.space) };
}

/** True if the write has been or will be copied downstream. A changefeed of tables, or of another key range, does not copy a raw key. */
function isCopied(
  { copiedAt, checkpointedAt }: FollowedWriteProgress,
  { outcome, transactions }: Frame,
): boolean {
  return (
    copiedAt !== null || (checkpointedAt === null && transactions === null && outcome.delivery.length > 0)
  );
}

function obstacleOf(
  { write, answeredAt, copiedAt }: FollowedWriteProgress,
  region: RegionRow | undefined,
  frame: Frame,
  now: SimTime,
): Cause | null {
  const { service, delivery } = frame.outcome;
  if ((answeredAt ?? Infinity) > now)
    return (
      service.waits.find(({ regions }) => regions.length === 0 || regions.includes(region?.id ?? 0))?.cause ??
      null
    );
  const cause = delivery[0]?.cause ?? null;
  // The changefeed's checkpoint waits for every span, but this write is replicated as soon as its own span advances. So report the cause
  // only if it concerns that span.
  const spanLink =
    cause === null || (copiedAt ?? Infinity) <= now ? undefined : innermostChainLink(cause, 'via.span');
  const span = spanOf(write.key, frame);
  if (spanLink === undefined || span === undefined) return cause;
  const isAboutThisSpan =
    spanLink[1] === span.span ||
    (span.primary !== null && cause?.who.includes(processOfCapture(span.primary)) === true);
  // If the changefeed's target is the root cause, it holds up this write's span too, although the cause names only one span.
  const isAboutTarget = copiedAt === null && hasTargetAsRoot(cause, frame);
  return isAboutThisSpan || isAboutTarget ? cause : null;
}

function hasTargetAsRoot(cause: Cause | null, frame: Frame): boolean {
  const changefeed = frame.outcome.delivery[0]?.id ?? null;
  return (
    cause !== null && cause.who.length > 0 && cause.who.every((each) => isTargetOf(frame, changefeed, each))
  );
}

function spanOf(key: string, { changefeeds }: Frame) {
  return changefeeds[0]?.spans.find(
    ({ startWords, endWords }) =>
      (startWords === '−∞' || startWords <= key) && (endWords === '+∞' || key < endWords),
  );
}
