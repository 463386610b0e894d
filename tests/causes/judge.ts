import { blocksUntilUserActs, rootCausesOf, currentWaitsOf } from '../../src/model/cause.ts';
import type { Cause, WaiterWithCause } from '../../src/model/cause.ts';
import type { Frame } from '../../src/model/frame.ts';
import type { TimerPreset } from '../../src/model/timers.ts';
import { resultLabel } from '../../src/ui/state/outcome-labels.ts';
import { lineToRootCause } from '../../src/ui/causes/root-cause-line.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { describeCurrentWait } from '../../src/ui/narration/situation.ts';
import { tell, namesOf } from '../../src/ui/strings/index.ts';
import type { Injection } from './cases.ts';
import { SCHEDULES } from './play.ts';

/** Judges causes by the harm that was done, and by figures that the search for a cause does not make. */

/** The root that each harm must be called by. All other roots are steps of a recovery. */
const ROOTS: Readonly<Record<string, Cause['says'][0]>> = {
  kill: 'cause.down',
  pause: 'cause.paused',
  'partition-az': 'cause.zone-cut-off',
  'cut-link': 'cause.link-cut',
  'slow-link': 'cause.link-slow',
  'lossy-link': 'cause.link-lossy',
  'stall-disk': 'cause.disk-stalled',
  'slow-disk': 'cause.disk-slow',
  'stall-lane': 'cause.worker-stalled',
  'clock-skew': 'cause.clock',
  'target-error': 'cause.refused',
};

/** Steps that only some victims can bring about. */
const STEPS: readonly (readonly [steps: RegExp, victims: RegExp])[] = [
  [/no-leader|former-leader/, /store|az-/],
  [/no-pd-leader|finding-pd/, /pd|etcd|az-/],
  [/old-session|joining|no-owner/, /capture|pd|etcd|az-/],
  [/sink-backoff/, /mysql|kafka|s3|capture|az-/],
  [/view-restarting/, /mv-|az-/],
  [/disaster|switchover|merging|drained|ddl-|changefeed-paused|view-stopped/, /^$/],
];

/** In ms: no step of a recovery, and no timer that gets around a harm, takes longer. `lag` is twice that of the slowest healthy setup. */
const LONGEST = {
  watchable: { step: 4_000, timer: 8_000, lag: 7_000 },
  real: { step: 22_000, timer: 40_000, lag: 19_000 },
};

/** What is wrong with the causes in these frames. `injections` are those that may be blamed. */
export function wrongIn(
  frames: readonly Frame[],
  timers: TimerPreset,
  injections: readonly Injection[],
): string[] {
  const { repairAt } = SCHEDULES[timers];
  const wrong = new Map<string, number>();
  const note = (frame: Frame, all: readonly string[]) => {
    for (const text of all) wrong.set(text, wrong.get(text) ?? frame.outcome.atMs);
  };
  let lasting = new Map<string, number>();
  for (const frame of frames) {
    const { atMs } = frame.outcome;
    const isHarmed = atMs < repairAt;
    const waits = currentWaitsOf(frame.outcome);
    note(frame, [
      ...unexplained(frame, timers),
      ...misprinted(frame),
      ...waits.flatMap(({ cause }) => misnamed(cause, frame, injections, isHarmed)),
    ]);
    const claims = waits.flatMap((wait) => (isHarmed ? claimOf(wait, timers) : []));
    lasting = new Map(claims.map(({ text }) => [text, lasting.get(text) ?? atMs]));
    note(
      frame,
      claims.filter(({ text, ms }) => atMs - (lasting.get(text) ?? atMs) > ms).map(({ text }) => text),
    );
  }
  return [...[...wrong].map(([text, ms]) => `${ms} ms: ${text}`), ...wrongOverall(frames, repairAt)];
}

function isBlame(cause: Cause): boolean {
  return rootCausesOf(cause).every(([kind]) => Object.values(ROOTS).includes(kind));
}

function misnamed(
  cause: Cause,
  { processes }: Frame,
  injections: readonly Injection[],
  isHarmed: boolean,
): string[] {
  const { says, who, end } = cause;
  if (!isBlame(cause)) {
    const victims = injections.flatMap((injection) => injection.victims).join();
    const isPossible =
      injections.length > 0 && STEPS.every(([steps, causes]) => !steps.test(says[0]) || causes.test(victims));
    return isPossible ? [] : [`${says.join()} is no step of this recovery`];
  }
  const kinds = new Set<unknown>(rootCausesOf(cause).map(([kind]) => kind));
  const victims = injections
    .filter(({ action }) => kinds.has(ROOTS[/fault=(\S+)/.exec(action)?.[1] ?? action.replace(/ .*/, '')]))
    .flatMap((injection) => injection.victims);
  const isVictim = (id: string) =>
    victims.includes(id) || processes.some((each) => each.id === id && victims.includes(each.az));
  if (who.length === 0 || !who.every(isVictim)) return [`${says.join()} names a bystander`];
  // A sink backs off after an error, also where the target has recovered since.
  return isHarmed || end === 'retry' ? [] : [`${says.join()} was repaired`];
}

/** While the harm lasts, a step or a timer must end the wait, or give way to the harm itself. */
function claimOf({ what, cause }: WaiterWithCause, timers: TimerPreset): { text: string; ms: number }[] {
  if (!isBlame(cause)) return [{ text: `${what[0]} names only steps`, ms: LONGEST[timers].step }];
  if (blocksUntilUserActs(cause) || cause.end === 'heal-delay') return [];
  return [{ text: `${what.join()} is not ended by “${cause.end}”`, ms: LONGEST[timers].timer }];
}

function unexplained({ outcome: { service, reads, delivery } }: Frame, timers: TimerPreset): string[] {
  const late = delivery.filter(
    ({ state, lagMs }) => state !== 'following' || (lagMs ?? 0) > LONGEST[timers].lag,
  );
  return [
    ...late.filter(({ cause }) => cause === null).map(({ id }) => id),
    ...((service.oldestWaitingMs ?? 0) > 3_000 && service.waits.length === 0 ? ['a write'] : []),
    ...(reads?.openGaps ?? [])
      .filter(
        ({ reader, lengthMs }) => lengthMs > 1_000 && !reads?.waits.some((each) => each.reader === reader),
      )
      .map(({ reader }) => reader),
  ].map((name) => `${name} is late without a cause`);
}

/** Sentence, badge and Line say what the engine says. */
function misprinted(frame: Frame): string[] {
  const causes = currentWaitsOf(frame.outcome).map(({ cause }) => cause);
  const sentence = stripMarkup(describeCurrentWait(frame) ?? '');
  if (causes.length === 0) return sentence === '' ? [] : [`nothing waits, but: ${sentence}`];
  // Waits with different roots and the same end are told as one.
  const isJoined = causes.some(
    ({ says, end }) =>
      end !== 'step' &&
      causes.some((other) => other.end === end && String(other.says) !== String(says)) &&
      sentence.includes(` ${tell([`end.${end}`], namesOf(frame))}.`),
  );
  const isWhole =
    (isJoined || causes.some(({ says }) => sentence.includes(` ${tell(says, namesOf(frame))}.`))) &&
    !/undefined|(cause|end|via)\.\w/.test(sentence);
  // The steps of a recovery pass too quickly to be read. A harm must be told.
  const isRightlySilent = sentence === '' && !causes.some(isBlame);
  return [
    ...(isWhole || isRightlySilent ? [] : [`the sentence is: ${sentence}`]),
    ...(resultLabel(frame.outcome).startsWith('OK') ? ['the badge says OK'] : []),
    ...(causes.every((cause) => lineToRootCause(frame, cause).ends.join() === cause.who.join())
      ? []
      : ['a Line ends elsewhere']),
  ];
}

function wrongOverall(frames: readonly Frame[], repairAt: number): string[] {
  const waitsIn = (frame?: Frame) => (frame === undefined ? [] : currentWaitsOf(frame.outcome));
  const all = frames.flatMap(waitsIn);
  // A client gives a request up and makes another, so only a delivery must go on waiting.
  const stillWaiting = waitsIn(frames.findLast(({ outcome }) => outcome.atMs < repairAt)).map(({ what }) =>
    what.join(),
  );
  const givenUp = all.filter(
    ({ what, cause }) =>
      /changefeed|view/.test(what[0]) && blocksUntilUserActs(cause) && !stillWaiting.includes(what.join()),
  );
  return [
    ...givenUp
      .slice(0, 1)
      .map(({ what, cause }) => `${what.join()} got over ${cause.says.join()} without help`),
    ...waitsIn(frames.at(-1)).map(({ cause }) => `${cause.says.join()} never ends`),
  ];
}
