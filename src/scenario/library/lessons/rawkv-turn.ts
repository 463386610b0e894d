import type { Action } from '../../../model/command.ts';
import type { Frame, RegionRow } from '../../../model/frame.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { US_PER_S } from '../../../model/time.ts';
import { physicalMs, type Ts } from '../../../model/ts.ts';
import type { ScenarioCommand } from '../../document/document.ts';
import type { WorkloadSpec } from '../../workloads/index.ts';
import { HLC_CONFIG, ms } from '../timestamps-setup.ts';
import { defineFeedback } from './answer.ts';
import type { ExerciseButton } from './switches.ts';

const KEY = 'a';
/** Cuts only the link from PD to store 2: the store's clock stops, but PD still hears which Regions it leads. */
const CUT_LINK_ACTION = {
  do: 'fault',
  id: 'no-time',
  fault: 'cut-link',
  with: { from: 'pd-1', to: 'store-2', ways: 'one' },
} as const;
const HEAL = { do: 'heal', id: CUT_LINK_ACTION.id } as const;

/**
 * Commands that prepare the lesson's interactive exercise: they split the merged Region again, and stop store 2's clock. A clock that
 * merely lagged would leave the learner too little time.
 */
export const EXERCISE_SETUP_COMMANDS: readonly ScenarioCommand[] = [
  { at: ms(4_700), do: 'heal', id: 'late-2' },
  { at: ms(6_300), do: 'splitRegion', region: 2, key: 'm' },
  { at: ms(6_900), do: 'transferLeader', region: 3, store: 1 },
  { at: ms(7_200), ...CUT_LINK_ACTION },
  // These writes replace v1 and v2 in the picture, so that the learner begins with versions in order.
  ...[3, 4, 5].map((n) => ({ at: ms(9_000 + 20 * n), do: 'put', key: KEY, value: `v${n}` }) as const),
];

/**
 * A workload of one slow reading thread. Without any workload, a run continued past its end would get writers, which move the clocks and
 * the max ts.
 */
const QUIET_LOAD: WorkloadSpec = {
  kind: 'ranges',
  id: 'reader',
  threads: 1,
  startAtUs: ms(9_700),
  endAtUs: 0,
  thinkUs: ms(5_000),
  ranges: [{ from: 'x', puts: 0, gets: 1 }],
  valueBytes: 32,
};

/**
 * The scenario settings for the lesson's interactive exercise. The long keepalive lets a link stay cut for ten minutes without breaking the
 * connection, which would block store 2's reports to PD too.
 */
export const EXERCISE_SETUP = {
  untilUs: 10 * US_PER_S,
  workload: [QUIET_LOAD],
  config: { ...HLC_CONFIG, net: { ...HLC_CONFIG.net, keepaliveTimeoutUs: 2_600 * US_PER_S } },
};

export const TIMESTAMP_BUTTONS: readonly ExerciseButton[] = [
  {
    label: 'Write',
    does: (_, past) => [{ do: 'put', key: KEY, value: `v${writesIn(past) + 1}` }],
  },
  operator('Transfer leader', ({ id, leader }) => ({
    do: 'transferLeader',
    region: id,
    store: leader === 2 ? 1 : 2,
  })),
  // Two split keys make at most three Regions, which the picture has room for.
  operator('Split', ({ id }, { regions }) => ({
    do: 'splitRegion',
    region: id,
    key: regions.length === 1 ? 'm' : 'g',
  })),
  operator('Merge', ({ id }) => ({ do: 'mergeRegion', region: id })),
  { label: 'Disconnect store 2', offLabel: 'Reconnect store 2', on: [CUT_LINK_ACTION], off: [HEAL] },
];

/**
 * Builds a lesson's button that acts on the Region of the exercise's key. It is disabled while that Region's leader is cut off from PD,
 * since PD sends its operators to the leader.
 */
function operator(label: string, actionOn: (region: RegionRow, frame: Frame) => Action): ExerciseButton {
  return {
    label,
    does: (frame) => {
      const region = regionOfKey(frame);
      return region === undefined || (region.leader === 2 && isCut(frame)) ? [] : [actionOn(region, frame)];
    },
  };
}

export const TIMESTAMP_FEEDBACK = defineFeedback(
  {
    back: 'You did it: **{last}** is timestamped {gap} before {top}. A merge dropped the max ts, so the leader’s clock did not jump.',
    behind:
      'A merge dropped the max ts. Store 2 is the leader for key a, but **its clock** is {gap} behind {top}. Now write.',
    ordered:
      'Not yet: **{last}** has a later timestamp than every earlier write, because the leader’s clock was ahead of them.',
    jumped:
      'Not yet: store 2 became leader, but **its clock jumped** past the max ts. PD cannot schedule it until you reconnect it.',
    ahead:
      'Not yet: **store 2’s clock** has stopped, but it is not behind {top}. Reconnect it, so that PD can transfer the leader away.',
    running:
      'Store {store} is key a’s leader. Store 2 has reconnected, so **its clock** is advancing. Disconnect it while store 1 is leader, then write.',
    led: 'Not yet: key a is in **Region {region}**, led by store 1, whose clock still advances. Can a merge move it to store 2?',
  },
  (frame, past, records) => {
    const versions = records.flatMap(({ at, event }) =>
      at <= frame.at && event.kind === 'client.acked' && event.op === 'put' ? event : [],
    );
    const last = versions.find(({ value }) => value === `v${writesIn(past)}`);
    const highestTsVersion = versions.toSorted((a, b) => a.ts - b.ts).at(-1);
    const region = regionOfKey(frame);
    const leader = frame.stores.find(({ id }) => id === region?.leader);
    if (!last || !highestTsVersion || !region || !leader) return null;
    const figures = {
      last: last.value ?? '',
      top: highestTsVersion.value ?? '',
      region: region.id,
      store: leader.id,
    };
    const behindAt = (ts: Ts) => ({
      ...figures,
      gap: gapWords(physicalMs(highestTsVersion.ts) - physicalMs(ts)),
    });
    const [version, points] = [`version:${figures.last}`, 'clock:store-2'];
    const hasWritten = past.at(-1)?.do === 'put';
    // Two writes that are sent together may be stamped in either order.
    if (hasWritten && last !== highestTsVersion)
      return versions.indexOf(highestTsVersion) < versions.indexOf(last)
        ? { kind: 'back', figures: behindAt(last.ts), points: version }
        : null;
    if (leader.id === 2 && isCut(frame)) {
      if (leader.clockTs < highestTsVersion.ts)
        return { kind: 'behind', figures: behindAt(leader.clockTs), points };
      return { kind: (leader.lifted?.to ?? 0) > highestTsVersion.ts ? 'jumped' : 'ahead', figures, points };
    }
    if (hasWritten) return { kind: 'ordered', figures, points: version };
    return isCut(frame)
      ? { kind: 'led', figures, points: `region:${region.id}` }
      : { kind: 'running', figures, points };
  },
);

function gapWords(gapMs: number): string {
  return gapMs < 100 ? `${gapMs} ms` : `${(gapMs / 1_000).toFixed(1)} s`;
}

function writesIn(past: readonly ScenarioCommand[]): number {
  return past.filter((each) => each.do === 'put').length;
}

function regionOfKey({ regions }: Frame): RegionRow | undefined {
  return regions.findLast(({ startKey }) => startKey <= encodeRawKey(KEY));
}

function isCut({ faults }: Frame): boolean {
  return faults.some(({ id }) => id === CUT_LINK_ACTION.id);
}
