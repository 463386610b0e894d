import type { ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import { LONG_WAIT_US } from '../../../model/waits.ts';
import type { Context, Timer } from '../../../sim/actor.ts';
import type { CheckLeader, CheckLeaderResponse, LeaderInfo } from '../msg.ts';
import { noteRepeatedAnswer } from '../raftstore/answers.ts';
import { wakeRegions } from '../raftstore/hibernate.ts';
import type { Store } from '../raftstore/state.ts';
import { acknowledge, chooseCandidate, startRound, whyNotConfirm } from './min-ts.ts';
import type { Candidate, Round, RoundResult } from './min-ts.ts';
import type { CdcRules } from './rules.ts';

const NO_ROUND: RoundResult = {
  atUs: 0,
  candidate: TS_ZERO,
  heldBy: null,
  unapplied: [],
  unconfirmed: [],
  withoutTs: false,
};

/** What a round came to: this candidate holds for these Regions, but for those with an older write in flight. */
export interface Resolved extends Pick<Candidate, 'candidate' | 'unapplied'> {
  readonly regions: readonly RegionId[];
}

/** A Region without a majority: since the start of the first round in a row that found none. */
interface Lack {
  readonly sinceUs: number;
  readonly agreed: readonly StoreId[];
  readonly silent: readonly StoreId[];
}

interface RoundTimeout {
  readonly kind: 'cdc.round-timeout';
  readonly id: number;
}

/**
 * The rounds that advance resolved ts, one after the other:
 *
 *     idle ──timer──▶ open: waiting for stores ──all confirmed, or time-out──▶ idle (next timer one interval after the start)
 */
export class Rounds {
  private readonly s: Store;
  private readonly rules: CdcRules;
  private nextId = 1;
  private open: Round | null = null;
  /** How the newest round ended. */
  last: RoundResult = NO_ROUND;
  /** The Regions that it left unconfirmed. Replaced, never changed. */
  private lacks: ReadonlyMap<RegionId, Lack> = new Map();

  constructor(store: Store, rules: CdcRules) {
    this.s = store;
    this.rules = rules;
  }

  arm(delayUs: number, ctx: Context): void {
    ctx.setTimer(delayUs, { kind: 'cdc.min-ts' });
  }

  /** Handles both timers of a round; the result when it is complete. */
  onTimer(timer: Timer, regions: () => readonly RegionId[], ctx: Context): Resolved | null {
    if (timer.kind === 'cdc.min-ts') return this.begin(regions(), ctx);
    const late = timer.kind === 'cdc.round-timeout' && this.open?.id === (timer as RoundTimeout).id;
    return late ? this.finish(ctx) : null;
  }

  private begin(regions: readonly RegionId[], ctx: Context): Resolved | null {
    const { minTsIntervalUs, checkLeaderTimeoutUs } = this.s.options.config.cdc;
    const round = regions.length === 0 ? null : startRound(this.s, this.nextId++, regions, this.rules, ctx);
    if (round === null) {
      this.last = { ...NO_ROUND, atUs: ctx.monotonicUs(), withoutTs: regions.length > 0 };
      this.lacks = new Map();
      this.arm(minTsIntervalUs, ctx);
      return null;
    }
    this.open = round;
    if (this.isOver(round)) return this.finish(ctx);
    const timeout: RoundTimeout = { kind: 'cdc.round-timeout', id: round.id };
    ctx.setTimer(checkLeaderTimeoutUs, timeout);
    return null;
  }

  /** Another store asks whether it leads (R-CHECK-LEADER, R-CHECK-EPOCH). */
  answer(from: ProcessId, message: CheckLeader, ctx: Context): void {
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

  private confirms(from: ProcessId, info: LeaderInfo, ctx: Context): boolean {
    const { s } = this;
    const refusal = whyNotConfirm(s, info, this.rules.checkEpoch);
    if (refusal === null && s.answers.size === 0) return true;
    const { region, term } = info;
    const other = refusal === 'term' ? s.peer(region).raft.term : 0;
    for (const [asker, process] of s.options.storeProcesses)
      if (process === from)
        noteRepeatedAnswer(s, { what: 'check-leader', region, asker, term }, refusal, other, ctx);
    return refusal === null;
  }

  /** How the Region stands without its majority. Until a new round has had time for its answers, the one before it is shown. */
  lackOf(region: RegionId, nowUs: number): Lack | undefined {
    const { open } = this;
    const before = this.lacks.get(region);
    if (open === null) return before;
    const agreed = open.open.get(region);
    if (agreed === undefined) return undefined;
    if (nowUs - open.startedUs < LONG_WAIT_US) return before;
    return { sinceUs: before?.sinceUs ?? open.startedUs, agreed, silent: open.silent };
  }

  onAnswer(message: CheckLeaderResponse, ctx: Context): Resolved | null {
    if (this.open === null || this.open.id !== message.id) return null;
    this.open = acknowledge(this.s, this.open, message.store, message.regions);
    return this.isOver(this.open) ? this.finish(ctx) : null;
  }

  /** Without R-EARLY-QUORUM one silent store holds the round of all Regions until the time-out (tikv#15567). */
  private isOver(round: Round): boolean {
    return this.rules.earlyQuorum ? round.open.size === 0 : round.silent.length === 0;
  }

  private finish(ctx: Context): Resolved | null {
    const round = this.open;
    if (round === null) return null;
    this.open = null;
    const { startedUs, silent } = round;
    this.lacks = new Map(
      [...round.open].map(([region, agreed]) => [
        region,
        { sinceUs: this.lacks.get(region)?.sinceUs ?? startedUs, agreed, silent },
      ]),
    );
    const late = this.s.options.config.cdc.checkLeader === 'beforeMinTs';
    const { candidate, heldBy, unapplied } = late
      ? (chooseCandidate(this.s, round.confirmed, this.rules) ?? NO_ROUND)
      : round;
    this.last = {
      atUs: ctx.monotonicUs(),
      candidate,
      heldBy,
      unapplied,
      unconfirmed: [...round.open.keys()],
      withoutTs: false,
    };
    // Where no quorum agreed, somebody must find out who leads.
    wakeRegions(this.s, this.last.unconfirmed);
    const elapsed = ctx.monotonicUs() - round.startedUs;
    this.arm(Math.max(0, this.s.options.config.cdc.minTsIntervalUs - elapsed), ctx);
    return round.confirmed.length === 0 ? null : { candidate, unapplied, regions: round.confirmed };
  }

  clone(store: Store): Rounds {
    const copy = new Rounds(store, this.rules);
    copy.nextId = this.nextId;
    copy.open = this.open;
    copy.last = this.last;
    copy.lacks = new Map(this.lacks);
    return copy;
  }
}
