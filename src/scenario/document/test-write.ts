import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand } from './document.ts';
import { LIMITS } from './limits.ts';

/**
 * A split, a merge or a leader transfer stops writes for a few milliseconds, so under a light load hardly any write is affected. A test
 * write is an ordinary `put` that is timed to fall into that window. Its time and its value link it to the operation, so documents and
 * links need no field for it.
 */

/**
 * The delay from a split or leader transfer to the put that probes it (test write), by which PD's request has reached the leader. That
 * depends on the network, so it is the same on all timers. A merge begins later, so its write is sent when the Region freezes.
 */
export const TEST_WRITE_DELAY_US = 2_000;

const VALUE_PREFIX = 'test-of-';

type Commands = readonly ScenarioCommand[];
type Put = Extract<ScenarioCommand, { do: 'put' }>;
type Operation = Extract<ScenarioCommand, { do: 'splitRegion' | 'mergeRegion' | 'transferLeader' }>;

export function isSplitMergeOrTransfer(command: ScenarioCommand | undefined): command is Operation {
  return command?.do === 'splitRegion' || command?.do === 'mergeRegion' || command?.do === 'transferLeader';
}

/**
 * Returns the put that probes a split, merge or transfer. It goes to an unused key at the start of the Region, the half that a split gives
 * to the new Region. Undefined if the range has no such key.
 */
export function newTestWrite(
  operation: Operation,
  at: SimTime,
  range: KeyRange,
  commands: Commands,
): Put | undefined {
  const fits = (key: string) => key.length <= LIMITS.typedKeyChars && rangeContains(range, encodeRawKey(key));
  const key = unusedTestKey(decodeRawKey(range.startKey), commands, fits);
  return key === undefined ? undefined : { at, do: 'put', key, value: valueFor(operation) };
}

/** Returns a key `<start>-test<N>` that `fits` and that no command uses. N counts down, so that each key sorts before the earlier ones. */
export function unusedTestKey(
  start: string,
  commands: Commands,
  fits: (key: string) => boolean = () => true,
): string | undefined {
  const used = new Set(commands.flatMap((each) => ('key' in each ? [each.key] : [])));
  for (let n = 999; n >= 100; n--) {
    const key = `${start}-test${n}`;
    if (!used.has(key) && fits(key)) return key;
  }
  return undefined;
}

export function testWriteOf(operation: ScenarioCommand | undefined, commands: Commands): Put | undefined {
  if (!isSplitMergeOrTransfer(operation)) return undefined;
  // After a failed merge, a matching write may belong to a second attempt.
  return commands.find(
    (each): each is Put =>
      isSentInto(operation, each) && operationOfTestWrite(each, commands)?.at === operation.at,
  );
}

/** Returns the split, merge or leader transfer that a put was timed to run into; undefined for any other command. */
export function operationOfTestWrite(
  write: ScenarioCommand | undefined,
  commands: Commands,
): Operation | undefined {
  if (write?.do !== 'put' || !write.value.startsWith(VALUE_PREFIX)) return undefined;
  return commands.filter(isSplitMergeOrTransfer).findLast((each) => isSentInto(each, write));
}

export function isTestWrite(command: ScenarioCommand | undefined, commands: Commands): boolean {
  return operationOfTestWrite(command, commands) !== undefined;
}

function isSentInto(operation: Operation, write: ScenarioCommand): boolean {
  const delayUs = write.at - operation.at;
  const isTimed = operation.do === 'mergeRegion' ? delayUs > 0 : delayUs === TEST_WRITE_DELAY_US;
  return isTimed && write.do === 'put' && write.value === valueFor(operation);
}

function valueFor(operation: Operation): string {
  return `${VALUE_PREFIX}${operation.do === 'mergeRegion' ? 'merge' : 'region'}-${operation.region}`;
}
