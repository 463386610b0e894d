import type { Fork } from '../../model/fork.ts';
import { say, tellCheck } from '../strings/index.ts';
import { withShortKeys } from './fork/short-keys.ts';
import type { Both } from './run-both.ts';

/** What went wrong, in one sentence. The fork comes later, and may show that the rule does not help. */
export function headlineOf(both: Both, fork: Fork | null): string {
  const { lacking, inSpite, failsAnyway } = say.breaking;
  const damage = fork === null ? damageWords(both) : withShortKeys(damageWords(both), fork);
  if (both.rule === null) return inSpite(damage);
  return fork?.ending === 'harmed' ? failsAnyway : lacking(damage);
}

function damageWords({ damage, receipt, guarantee }: Both): string {
  if (receipt?.form === 'rows') return say.breaking.keysWrong(receipt.differing, receipt.claim);
  if (receipt?.found.label === 'copiedSum' && receipt.holds === false)
    return say.breaking.tornSum(String(receipt.found.value), String(receipt.told.value));
  return say.damage(damage.says, tellCheck(damage.check, guarantee));
}
