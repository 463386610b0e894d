import { physicalMs, TS_ZERO } from '../../../src/model/ts.ts';
import type { Oracle } from './oracle.ts';

const CAPTURES = ['capture-a', 'capture-b', 'capture-c'];
/** A lease of 3 s, and the time until etcd notices its end. */
const LEASE_MAX_US = 3_500_000;

export const ticdc: Oracle = {
  plays: ['Restart capture A 4, Kill capture A 5, Kill capture C 1, Restart capture B 6'],
  claims(trace, { owner, lag }) {
    const crashes = trace.all('process.crashed');
    const sessions = trace.all('capture.registered');
    const dead = sessions.filter(({ process, seq }) =>
      crashes.some((each) => each.process === process && each.seq > seq),
    );
    const isDead = (id: string | null | undefined) => dead.some(({ capture }) => capture === id);
    const isLeaseLeft =
      trace.all('etcd.lease-expired').length < crashes.length &&
      crashes.some(({ at }) => trace.now - at < LEASE_MAX_US);
    const elected = trace.all('owner.elected').at(-1);
    const isOwner =
      !isDead(elected?.capture) && elected?.process === `capture-${String(owner).toLowerCase()}`;
    const holders = new Map(trace.all('span.state-changed').map(({ span, primary }) => [span, primary]));
    const checkpoint = trace.all('changefeed.checkpoint').at(-1)?.checkpoint ?? TS_ZERO;
    const isClose = trace.now / 1_000 - physicalMs(checkpoint) <= 1_000 * Number(lag);
    const areAllDown = (seq?: number) => !CAPTURES.some((each) => trace.isUp(each, seq));
    const outage = crashes.findLast(({ seq }) => areAllDown(seq));
    return {
      'all-down': [areAllDown()],
      'no-owner': [isDead(elected?.capture), isLeaseLeft],
      orphans: [!isDead(elected?.capture), [...holders.values()].some(isDead), isLeaseLeft],
      resuming: [isOwner, !isClose],
      following: [isOwner, isClose, outage === undefined],
      recovered: [isOwner, isClose, (outage?.seq ?? Infinity) < (elected?.seq ?? 0)],
    };
  },
};
