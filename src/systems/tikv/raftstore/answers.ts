import type { RegionId, StoreId } from '../../../model/ids.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { VoterRefusalReason, QuorumRoundKind } from '../../../model/waits.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Store } from './state.ts';

/**
 * A store's recent replies to quorum requests, such as vote requests. They are kept only for display: no message carries the reason for a
 * refusal, and no protocol decision reads them.
 */

export interface QuorumRequest {
  readonly what: Exclude<QuorumRoundKind, 'commit'>;
  readonly region: RegionId;
  readonly asker: StoreId;
  readonly term: number;
}

/** A store's reply to a quorum request. Immutable. */
export interface QuorumReply {
  readonly term: number;
  readonly atUs: number;
  readonly refusal: VoterRefusalReason | null;
  readonly other: number;
}

/** The time for which an election is still shown after it has ended. */
export const SHOWN_AFTER_US = US_PER_S;

function keyOf({ what, region, asker }: QuorumRequest): string {
  return `${what}/${region}/${asker}`;
}

export function answerTo(s: Store, question: QuorumRequest): QuorumReply | undefined {
  const reply = s.answers.get(keyOf(question));
  return reply?.term === question.term ? reply : undefined;
}

export function noteAnswer(
  s: Store,
  question: QuorumRequest,
  refusal: VoterRefusalReason | null,
  other: number,
  ctx: ActorContext,
): void {
  const { what, region, asker, term } = question;
  s.answers.set(keyOf(question), { term, atUs: ctx.monotonicUs(), refusal, other });
  ctx.trace({ kind: 'quorum.answered', what, region, asker, store: s.storeId, term, reason: refusal, other });
}

/**
 * Records this store's reply to a periodic quorum request, such as CheckLeader. Agreement is the normal case, so a reply is traced only if
 * it differs from the previous one.
 */
export function noteRepeatedAnswer(
  s: Store,
  question: QuorumRequest,
  refusal: VoterRefusalReason | null,
  other: number,
  ctx: ActorContext,
): void {
  const key = keyOf(question);
  const previousReply = s.answers.get(key);
  if ((previousReply?.refusal ?? null) !== refusal) noteAnswer(s, question, refusal, other, ctx);
  if (refusal === null) s.answers.delete(key);
  else s.answers.set(key, { term: question.term, atUs: ctx.monotonicUs(), refusal, other });
}

/**
 * Drops the recorded replies that are too old for any open quorum round. Such a round lasts at most the longest election timeout, or until
 * the next CheckLeader.
 */
export function forgetOldAnswers(s: Store, nowUs: number): void {
  const { raft, cdc } = s.options.config;
  const roundUs = Math.max(
    2 * raft.electionTicks * raft.tickUs,
    cdc.checkLeaderTimeoutUs + cdc.minTsIntervalUs,
  );
  for (const [key, { atUs }] of s.answers) if (nowUs - atUs > roundUs + SHOWN_AFTER_US) s.answers.delete(key);
}
