import type { CheckInfo } from '../checks/index.ts';
import { CHECKS } from '../checks/index.ts';
import type { FaultParam } from '../faults/index.ts';
import { FAULTS } from '../faults/index.ts';

export type CheckEntry = Omit<CheckInfo, 'kinds'>;

export interface FaultEntry {
  readonly id: string;
  readonly words: string;
  readonly source: string;
  readonly params: readonly (Pick<FaultParam, 'name' | 'type' | 'words'> & {
    readonly default: FaultParam['standard'];
    readonly choices?: FaultParam['choices'];
  })[];
  /** An example action that starts this fault, in the syntax of `parseAction`. */
  readonly example: string;
}

/** What `checks --json` prints. */
export function checkList(): readonly CheckEntry[] {
  return CHECKS.map(({ id, title, words, source, noticeable, only }) => ({
    id,
    title,
    words,
    source,
    noticeable,
    ...(only === undefined ? {} : { only }),
  }));
}

/** What `faults --json` prints. */
export function faultList(): readonly FaultEntry[] {
  return FAULTS.map(({ id, about, source, params, example }) => ({
    id,
    words: about,
    source,
    params: params.map(({ name, type, words, standard, choices }) => ({
      name,
      type,
      words,
      default: standard,
      ...(choices.length > 0 ? { choices } : {}),
    })),
    example: `fault id=f1 fault=${id} ${Object.entries(example)
      .map(([name, value]) => `${name}=${value}`)
      .join(' ')}`,
  }));
}
