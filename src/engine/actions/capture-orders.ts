import { hasChange } from '../../base/has-change.ts';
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
import { captureActor, captures, cdcOwner, liveCapture } from '../servers/captures.ts';
import { infoOfChangefeed, ownerRow, stateOfChangefeed } from '../servers/changefeeds.ts';
import type { Order, Status } from './follow-up.ts';
import type { Situation } from './handler.ts';
import { ORDER_BYTES } from './orders.ts';
import { whyDown, whyNoCapture, whyNoOwner } from './refusals.ts';

/** What `cdc cli` asks of the capture cluster, and how the operator sees that it has happened. */

/** Any capture writes a new changefeed to etcd. */
export function creationOrder(spec: ChangefeedSpec): Order {
  const message: CreateChangefeed = { kind: 'ticdc.create-changefeed', bytes: ORDER_BYTES, spec };
  const { id } = spec;
  return {
    ...{ message, subject: subjectOf(id), repeats: true },
    send({ world, progress }) {
      progress.expectChangefeed(id);
      // A second capture that tried it could bring the changefeed back after its removal.
      const isInHand = captures(world).some(
        (each) => each.health !== 'down' && captureActor(each).creates(id),
      );
      const capture = liveCapture(world);
      if (!isInHand && capture !== null) world.inject(capture.id, message);
    },
    look: ({ world }) =>
      infoOfChangefeed(id, world) === null ? { waits: whyNoCapture(world) ?? ['no.saved-by-etcd'] } : 'done',
  };
}

export function pauseOrder(changefeed: ChangefeedId): Order {
  return ownerOrder(
    setting(changefeed, 'stopped'),
    (world) => stateOfChangefeed(changefeed, world) === 'stopped',
  );
}

/** A changefeed may fail again at once, so its state alone cannot tell that it was resumed. */
export function resumeOrder(changefeed: ChangefeedId, checkpoint: SetChangefeed['checkpoint']): Order {
  const message = { ...setting(changefeed, 'normal'), ...(checkpoint === undefined ? {} : { checkpoint }) };
  const runs = (world: World) => !['', 'stopped', 'failed'].includes(stateOfChangefeed(changefeed, world));
  return {
    ...ownerOrder(message, runs),
    hear(event) {
      if (event.kind !== 'changefeed.state-changed' || event.changefeed !== changefeed) return null;
      return event.state === 'failed' ? 'done' : null;
    },
  };
}

export function updateOrder(changefeed: ChangefeedId, change: UpdateChangefeed['change']): Order {
  const message: UpdateChangefeed = {
    kind: 'ticdc.update-changefeed',
    bytes: ORDER_BYTES,
    changefeed,
    change,
  };
  return ownerOrder(message, (world) => {
    const info = infoOfChangefeed(changefeed, world);
    return info !== null && hasChange(info, change);
  });
}

/** It ends only when no running capture knows the name any more, so that a successor cannot be taken for it. */
export function removalOrder(changefeed: ChangefeedId): Order {
  const message = setting(changefeed, 'removed');
  return {
    ...{ message, subject: subjectOf(changefeed), repeats: true },
    send({ world, progress }, isFirst) {
      if (isFirst) progress.expectRemoval(changefeed);
      tellOwner(message, world);
    },
    look({ world }) {
      const isKnown = captures(world, changefeed).some(
        (each) => each.health === 'up' && captureActor(each).knows(changefeed),
      );
      const waits = whyNoOwner(world, changefeed) ?? (isKnown ? NOT_YET : null);
      return waits === null ? 'done' : { waits };
    },
    onDone({ world, progress }) {
      // No owner has reported the removal if the changefeed never existed, or if its owner died just then.
      const reason = ['feed.set-by-operator', 'removed'] as const;
      if (progress.expectsRemoval(changefeed))
        world.trace('', { kind: 'changefeed.state-changed', changefeed, state: 'removed', reason });
    },
  };
}

/** The span is looked up each time: a schema change or an update may replace it. */
export function moveOrder(changefeed: ChangefeedId, key: string, toProcess: ProcessId): Order {
  return {
    ...{ subject: `span/${changefeed}/${key}`, replaces: true, repeats: true },
    send({ world }) {
      const span = spanAt(changefeed, key, world);
      if (span === undefined) return;
      tellOwner(
        { kind: 'ticdc.move-span', bytes: ORDER_BYTES, changefeed, span: span.span, toProcess },
        world,
      );
    },
    look(at) {
      const { world } = at;
      const { capture } = captureActor(world.process(toProcess)).status().capture;
      if (spanAt(changefeed, key, world)?.primary === capture) return 'done';
      const fails =
        whyGone(changefeed, at) ?? whyNoSpan(changefeed, key, at) ?? whyTakesNone(toProcess, world);
      return fails === null ? { waits: whyNoOwner(world, changefeed) ?? NOT_YET } : { fails };
    },
  };
}

/** `isOwner`: a document may drain the owner, which TiCDC refuses. It then stays the owner, and gives its spans away. */
export function drainOrder(process: ProcessId, isOwner: boolean): Order {
  const message: DrainCapture = { kind: 'ticdc.drain-capture', bytes: ORDER_BYTES, process };
  return {
    ...{ subject: `drain/${process}`, replaces: true, repeats: true },
    send({ world }) {
      if (isOwner || cdcOwner(world) !== process) tellOwner(message, world);
    },
    look({ world }) {
      const target = world.process(process);
      if (captureActor(target).isDrained) return 'done';
      if (target.health === 'down') return { fails: ['no.process-health', process, 'down'] };
      if (cdcOwner(world) === process) return { fails: ['no.drain-owner', process] };
      return { waits: whyNoOwner(world) ?? whyDown(process, world) ?? NOT_YET };
    },
  };
}

/** A changefeed as it will be once the orders so far are carried out. `state` is '' before its first one. */
export function expected(
  changefeed: ChangefeedId,
  { world, standing }: Situation,
): { readonly info: ChangefeedSpec | null; readonly state: string } {
  let info = infoOfChangefeed(changefeed, world);
  let state = stateOfChangefeed(changefeed, world);
  for (const { order } of standing.orders.open) {
    if (order.subject !== subjectOf(changefeed)) continue;
    const message = order.message as ConsoleMessage;
    if (message.kind === 'ticdc.create-changefeed') [info, state] = [message.spec, 'normal'];
    else if (message.kind === 'ticdc.set-changefeed') state = message.to;
    else if (message.kind === 'ticdc.update-changefeed' && info !== null)
      info = { ...info, ...message.change };
  }
  return { info, state };
}

export function hasChangefeedOrders({ standing }: Situation): boolean {
  return standing.orders.open.some(({ order }) => order.subject?.startsWith(subjectOf('')) === true);
}

/** An owner that has not listed the spans yet is no reason: it will. */
export function whyNoSpan(changefeed: ChangefeedId, key: string, at: Situation): RefusalStatement | null {
  const { state } = expected(changefeed, at);
  if (['stopped', 'failed', 'finished'].includes(state)) return ['no.spans-in-state', changefeed, state];
  const hasSpans = (ownerRow(changefeed, at.world)?.spans.length ?? 0) > 0;
  return hasSpans && spanAt(changefeed, key, at.world) === undefined ? ['no.span', changefeed, key] : null;
}

export function whyTakesNone(process: ProcessId, world: World): RefusalStatement | null {
  const capture = world.process(process);
  if (capture.health === 'down') return whyDown(process, world);
  return captureActor(capture).isDrained ? ['no.capture-drained', process] : null;
}

const NOT_YET: RefusalStatement = ['no.done-by-owner'];

function subjectOf(changefeed: ChangefeedId): string {
  return `changefeed/${changefeed}`;
}

function setting(changefeed: ChangefeedId, to: SetChangefeed['to']): SetChangefeed {
  return { kind: 'ticdc.set-changefeed', bytes: ORDER_BYTES, changefeed, to };
}

function ownerOrder(message: SetChangefeed | UpdateChangefeed, isDone: (world: World) => boolean): Order {
  const { changefeed } = message;
  return {
    ...{ message, subject: subjectOf(changefeed), repeats: true },
    send: ({ world }) => tellOwner(message, world),
    look(at): Status {
      if (isDone(at.world)) return 'done';
      const fails = whyGone(changefeed, at);
      return fails === null ? { waits: whyNoOwner(at.world, changefeed) ?? NOT_YET } : { fails };
    },
  };
}

function whyGone(changefeed: ChangefeedId, { world, standing }: Situation): RefusalStatement | null {
  const exists = standing.changefeeds.has(changefeed) || infoOfChangefeed(changefeed, world) !== null;
  return exists ? null : ['no.changefeed', changefeed];
}

function tellOwner(message: ConsoleMessage, world: World): void {
  const owner = cdcOwner(world, 'changefeed' in message ? message.changefeed : undefined);
  if (owner !== undefined) world.inject(owner, message);
}

/** As the owner has it. */
function spanAt(changefeed: ChangefeedId, key: string, world: World) {
  // In the order of the store, where t3_r10 comes after t3_r9.
  const at = encodeRawKey(key);
  return ownerRow(changefeed, world)?.spans.find(
    ({ startWords, endWords }) =>
      (startWords === '−∞' || encodeRawKey(startWords) <= at) &&
      (endWords === '+∞' || at < encodeRawKey(endWords)),
  );
}
