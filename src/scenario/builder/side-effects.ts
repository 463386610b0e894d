import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { firstBankWorkload, readWorkloadsOf } from '../workloads/traits.ts';
import type { ScenarioEdit } from './edits.ts';
import { workloadPresetOf } from './load.ts';

/** A change that an edit of a scenario made beyond what was requested. The page has a sentence for each. */
export type EditSideEffect =
  | 'bank-chosen'
  | 'bank-added'
  | 'readers-moved'
  | 'readers-widened'
  | 'commands-dropped'
  | 'clients-moved';

export function sideEffectOfEdit(
  edit: ScenarioEdit,
  before: ScenarioDoc,
  after: ScenarioDoc,
): EditSideEffect | null {
  if (edit.do === 'loseCity' && after.cluster.clientAz !== before.cluster.clientAz) return 'clients-moved';
  if (edit.do === 'addReader' && firstBankWorkload(before) === undefined)
    return workloadPresetOf(before) === null ? 'bank-added' : 'bank-chosen';
  if (edit.do === 'removeReader' && after.commands.length < before.commands.length) return 'commands-dropped';
  if (isDeepEqual(readWorkloadsOf(before), readWorkloadsOf(after))) return null;
  if (edit.do === 'removeZone') return 'readers-moved';
  return edit.do === 'load' ? 'readers-widened' : null;
}
