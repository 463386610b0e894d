import type { Action } from '../../../model/command.ts';
import type { Frame, RegionRow } from '../../../model/frame.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { ScenarioCommand } from '../../document/document.ts';
import type { WorkloadSpec } from '../../workloads/index.ts';
import { HLC_CONFIG, ms } from '../timestamps-setup.ts';
import type { Switch } from './switches.ts';

const KEY = 'a';
/** One way only: the store's clock stops, but PD still hears which Regions it leads. */
const CUT = {
  do: 'fault',
  id: 'no-time',
  fault: 'cut-link',
  with: { from: 'pd-1', to: 'store-2', ways: 'one' },
} as const;
const HEAL = { do: 'heal', id: CUT.id } as const;

/** Parts the merged Region again, and stops store 2's clock. A clock that only lags would leave the reader too little time. */
export const BEFORE_TURN: readonly ScenarioCommand[] = [
  { at: ms(4_700), do: 'heal', id: 'late-2' },
  { at: ms(6_300), do: 'splitRegion', region: 2, key: 'm' },
  { at: ms(6_900), do: 'transferLeader', region: 3, store: 1 },
  { at: ms(7_200), ...CUT },
  // These take the place of v1 and v2 in the picture, so that the reader begins with versions in order.
  ...[3, 4, 5].map((n) => ({ at: ms(9_000 + 20 * n), do: 'put', key: KEY, value: `v${n}` }) as const),
];

/** A continued run without a load would get writers, which move the clocks and the max ts. One slow reader keeps them away. */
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

/** A broken connection would keep store 2's reports from PD too, so the keepalive outlasts the reader's turn. */
export const TURN_SETUP = {
  untilUs: 10 * US_PER_S,
  workload: [QUIET_LOAD],
  config: { ...HLC_CONFIG, net: { ...HLC_CONFIG.net, keepaliveTimeoutUs: 600 * US_PER_S } },
};

export const TIMESTAMP_SWITCHES: readonly Switch[] = [
  {
    label: 'Write',
    does: (_, past) => [
      { do: 'put', key: KEY, value: `v${past.filter((each) => each.do === 'put').length + 1}` },
    ],
  },
  operator('Move leader', ({ id, leader }) => ({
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
  { label: 'Cut off store 2', offLabel: 'Reconnect store 2', on: [CUT], off: [HEAL] },
];

/** Acts on the key's Region. PD sends its operators to the leader, so one that is cut off takes none. */
function operator(label: string, actionOn: (region: RegionRow, frame: Frame) => Action): Switch {
  return {
    label,
    does: (frame) => {
      const region = frame.regions.findLast(({ startKey }) => startKey <= encodeRawKey(KEY));
      if (region === undefined) return [];
      const isCutOff = region.leader === 2 && frame.faults.some(({ id }) => id === CUT.id);
      return isCutOff ? [] : [actionOn(region, frame)];
    },
  };
}
