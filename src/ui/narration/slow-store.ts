import type { Frame } from '../../model/frame.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { say } from '../strings/index.ts';
import type { RepairButton } from './repairs.ts';

interface SlowStoreNote {
  readonly words: string;
  readonly ways: readonly RepairButton[];
  /** The id of the slow-disk fault, if that fault is too mild for PD to react. */
  readonly fault?: string;
}

/** Describes what PD does about a store whose disk the user has slowed, or why PD does nothing. `mine` are the user's commands. */
export function slowStoreNote(
  frame: Frame,
  { config }: ScenarioDoc,
  mine: readonly ScenarioCommand[],
): SlowStoreNote | null {
  const slowedStores = frame.faults.flatMap(({ id, says }) => {
    if (says[0] !== 'fault.disk-slow') return [];
    const store = frame.stores.find(({ process }) => process === says[1]);
    return store?.cluster === 'upstream' && store.health === 'up' ? { id, store, addUs: says[2] } : [];
  });
  const lastSlowedStore = slowedStores.findLast(({ id }) =>
    mine.some((each) => each.do === 'fault' && each.id === id),
  );
  const pdLeader = frame.pd.find(({ cluster, leader }) => cluster === 'upstream' && leader);
  if (lastSlowedStore === undefined || pdLeader?.schedulers === undefined) return null;
  const { store } = lastSlowedStore;
  const words = say.slowStore;
  const addUs = slowedStores.reduce((sum, each) => sum + (each.store === store ? each.addUs : 0), 0);
  if (addUs < config.store.slowWriteUs && store.slowScore <= 1)
    return { words: words.tooMild(config.store.slowWriteUs), ways: [], fault: lastSlowedStore.id };
  const name = 'evict-slow-store';
  if (!pdLeader.schedulers.includes(name))
    return {
      words: words.isOff,
      ways: [{ action: { do: 'pdScheduler', name, state: 'on' }, words: words.switchOn }],
    };
  if (frame.stores.some((other) => other !== store && other.slowScore === 100))
    return { words: words.several, ways: [] };
  const isEvicted = store.slowScore === 100 && frame.regions.every(({ leader }) => leader !== store.id);
  return { words: words[isEvicted ? 'evicted' : 'waits'](store.id), ways: [] };
}
