import type { Cause } from '../../model/cause.ts';
import type { Frame } from '../../model/frame.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { regionsById } from '../base/lookup.ts';
import { processName } from '../base/server-name.ts';
import { shortKey } from '../base/short-text.ts';
import { briefDuration } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import type { ReplicaCellMark } from './cell-mark.tsx';

/** The line drawn from something that is stuck to the root cause of the wait, with the lock involved, if any. */
export interface RootCauseLine {
  /** Alternative labels for the line, from the longest to the shortest. */
  readonly names: readonly string[];
  /** The processes at which the line to the root cause ends. */
  readonly ends: readonly ProcessId[];
  readonly lock: {
    readonly region: RegionId;
    readonly store: StoreId;
    readonly mark: ReplicaCellMark;
  } | null;
}

export function lineToRootCause(frame: Frame, cause: Cause): RootCauseLine {
  const { says, who } = cause;
  const names = [tell(says, namesOf(frame)), ...(who.length === 0 ? [] : [who.map(processName).join(', ')])];
  return { names, ends: who, lock: lockOf(frame, cause) };
}

function lockOf(frame: Frame, { chain }: Cause): RootCauseLine['lock'] {
  const link = chain.find((each) => each[0] === 'via.lock');
  if (link === undefined) return null;
  const words = say.causes.line;
  const [, key, region, store, since] = link;
  const row = regionsById(frame.regions).get(region);
  const locks = row?.leader === store ? row.inFlightTotal : 0;
  const names = [...(locks > 1 ? [words.oldestOf(locks)] : []), words.lockOf(shortKey(key)), words.lock];
  return {
    region,
    store,
    mark: { is: 'lock', names, detail: words.heldFor(briefDuration(frame.at - since)), dots: [] },
  };
}
