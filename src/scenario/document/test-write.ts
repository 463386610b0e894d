import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand } from './document.ts';
import { LIMITS } from './limits.ts';

/**
 * A test write is an ordinary `put` that is timed to hit the few milliseconds in which a split, merge or leader transfer blocks writes; a
 * light workload would rarely hit them. Its time and value identify its operation, so documents and links need no extra field.
 */

/**
 * The delay from a split or leader transfer to the put that tests it. By then PD's request has reached the leader; that depends only on the
 * network, so the delay does not scale with the timers. A merge begins later, so its put is sent when the Region freezes.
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
 * Returns a put that tests a split, merge or leader transfer. It writes an unused key at the start of the Region, which is the half that a
 * split gives to the new Region. Undefined if the range has no unused key.
 */
export function newTestWrite(
  operation: Operation,
  at: SimTime,
  range: KeyRange,
  commands: Commands,
): Put | undefined {
  const isUsableKey = (key: string) =>
    key.length <= LIMITS.typedKeyChars && rangeContains(range, encodeRawKey(key));
  const key = unusedTestKey(decodeRawKey(range.startKey), commands, isUsableKey);
  return key === undefined ? undefined : { at, do: 'put', key, value: valueFor(operation) };
}

/** Returns a key `<start>-test<N>` that `fits` and that no command uses. N counts down, so that each key sorts before the earlier ones. */
function unusedTestKey(
  start: string,
  commands: Commands,
  fits: (key: string) => boolean = () => true,
): string | undefined {
  const usedKeys = new Set(commands.flatMap((each) => ('key' in each ? [each.key] : [])));
  for (let n = 999; n >= 100; n--) {
    const key = `${start}-test${n}`;
    if (!usedKeys.has(key) && fits(key)) return key;
  }
  return undefined;
}

export function testWriteOf(operation: ScenarioCommand | undefined, commands: Commands): Put | undefined {
  if (!isSplitMergeOrTransfer(operation)) return undefined;
  // Make sure that the put tests this very operation: after a failed merge, a matching put may belong to a second attempt.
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
  const hasTestWriteDelay = operation.do === 'mergeRegion' ? delayUs > 0 : delayUs === TEST_WRITE_DELAY_US;
  return hasTestWriteDelay && write.do === 'put' && write.value === valueFor(operation);
}

function valueFor(operation: Operation): string {
  return `${VALUE_PREFIX}${operation.do === 'mergeRegion' ? 'merge' : 'region'}-${operation.region}`;
}
