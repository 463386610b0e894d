import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import { citiesOfZones } from '../../scenario/builder/cities.ts';
import { shownZones } from '../../scenario/builder/distances.ts';
import type { ScenarioEdit } from '../../scenario/builder/edits.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isOneClickAction, type OfferedOneClickAction } from '../offers/offer.ts';
import { allOfferedActions } from '../offers/offers.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { say, namesOf } from '../strings/index.ts';
import { cityName } from '../base/city-name.ts';

/** The chips that can be dropped on the builder's timeline, each with the actions and faults that it offers. `more` opens a search instead. */
const ACTION_KINDS_BY_CHIP = {
  kill: ['kill', 'killAz'],
  cut: ['partition-az', 'cut-link'],
  slow: ['slow-disk', 'stall-disk', 'slow-link', 'lossy-link', 'pause'],
  error: ['target-error'],
  split: ['splitRegion', 'mergeRegion'],
  leader: ['transferLeader'],
  repair: ['restart', 'restartAz', 'resume', 'heal'],
  more: [],
} as const satisfies Record<string, readonly string[]>;

export type FaultChipId = keyof typeof ACTION_KINDS_BY_CHIP;
export const FAULT_CHIP_IDS: readonly FaultChipId[] = [
  'kill',
  'cut',
  'slow',
  'error',
  'split',
  'leader',
  'repair',
  'more',
];

/** An item of the menu that opens when a fault chip is dropped on the timeline. */
export interface FaultChipMenuItem {
  readonly words: string;
  readonly edit: ScenarioEdit;
}

/**
 * Returns the menu items for a fault chip dropped on the timeline at `at`; `frame` is the run's state at that time. Actions that `judged`
 * marks as refused are left out.
 */
export function faultChipMenuItems(
  chip: FaultChipId,
  judged: readonly OfferedOneClickAction[],
  scenario: ScenarioDoc,
  frame: Frame,
  at: SimTime,
): readonly FaultChipMenuItem[] {
  if (frame.run !== 'running') return [];
  const makeAddItem = (action: Action, words: string): FaultChipMenuItem => ({
    words,
    edit: { do: 'addCommand', command: { at, ...action } },
  });
  const steps = chip === 'repair' ? stepsOfAPerson(scenario, frame, at) : [];
  return [
    ...(chip === 'kill' ? cityLosses(scenario, frame, at) : []),
    ...judged
      .filter(({ impossible }) => impossible === '')
      .map(({ action, words }) => makeAddItem(action, words)),
    ...steps.map((action) =>
      makeAddItem(action, commandLabel({ at, ...action }, scenario.commands, namesOf(frame))),
    ),
  ];
}

function cityLosses(scenario: ScenarioDoc, { processes }: Frame, at: SimTime): readonly FaultChipMenuItem[] {
  const runningProcesses = processes.filter(({ kind, health }) => kind !== 'client' && health !== 'down');
  return citiesOfZones(scenario, shownZones(scenario))
    .filter(({ zones }) => runningProcesses.some(({ az }) => zones.includes(az)))
    .map(({ id: city }) => ({
      words: say.builder.lose(cityName(city)),
      edit: { do: 'loseCity', city, at },
    }));
}

/**
 * Returns an operator's last resorts when a Region has lost its majority: remove the failed stores, or abandon the upstream cluster. After
 * such a disaster, returns the recovery from the redo log, if possible.
 */
function stepsOfAPerson({ cluster, commands }: ScenarioDoc, frame: Frame, at: SimTime): readonly Action[] {
  const hasHappened = (kind: Action['do']) =>
    commands.some((command) => command.do === kind && command.at <= at);
  if (hasHappened('disaster')) {
    const hasRedo = cluster.changefeeds.some(({ redo }) => redo !== undefined);
    return hasRedo && !hasHappened('recover') ? [{ do: 'recover', way: 'redo' }] : [];
  }
  const downStoreIds = frame.stores
    .filter(
      (store) => store.cluster === 'upstream' && store.health === 'down' && store.service !== 'Tombstone',
    )
    .map(({ id }) => id);
  const lacksMajority = frame.regions.some(({ id, cluster: owner }) => {
    const voters = frame.peers.filter(({ region, learner }) => region === id && !learner);
    return (
      owner === 'upstream' &&
      2 * voters.filter(({ store }) => downStoreIds.includes(store)).length >= Math.max(1, voters.length)
    );
  });
  if (!lacksMajority) return [];
  return [
    { do: 'removeFailedStores', stores: downStoreIds.join() },
    ...(cluster.recovery === null ? [] : [{ do: 'disaster' } as const]),
  ];
}

export function offeredActionsForFaultChip(
  chip: FaultChipId,
  frame: Frame,
): readonly OfferedOneClickAction[] {
  const rank = ({ action }: OfferedOneClickAction): number => kindsOf(chip).indexOf(kindOf(action));
  return allOfferedActions(frame)
    .filter(isOneClickAction)
    .filter((offer) => rank(offer) >= 0)
    .sort((a, b) => rank(a) - rank(b));
}

function kindsOf(chip: FaultChipId): readonly string[] {
  return ACTION_KINDS_BY_CHIP[chip];
}

function kindOf(action: Action): string {
  return action.do === 'fault' ? action.fault : action.do;
}
