import { samePlain } from '../../base/same.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { firstBank, readersOf } from '../workloads/traits.ts';
import type { Edit } from './edits.ts';
import { loadOf } from './load.ts';

/** A change that an edit of a scenario made beyond what was requested. The page has a sentence for each. */
export type SideEffect =
  | 'bank-chosen'
  | 'bank-added'
  | 'readers-moved'
  | 'readers-widened'
  | 'commands-dropped'
  | 'clients-moved';

export function sideEffectOf(edit: Edit, before: ScenarioDoc, after: ScenarioDoc): SideEffect | null {
  if (edit.do === 'loseCity' && after.cluster.clientAz !== before.cluster.clientAz) return 'clients-moved';
  if (edit.do === 'addReader' && firstBank(before) === undefined)
    return loadOf(before) === null ? 'bank-added' : 'bank-chosen';
  if (edit.do === 'removeReader' && after.commands.length < before.commands.length) return 'commands-dropped';
  if (samePlain(readersOf(before), readersOf(after))) return null;
  if (edit.do === 'removeZone') return 'readers-moved';
  return edit.do === 'load' ? 'readers-widened' : null;
}
