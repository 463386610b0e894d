import { isNoOpChange } from '../../base/no-op-change.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import type {
  ChangefeedSpec,
  ConsoleMessage,
  CreateChangefeed,
  DrainCapture,
  SetChangefeed,
  UpdateChangefeed,
} from '../../systems/ticdc/msg.ts';
import { captureActor, captureProcesses, cdcOwner, liveCapture } from '../servers/captures.ts';
import { infoOfChangefeed, changefeedRowAtOwner, stateOfChangefeed } from '../servers/changefeeds.ts';
import type { ActionPreconditionState } from './handler.ts';
import { resumeTsOf, sinkAndFilterAfterUpdate, withSchemaCopy } from './new-target.ts';
import { ADMIN_MESSAGE_BYTES } from './orders.ts';
import type { AdminOrderPlan, AdminOrderStatus } from './plan.ts';
import { whyProcessIsNotUp, whyNoCapture, whyNoCdcOwner } from './refusals.ts';

/** The plans for requests that `cdc cli` sends to the capture cluster: how each is sent, and how its effect is detected. */
export const CDC_ADMIN_ORDER_PLANS = {
  /** Creates a changefeed. `jobs` is the number of schema changes that had been submitted when it was requested. */
  create: (spec: ChangefeedSpec, jobs: number) =>
    withSchemaCopy(
      creation(spec),
      () => spec,
      jobs,
      () => spec.startTs,
    ),
  update: (changefeed: ChangefeedId, change: UpdateChangefeed['change'], jobs: number) =>
    withSchemaCopy(
      update(changefeed, change),
      (world) => sinkAndFilterAfterUpdate(changefeed, change, world),
      jobs,
      (world) => resumeTsOf(changefeed, world),
    ),
  begin,
  pause,
  resume,
  remove,
  move,
  drain,
};

/**
 * Returns the plan that creates a changefeed declared in the scenario. It does not queue behind other requests for that changefeed, because
 * those made before its start time are waiting for the creation.
 */
function begin(spec: ChangefeedSpec): AdminOrderPlan {
  const plan = creation(spec);
  return {
    ...plan,
    subject: `creation/${spec.id}`,
    look: (state, ageUs) => (state.commandState.generations.has(spec.id) ? 'done' : plan.look(state, ageUs)),
  };
}

/** Creates a changefeed. Any live capture can take the request and write the changefeed to etcd. */
function creation(spec: ChangefeedSpec): AdminOrderPlan {
  const message: CreateChangefeed = { kind: 'ticdc.create-changefeed', bytes: ADMIN_MESSAGE_BYTES, spec };
  const { id } = spec;
  return {
    subject: subjectOf(id),
    repeats: true,
    send({ world, progress }) {
      progress.expectChangefeed(id);
      // Send the request to create the changefeed only if no capture is working on it: a second attempt could bring the changefeed back
      // after its removal.
      const isInHand = captureProcesses(world).some(
        (each) => each.health !== 'down' && captureActor(each).creates(id),
      );
      const capture = liveCapture(world);
      if (!isInHand && capture !== null) world.inject(capture.id, message);
    },
    look: ({ world }) =>
      infoOfChangefeed(id, world) === null ? { waits: whyNoCapture(world) ?? ['no.saved-by-etcd'] } : 'done',
  };
}

function pause(changefeed: ChangefeedId): AdminOrderPlan {
  return toOwner(
    setting(changefeed, 'stopped'),
    (world) => stateOfChangefeed(changefeed, world) === 'stopped',
  );
}

/** A resumed changefeed may fail again at once, so its state alone does not show that the resume took effect. */
function resume(changefeed: ChangefeedId, checkpoint: SetChangefeed['checkpoint']): AdminOrderPlan {
  const message = { ...setting(changefeed, 'normal'), ...(checkpoint === undefined ? {} : { checkpoint }) };
  const isRunning = (world: World) =>
    !['', 'stopped', 'failed'].includes(stateOfChangefeed(changefeed, world));
  return {
    ...toOwner(message, isRunning),
    hear(event) {
      if (event.kind !== 'changefeed.state-changed' || event.changefeed !== changefeed) return null;
      return event.state === 'failed' ? 'done' : null;
    },
  };
}

function update(changefeed: ChangefeedId, change: UpdateChangefeed['change']): AdminOrderPlan {
  const message: UpdateChangefeed = {
    kind: 'ticdc.update-changefeed',
    bytes: ADMIN_MESSAGE_BYTES,
    changefeed,
    change,
  };
  return toOwner(message, (world) => {
    const info = infoOfChangefeed(changefeed, world);
    return info !== null && isNoOpChange(info, change);
  });
}

/**
 * A removal is done only when no running capture knows the changefeed's name, so that a new changefeed of that name cannot be mistaken for
 * the old.
 */
function remove(changefeed: ChangefeedId): AdminOrderPlan {
  const message = setting(changefeed, 'removed');
  return {
    subject: subjectOf(changefeed),
    repeats: true,
    send({ world, progress }, isFirst) {
      if (isFirst) progress.expectRemoval(changefeed);
      tellOwner(message, world);
    },
    look({ world }) {
      const isKnown = captureProcesses(world, changefeed).some(
        (each) => each.health === 'up' && captureActor(each).knows(changefeed),
      );
      const waitReason = whyNoCdcOwner(world, changefeed) ?? (isKnown ? NOT_YET : null);
      return waitReason === null ? 'done' : { waits: waitReason };
    },
    onDone({ world, progress }) {
      // Trace the changefeed's removal here if no owner has done so, because the changefeed never existed or its owner died just then.
      const reason = ['feed.set-by-operator', 'removed'] as const;
      if (progress.expectsRemoval(changefeed))
        world.trace('', { kind: 'changefeed.state-changed', changefeed, state: 'removed', reason });
    },
  };
}

/** Moves the span that contains `key`. The span is looked up on every attempt, because a schema change or an update may replace it. */
function move(changefeed: ChangefeedId, key: string, toProcess: ProcessId): AdminOrderPlan {
  return {
    subject: `span/${changefeed}/${key}`,
    replaces: true,
    repeats: true,
    send({ world }) {
      const span = spanAt(changefeed, key, world);
      if (span === undefined) return;
      tellOwner(
        { kind: 'ticdc.move-span', bytes: ADMIN_MESSAGE_BYTES, changefeed, span: span.span, toProcess },
        world,
      );
    },
    look(state) {
      const { world } = state;
      const { capture } = captureActor(world.process(toProcess)).status().capture;
      if (spanAt(changefeed, key, world)?.primary === capture) return 'done';
      const failureReason =
        whyGone(changefeed, state) ??
        whyNoSpanAtKey(changefeed, key, state) ??
        whyCaptureTakesNoSpans(toProcess, world);
      return failureReason === null
        ? { waits: whyNoCdcOwner(world, changefeed) ?? NOT_YET }
        : { fails: failureReason };
    },
  };
}

/**
 * Drains a capture. `isOwner` is true if a document drains the owner, which TiCDC refuses: the capture then stays the owner, and gives its
 * spans away.
 */
function drain(process: ProcessId, isOwner: boolean): AdminOrderPlan {
  const message: DrainCapture = { kind: 'ticdc.drain-capture', bytes: ADMIN_MESSAGE_BYTES, process };
  return {
    subject: `drain/${process}`,
    replaces: true,
    repeats: true,
    send({ world }) {
      if (isOwner || cdcOwner(world) !== process) tellOwner(message, world);
    },
    look({ world, commandState }) {
      const target = world.process(process);
      if (captureActor(target).isDrained) return 'done';
      if (target.health === 'down') return { fails: ['no.process-health', process, 'down'] };
      if (cdcOwner(world) === process) return { fails: ['no.drain-owner', process] };
      return {
        waits:
          whyNoCdcOwner(world) ??
          whyProcessIsNotUp(process, world) ??
          whyNotNormal(commandState.changefeeds, world) ??
          NOT_YET,
      };
    },
  };
}

function whyNotNormal(changefeeds: Iterable<ChangefeedId>, world: World): RefusalStatement | null {
  for (const changefeed of changefeeds) {
    const state = stateOfChangefeed(changefeed, world);
    if (state === 'warning' || state === 'pending') return ['no.drain-state', changefeed, state];
  }
  return null;
}

/**
 * Returns a changefeed's info and state as they will be once all pending operator requests are carried out. `state` is '' until the
 * changefeed has a state.
 */
export function expectedChangefeedState(
  changefeed: ChangefeedId,
  { world, commandState }: ActionPreconditionState,
): { readonly info: ChangefeedSpec | null; readonly state: string } {
  let info = infoOfChangefeed(changefeed, world);
  let state = stateOfChangefeed(changefeed, world);
  for (const { order, subject } of commandState.orders.open) {
    if (subject !== subjectOf(changefeed)) continue;
    if (order[0] === 'create') info = order[1];
    if (order[0] === 'update' && info !== null) info = { ...info, ...order[2] };
    state = STATE_AFTER[order[0]] ?? state;
  }
  return { info, state };
}

export function hasPendingChangefeedRequests({ commandState }: ActionPreconditionState): boolean {
  return commandState.orders.open.some(({ subject }) => subject?.startsWith(subjectOf('')) === true);
}

/** Why the changefeed has no span at `key`; null if it has one, or if the owner has not listed the spans yet. */
export function whyNoSpanAtKey(
  changefeed: ChangefeedId,
  key: string,
  current: ActionPreconditionState,
): RefusalStatement | null {
  const { state } = expectedChangefeedState(changefeed, current);
  if (['stopped', 'failed', 'finished'].includes(state)) return ['no.spans-in-state', changefeed, state];
  const hasSpans = (changefeedRowAtOwner(changefeed, current.world)?.spans.length ?? 0) > 0;
  return hasSpans && spanAt(changefeed, key, current.world) === undefined
    ? ['no.span', changefeed, key]
    : null;
}

export function whyCaptureTakesNoSpans(process: ProcessId, world: World): RefusalStatement | null {
  const capture = world.process(process);
  if (capture.health === 'down') return whyProcessIsNotUp(process, world);
  return captureActor(capture).isDrained ? ['no.capture-drained', process] : null;
}

const STATE_AFTER: Readonly<Record<string, string>> = {
  create: 'normal',
  pause: 'stopped',
  resume: 'normal',
  remove: 'removed',
};
const NOT_YET: RefusalStatement = ['no.done-by-owner'];

function subjectOf(changefeed: ChangefeedId): string {
  return `changefeed/${changefeed}`;
}

function setting(changefeed: ChangefeedId, to: SetChangefeed['to']): SetChangefeed {
  return { kind: 'ticdc.set-changefeed', bytes: ADMIN_MESSAGE_BYTES, changefeed, to };
}

function toOwner(
  message: SetChangefeed | UpdateChangefeed,
  isDone: (world: World) => boolean,
): AdminOrderPlan {
  const { changefeed } = message;
  return {
    subject: subjectOf(changefeed),
    repeats: true,
    send: ({ world }) => tellOwner(message, world),
    look(state): AdminOrderStatus {
      if (isDone(state.world)) return 'done';
      const failureReason = whyGone(changefeed, state);
      return failureReason === null
        ? { waits: whyNoCdcOwner(state.world, changefeed) ?? NOT_YET }
        : { fails: failureReason };
    },
  };
}

function whyGone(
  changefeed: ChangefeedId,
  { world, commandState }: ActionPreconditionState,
): RefusalStatement | null {
  const exists = commandState.changefeeds.has(changefeed) || infoOfChangefeed(changefeed, world) !== null;
  return exists ? null : ['no.changefeed', changefeed];
}

function tellOwner(message: ConsoleMessage, world: World): void {
  const owner = cdcOwner(world, 'changefeed' in message ? message.changefeed : undefined);
  if (owner !== undefined) world.inject(owner, message);
}

/** Returns the span that contains `key`, according to the owner. */
function spanAt(changefeed: ChangefeedId, key: string, world: World) {
  // Compare encoded keys, as the store does: t3_r10 comes after t3_r9.
  const encodedKey = encodeRawKey(key);
  return changefeedRowAtOwner(changefeed, world)?.spans.find(
    ({ startWords, endWords }) =>
      (startWords === '−∞' || encodeRawKey(startWords) <= encodedKey) &&
      (endWords === '+∞' || encodedKey < encodeRawKey(endWords)),
  );
}
