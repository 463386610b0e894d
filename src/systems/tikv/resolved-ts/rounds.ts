import type { ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import { LONG_WAIT_US } from '../../../model/waits.ts';
import type { ActorContext, Timer } from '../../../sim/actor.ts';
import type { KeyGuard } from '../locks.ts';
import type { CheckLeader, CheckLeaderResponse, LeaderInfo } from '../msg.ts';
import { noteRepeatedAnswer } from '../raftstore/answers.ts';
import { wakeRegions } from '../raftstore/hibernate.ts';
import { recordResolvedTs } from '../raftstore/region-max-ts.ts';
import type { Store } from '../raftstore/state.ts';
import type { TrackedLock } from './lock-tracker.ts';
import { acknowledge, chooseCandidate, startRound, whyNotConfirm } from './min-ts.ts';
import type { Candidate, Round, RoundResult, RoundRules } from './min-ts.ts';

const NO_ROUND: RoundResult = {
  atUs: 0,
  candidate: TS_ZERO,
  heldBy: null,
  unapplied: [],
  unconfirmed: [],
  withoutTs: false,
};

/**
 * The result of a resolved-ts round: `candidate` is the resolved ts of `regions`, except where `unapplied` has an older write in flight.
 */
export interface Resolved extends Pick<Candidate, 'candidate' | 'unapplied'> {
  readonly regions: readonly RegionId[];
}

/**
 * The state of a Region whose leader no quorum has confirmed. `sinceUs` is the start of the first of the consecutive rounds that failed.
 */
interface MissingQuorum {
  readonly sinceUs: number;
  readonly agreed: readonly StoreId[];
  readonly silent: readonly StoreId[];
}

/** The conditions that keep a round from advancing a Region's resolved ts to the present. */
export interface RoundWaits {
  /** The oldest write in flight, raw or a transaction's, that bounds the resolved ts. A memory lock holds back all Regions of its store. */
  readonly write: KeyGuard | null;
  readonly lock: TrackedLock | null;
  /** The stores whose reply to the open round is overdue. */
  readonly silent: readonly StoreId[];
}

/** The component that runs the resolved-ts rounds. Its name is the prefix of the kinds of their timers. */
type Owner = 'cdc' | 'safe-ts';

/** Fires when the next round is due. It is stale if another round has started since the one at `lastDueUs`. */
export interface RoundDue {
  readonly kind: `${Owner}.min-ts`;
  readonly lastDueUs: number;
}

interface RoundTimeout {
  readonly kind: `${Owner}.round-timeout`;
  readonly id: number;
}

/** The first round id of CDC and of the safe-ts resolver. Both get CheckLeader responses, so their round ids must not overlap. */
const FIRST_ID = { cdc: 1, 'safe-ts': 1_000_000_001 };

/**
 * The rounds that advance resolved ts, one after the other:
 *
 *     idle ──timer──▶ open: waiting for stores ──all confirmed, none left to answer, or time-out──▶ idle (next timer one interval after the start)
 *
 * When the timer goes off, the owner sets `dueUs`, gets a timestamp in its own way, and calls `begin`.
 */
export class Rounds {
  private readonly s: Store;
  private readonly rules: RoundRules;
  private readonly owner: Owner;
  private nextId: number;
  private open: Round | null = null;
  /** The time at which the latest round's timer fired. */
  dueUs = 0;
  /** The result of the latest round. */
  last: RoundResult = NO_ROUND;
  /** The Regions that the latest round left unconfirmed. Replaced, never changed in place. */
  private missingQuorums: ReadonlyMap<RegionId, MissingQuorum> = new Map();

  constructor(store: Store, rules: RoundRules, owner: Owner) {
    this.s = store;
    this.owner = owner;
    this.nextId = FIRST_ID[owner];
    this.rules = rules;
  }

  get isOpen(): boolean {
    return this.open !== null;
  }

  arm(delayUs: number, ctx: ActorContext): void {
    const timer: RoundDue = { kind: `${this.owner}.min-ts`, lastDueUs: this.dueUs };
    ctx.setTimer(delayUs, timer);
  }

  /** Ends the open round if `timer` is its timeout, and returns its result. Otherwise returns null. */
  onTimeout(timer: Timer, ctx: ActorContext): Resolved | null {
    const isTimedOut =
      timer.kind === `${this.owner}.round-timeout` && this.open?.id === (timer as RoundTimeout).id;
    return isTimedOut ? this.finish(ctx) : null;
  }

  /** Starts a round, and returns its result if it ends at once. `ts0` is null if the store got no timestamp. */
  begin(regions: readonly RegionId[], ts0: Ts | null, ctx: ActorContext): Resolved | null {
    if (ts0 === null || regions.length === 0) {
      this.last = { ...NO_ROUND, atUs: ctx.monotonicUs(), withoutTs: regions.length > 0 };
      this.missingQuorums = new Map();
      this.armNext(ctx);
      return null;
    }
    const round = startRound(this.s, this.nextId++, ts0, regions, this.rules, ctx);
    this.open = round;
    if (this.isOver(round)) return this.finish(ctx);
    const timeout: RoundTimeout = { kind: `${this.owner}.round-timeout`, id: round.id };
    ctx.setTimer(this.s.options.config.cdc.checkLeaderTimeoutUs, timeout);
    return null;
  }

  /** Replies to another store's CheckLeader with the Regions whose leader this store confirms (R-CHECK-LEADER, R-CHECK-EPOCH). */
  answer(from: ProcessId, message: CheckLeader, ctx: ActorContext): void {
    recordResolvedTs(this.s, message.candidate);
    const regions = message.infos.filter((info) => this.confirms(from, info, ctx)).map((info) => info.region);
    const response: CheckLeaderResponse = {
      kind: 'cdc.check-leader-response',
      bytes: 16 + regions.length * 8,
      id: message.id,
      store: this.s.storeId,
      regions,
    };
    ctx.send(from, response);
  }

  private confirms(from: ProcessId, info: LeaderInfo, ctx: ActorContext): boolean {
    const { s } = this;
    if (info.safe !== undefined) s.replicaReads?.onSafePair(info.region, info.safe, ctx);
    const refusal = whyNotConfirm(s, info, this.rules.checkEpoch);
    if (refusal === null && s.answers.size === 0) return true;
    const { region, term } = info;
    const conflictingTerm = refusal === 'term' ? s.peer(region).raft.term : 0;
    for (const [asker, process] of s.options.storeProcesses)
      if (process === from)
        noteRepeatedAnswer(s, { what: 'check-leader', region, asker, term }, refusal, conflictingTerm, ctx);
    return refusal === null;
  }

  /**
   * Returns since when no quorum has confirmed a Region's leader, and which stores agreed or stayed silent. Until the open round has had
   * time for its replies, returns the result of the previous round.
   */
  missingQuorumOf(region: RegionId, nowUs: number): MissingQuorum | undefined {
    const { open } = this;
    const previousMissingQuorum = this.missingQuorums.get(region);
    if (open === null) return previousMissingQuorum;
    const agreedStores = open.open.get(region);
    if (agreedStores === undefined) return undefined;
    if (nowUs - open.startedUs < LONG_WAIT_US) return previousMissingQuorum;
    return {
      sinceUs: previousMissingQuorum?.sinceUs ?? open.startedUs,
      agreed: agreedStores,
      silent: open.silent,
    };
  }

  /** Returns the stores whose reply to the open round is overdue. */
  silentStores(nowUs: number): readonly StoreId[] {
    return this.open === null || nowUs - this.open.startedUs < LONG_WAIT_US ? [] : this.open.awaited;
  }

  onAnswer(message: CheckLeaderResponse, ctx: ActorContext): Resolved | null {
    if (this.open === null || this.open.id !== message.id) return null;
    this.open = acknowledge(this.s, this.open, message.store, message.regions);
    return this.isOver(this.open) ? this.finish(ctx) : null;
  }

  /** Stops waiting for a store's reply, because a call fails when its connection breaks. */
  onDisconnected(process: ProcessId, ctx: ActorContext): Resolved | null {
    const { open, s } = this;
    const store = open?.awaited.find((each) => s.processOf(each) === process);
    if (open === null || store === undefined) return null;
    this.open = { ...open, awaited: open.awaited.filter((each) => each !== store) };
    return this.isOver(this.open) ? this.finish(ctx) : null;
  }

  /**
   * True if the round can end. With the rule R-EARLY-QUORUM off, one unresponsive store delays all Regions until the timeout (tikv#15567).
   */
  private isOver(round: Round): boolean {
    return round.awaited.length === 0 || (this.rules.earlyQuorum && round.open.size === 0);
  }

  private finish(ctx: ActorContext): Resolved | null {
    const round = this.open;
    if (round === null) return null;
    this.open = null;
    const { startedUs, silent } = round;
    this.missingQuorums = new Map(
      [...round.open].map(([region, agreed]) => [
        region,
        { sinceUs: this.missingQuorums.get(region)?.sinceUs ?? startedUs, agreed, silent },
      ]),
    );
    const choosesLate = this.owner === 'cdc' && this.s.options.config.cdc.checkLeader === 'beforeMinTs';
    const { candidate, heldBy, unapplied } = choosesLate ? this.chooseLate(round.confirmed) : round;
    this.last = {
      atUs: ctx.monotonicUs(),
      candidate,
      heldBy,
      unapplied,
      unconfirmed: [...round.open.keys()],
      withoutTs: false,
    };
    ctx.sometimes('cdc.leadership-unconfirmed', round.open.size > 0);
    // Wake the Regions without a quorum, so that their peers find out who the leader is.
    wakeRegions(this.s, this.last.unconfirmed);
    this.armNext(ctx);
    return round.confirmed.length === 0 ? null : { candidate, unapplied, regions: round.confirmed };
  }

  private chooseLate(regions: readonly RegionId[]): Candidate {
    const ts0 = this.s.timestamps.getCandidate();
    return ts0 === null ? NO_ROUND : chooseCandidate(this.s, ts0, regions, this.rules);
  }

  private armNext(ctx: ActorContext): void {
    const elapsedUs = ctx.monotonicUs() - this.dueUs;
    const { cdc, reads } = this.s.options.config;
    const intervalUs = this.owner === 'cdc' ? cdc.minTsIntervalUs : reads.advanceTsIntervalUs;
    this.arm(Math.max(0, intervalUs - elapsedUs), ctx);
  }

  clone(store: Store): Rounds {
    const copy = new Rounds(store, this.rules, this.owner);
    copy.nextId = this.nextId;
    copy.open = this.open;
    copy.dueUs = this.dueUs;
    copy.last = this.last;
    copy.missingQuorums = new Map(this.missingQuorums);
    return copy;
  }
}
