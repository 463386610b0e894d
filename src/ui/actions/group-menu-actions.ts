import type { Frame } from '../../model/frame.ts';
import { processName } from '../base/server-name.ts';
import { isOneClickAction, type OfferedMenuAction } from '../offers/offer.ts';
import { processDisplayName } from '../offers/process-offers.ts';
import { menu as inEnglish } from '../strings/en/menu.ts';
import { lazyStrings, say } from '../strings/index.ts';

export const menuStrings = () => lazyStrings('menu', inEnglish);

export interface ActionMenuGroup<Row> {
  /** The name of the entity that the group's actions apply to. */
  readonly title: string;
  readonly lines: readonly {
    /** The label of a menu line; '' if the item names are clear without one. */
    readonly label: string;
    readonly items: readonly { readonly name: string; readonly row: Row }[];
  }[];
}

/**
 * Groups a menu's actions by target entity, and within a group into lines by kind of action, in order of first appearance. An item's name
 * omits what the title and label already say.
 */
export function groupMenuActionsByTarget<Row extends { readonly offer: OfferedMenuAction }>(
  rows: readonly Row[],
  frame: Frame,
): readonly ActionMenuGroup<Row>[] {
  const groups = new Map<string, Map<string, { name: string; row: Row }[]>>();
  let title = '';
  for (const row of rows) {
    const { offer } = row;
    // A rolling restart affects every store, and the load every client, but they are listed under the one that offers them.
    const isOfServer = ['rollingRestart', 'setLoad'].includes(offer.action.do) && title !== '';
    title = thingOf(offer, frame) ?? (isOfServer ? title : say.palette.groups[offer.group]);
    const [label, name] = shortWordsOf(offer) ?? ['', offer.words];
    const lines = groups.get(title) ?? new Map<string, { name: string; row: Row }[]>();
    groups.set(title, lines.set(label, [...(lines.get(label) ?? []), { name, row }]));
  }
  return [...groups].map(([thing, lines]) => ({
    title: thing,
    lines: [...lines].map(([label, items]) => ({ label, items })),
  }));
}

function thingOf(offer: OfferedMenuAction, frame: Frame): string | null {
  const action = isOneClickAction(offer) ? offer.action : offer.example;
  const { region, store, process, changefeed, reader, from }: Readonly<Record<string, unknown>> =
    action.do === 'fault' ? action.with : { ...action };
  if (typeof region === 'number') return say.tide.region(region);
  if (typeof store === 'number') return say.map.storeName(store);
  if (typeof process === 'string') return processDisplayName(frame, process);
  if (typeof from === 'string' && offer.detail !== undefined) return processDisplayName(frame, from);
  if (typeof changefeed === 'string') return menuStrings().changefeed(changefeed);
  const readerRow = frame.reads?.readers.find(({ id }) => id === reader);
  return readerRow === undefined ? null : processDisplayName(frame, readerRow.process);
}

/** Returns an action's line label and short name for the grouped menu; null if the action keeps its full text. */
function shortWordsOf(offer: OfferedMenuAction): readonly [label: string, name: string] | null {
  const { lines, names, moveReplica, moveSpan } = menuStrings();
  const { labels } = say.offers;
  const store = say.map.storeName;
  const { detail = offer.words } = offer;
  const action = isOneClickAction(offer) ? offer.action : offer.example;
  switch (action.do) {
    case 'hotRegion':
      return offer.asks === 'region' ? null : [lines.load, names.hot];
    case 'setLoad':
      return [lines.load, say.load.factor(action.times)];
    case 'splitRegion':
      return [lines.split, isOneClickAction(offer) ? names.middle : names.atKey];
    case 'mergeRegion':
      return action.target === undefined ? null : [lines.merge, say.tide.region(action.target)];
    case 'transferLeader':
      return [lines.moveLeader, store(action.store)];
    case 'addPeer':
      return [lines.addReplica, store(action.store)];
    case 'movePeer':
      return [moveReplica(store(action.from)), store(action.to)];
    case 'removePeer':
      return [lines.removeReplica, store(action.store)];
    case 'kill':
    case 'terminate':
    case 'restart':
    case 'pause':
    case 'resume':
      return [lines.process, labels[action.do]];
    case 'drainCapture':
      return [lines.process, names.drain];
    case 'deleteStore':
    case 'cancelDeleteStore':
      return [lines.service, labels[action.do]];
    case 'evictLeader':
      return [lines.service, action.state === 'off' ? names.letLead : names.evict];
    case 'storeConfig':
      return [lines.service, names.setting];
    case 'loseDisk':
      return [lines.disk, names.lose];
    case 'rollingRestart':
      return [lines.allStores, names.rollingRestart];
    case 'updateChangefeed':
      return offer.detail === undefined ? null : [lines.workers, detail];
    // The offer to change a sink's worker count begins by pausing the changefeed. Only that offer has a `detail`, the new count.
    case 'pauseChangefeed':
      return offer.detail === undefined ? ['', names[action.do]] : [lines.workers, detail];
    case 'resumeChangefeed':
    case 'removeChangefeed':
      return ['', names[action.do]];
    case 'moveSpan':
      return [moveSpan(processName(action.to)), detail];
    case 'setReads':
    case 'read':
      return [lines.reads, detail];
    case 'fault':
      if (action.fault === 'stall-disk') return [lines.disk, names.stall];
      if (action.fault === 'slow-disk')
        return [lines.disk, isOneClickAction(offer) ? labels['slow-disk'] : names.slowBy];
      if (action.fault === 'cut-link' && offer.detail !== undefined) return [lines.cutLink, detail];
      if (action.fault === 'clock-skew') return [lines.clock, names.skew];
      return action.fault === 'target-error' ? [lines.error, detail] : null;
    default:
      return null;
  }
}
