import type { CaptureRow, Frame } from '../../../model/frame.ts';
import type { EntityRef } from '../../../model/inspection.ts';
import { LIMITS } from '../../../scenario/document/limits.ts';
import { changefeedDeliveryOf, zonesWithStores } from '../../base/lookup.ts';
import { processOfRef, refTo } from '../../base/refs.ts';
import { say, namesOf } from '../../strings/index.ts';
import { spansPictureAt } from '../../subjects/spans.ts';
import { disabledActionVerb, killCaptureActionVerb } from '../verbs.ts';
import type { ActionButtonVerb } from '../verbs.ts';
import type { ActionButtonVerbInput } from './context.ts';

export function spanActionVerbs({
  frame,
  selection,
  changefeed = null,
}: ActionButtonVerbInput): ActionButtonVerb[] {
  return [
    addVerb(frame),
    moveVerb(frame, selection, changefeed),
    killCaptureActionVerb(frame, selection),
    ownerVerb(frame),
  ];
}

/** Returns the button that adds a capture, in the zone with the fewest live captures among those that have a store. A zone that is down comes last. */
function addVerb(frame: Frame): ActionButtonVerb {
  const runningCapturesIn = (zone: string) =>
    frame.captures.filter(({ az, health }) => az === zone && health !== 'down').length;
  const isDown = (zone: string) =>
    Number(frame.stores.every(({ az, health }) => az !== zone || health === 'down'));
  const [zone] = zonesWithStores(frame).toSorted(
    (a, b) => isDown(a.id) - isDown(b.id) || runningCapturesIn(a.id) - runningCapturesIn(b.id),
  );
  if (zone === undefined || frame.captures.length >= LIMITS.captures)
    return disabledActionVerb('add-capture', say.story.verbs.why.captureLimit);
  return {
    id: 'add-capture',
    action: { do: 'addCapture', az: zone.id },
    target: namesOf(frame).bareZone(zone.id),
    about: [refTo.zone(zone.id)],
  };
}

/** Returns the button that moves a span from the capture with the most spans to the selected capture, or else to the one with the fewest. */
function moveVerb(frame: Frame, selection: EntityRef | null, chosen: string | null): ActionButtonVerb {
  const { why, target } = say.story.verbs;
  const { changefeed, columns } = spansPictureAt(frame, chosen);
  const name = frame.tables === null ? {} : ({ name: 'move-table' } as const);
  const disabledVerb = (reason: string) => ({ ...disabledActionVerb('move-span', reason), ...name });
  const state = changefeedDeliveryOf(frame, changefeed)?.state ?? 'removed';
  if (state === 'stopped') return disabledVerb(why.changefeedPaused);
  if (state === 'failed') return disabledVerb(why.changefeedFailed);
  if (state !== 'following' && state !== 'behind') return disabledVerb(why.noChangefeed);
  if (ownerOf(frame) === undefined) return disabledVerb(why.noOwner);
  const byLoad = frame.captures
    .filter(({ health }) => health === 'up')
    .sort((a, b) => a.spans.length - b.spans.length);
  if (byLoad.length < 2) return disabledVerb(why.oneCapture);
  const undrainedCaptures = byLoad.filter(({ drained }) => !drained);
  const selectedCaptures = undrainedCaptures.filter(
    ({ process }) => process === processOfRef(selection, frame),
  );
  const settledColumns = columns.filter(({ holdings }) =>
    holdings.every((each) => each === null || each === 'writes'),
  );
  const moves = [...selectedCaptures, ...undrainedCaptures].flatMap((to) =>
    byLoad.toReversed().flatMap((from) => {
      const column = settledColumns.findLast(
        ({ holdings }) => holdings[frame.captures.indexOf(from)] === 'writes',
      );
      return from === to || column === undefined ? [] : { to: to.process, column };
    }),
  );
  const [move] = moves;
  if (move === undefined) {
    const isAnyRunning = settledColumns.some(({ holdings }) =>
      byLoad.some((capture) => holdings[frame.captures.indexOf(capture)] === 'writes'),
    );
    return disabledVerb(isAnyRunning ? why.drained : why.noneRuns);
  }
  const { to, column } = move;
  return {
    id: 'move-span',
    ...name,
    action: { do: 'moveSpan', changefeed, key: column.startWords === '−∞' ? '' : column.startWords, to },
    target: target.to(target.kill(to)),
    about: [refTo.process(to)],
  };
}

function ownerOf({ captures }: Frame): CaptureRow | undefined {
  return captures.find(({ owner, health }) => owner && health === 'up');
}

function ownerVerb(frame: Frame): ActionButtonVerb {
  const { why, target } = say.story.verbs;
  const process = ownerOf(frame)?.process;
  if (process === undefined) return disabledActionVerb('kill-owner', why.noOwner);
  return {
    id: 'kill-owner',
    action: { do: 'kill', process },
    target: target.kill(process),
    about: [refTo.process(process)],
  };
}
