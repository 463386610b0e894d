import type { Frame, LinkRow, PeerRow } from '../../model/frame.ts';
import { parseRegionId, parseStoreId } from '../../model/ids.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { formatDuration } from '../../model/time.ts';
import { formatShortTs } from '../../model/ts.ts';
import { processName } from '../base/server-name.ts';
import { bytes, bytesPerS, formatCount, usd } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { regionsById, storesById } from '../base/lookup.ts';
import { materializedViewOfRef } from '../base/refs.ts';
import { zoneName } from '../base/zone-name.ts';
import { txnHasId } from '../../model/txn-timeline.ts';
import type { Ts } from '../../model/ts.ts';

/** The description of an entity: its accessible name, and the lines of its hover card. */
export interface EntityDescription {
  readonly name: string;
  readonly lines: readonly string[];
}

/** Describes the faults on a network link; '' if it has none. */
export function linkFaultText({ cut, addUs, lossPpm }: Pick<LinkRow, 'cut' | 'addUs' | 'lossPpm'>): string {
  if (cut) return say.map.linkCut;
  const problems: string[] = [];
  if (addUs > 0) problems.push(say.map.linkSlow(formatDuration(addUs)));
  if (lossPpm > 0) problems.push(say.map.linkLossy(lossPpm / 10_000));
  return problems.join(', ');
}

function peerRole(peer: PeerRow): string {
  if (peer.learner) return say.roles.learner;
  const role = say.roles[peer.role];
  return peer.member === 'incoming' || peer.member === 'demoting'
    ? `${role}, ${say.roles[peer.member]}`
    : role;
}

/** Returns a replica's accessible name: its Region, role and store, and anything that is wrong with it. */
function peerName(frame: Frame, peer: PeerRow): string {
  const health = storesById(frame.stores).get(peer.store)?.health ?? 'up';
  const note = peer.note === '' ? '' : `, ${say.notes[peer.note]}`;
  const healthSuffix = health === 'up' ? '' : `, ${say.health[health]}`;
  return say.aria.peer(peer.region, peerRole(peer), peer.store, `${note}${healthSuffix}`);
}

function describePeer(frame: Frame, peer: PeerRow): EntityDescription {
  const region = regionsById(frame.regions).get(peer.region);
  return {
    name: peerName(frame, peer),
    lines: [
      ...(region === undefined
        ? []
        : [`[${region.startWords}, ${region.endWords}) · epoch ${region.confVer}·${region.version}`]),
      say.cards.log(peer.term, peer.last, peer.persisted),
      say.cards.applied(peer.commit, peer.applied),
      ...(peer.votesNeeded > 0 && peer.role !== 'leader' && peer.role !== 'follower'
        ? [say.cards.votes(peer.votesGranted, peer.votesNeeded)]
        : []),
    ],
  };
}

/**
 * Describes an entity that can be hovered or selected. Null for a write or a lag, and for a replica, Region, store, process, zone, message
 * or view that the frame no longer has.
 */
export function describeEntity(frame: Frame, ref: EntityRef): EntityDescription | null {
  const colonIndex = ref.indexOf(':');
  const kind = ref.slice(0, colonIndex);
  const id = ref.slice(colonIndex + 1);
  switch (kind) {
    case 'peer': {
      const [region, store] = id.split('@').map(Number);
      const peer = frame.peers.find((row) => row.region === region && row.store === store);
      return peer === undefined ? null : describePeer(frame, peer);
    }
    case 'region': {
      const region = regionsById(frame.regions).get(parseRegionId(id));
      if (region === undefined) return null;
      return {
        name: say.aria.region(region.id, region.leader, ''),
        lines: [
          `[${region.startWords}, ${region.endWords}) · epoch ${region.confVer}·${region.version}`,
          say.tide.keysLine(formatCount(region.keys), region.writeQps.toFixed(region.writeQps < 10 ? 1 : 0)),
          ...(region.cause === undefined ? [] : [tell(region.cause.says, namesOf(frame))]),
        ],
      };
    }
    case 'store': {
      const store = storesById(frame.stores).get(parseStoreId(id));
      if (store === undefined) return null;
      return {
        name: say.aria.store(store.id, say.health[store.health], store.leaders, store.peers),
        lines: [
          `${store.process} · ${namesOf(frame).bareZone(store.az)}`,
          ...(store.fsyncUs === null ? [] : [say.map.fsync(formatDuration(store.fsyncUs))]),
          say.cards.queues(store.raftLogQueue, store.applyQueue, store.cdcQueue),
        ],
      };
    }
    case 'process':
    case 'capture':
      return describeProcess(frame, id);
    case 'az': {
      const zone = frame.azs.find((row) => row.id === id);
      return zone === undefined
        ? null
        : {
            name: zoneName(zone),
            lines: frame.processes.filter((row) => row.az === id).map((row) => processName(row.id)),
          };
    }
    case 'link':
      return describeLink(frame, id);
    case 'message': {
      const message = frame.flights.find((row) => row.id === Number(id));
      if (message === undefined) return null;
      return {
        name: message.label,
        lines: [
          `${processName(message.from)} → ${processName(message.to)}${message.region === 0 ? '' : ` · Region ${message.region}`}`,
          say.cards.batch(
            message.count,
            bytes(message.bytes),
            formatDuration(message.dueAt - message.sentAt),
          ),
        ],
      };
    }
    case 'changefeed':
      return { name: say.cards.changefeed(id), lines: [] };
    case 'view': {
      const viewMatch = materializedViewOfRef(ref, frame);
      return viewMatch && { name: say.streams.view(viewMatch.view.name), lines: [viewMatch.view.sql] };
    }
    case 'txn': {
      const openTxn = frame.transactions?.open.find((txn) => txnHasId(txn, id));
      const name = openTxn?.name ?? (/^\d+$/.test(id) ? formatShortTs(Number(id) as Ts) : id);
      return {
        name: say.txn.spoken(name),
        lines: openTxn === undefined ? [] : [tell(openTxn.says, namesOf(frame))],
      };
    }
    case 'table':
      return { name: id, lines: [] };
    default:
      return null;
  }
}

function describeProcess(frame: Frame, id: string): EntityDescription | null {
  const process = frame.processes.find((row) => row.id === id);
  const capture = frame.captures.find((row) => row.process === id || row.capture === id);
  if (capture !== undefined) {
    return {
      name: say.aria.capture(
        processName(capture.process),
        say.health[capture.health],
        capture.owner,
        capture.spans.length,
      ),
      lines: [namesOf(frame).bareZone(capture.az)],
    };
  }
  if (process === undefined) return null;
  const work = frame.workloads
    .filter((row) => row.process === id)
    .map((row) => tell(row.says, namesOf(frame)));
  return {
    name: say.aria.process(processName(process.id), say.health[process.health]),
    lines: [namesOf(frame).bareZone(process.az), ...work],
  };
}

function describeLink(frame: Frame, id: string): EntityDescription {
  const [from = '', to = ''] = id.split('/');
  const nameOf = (zone: string) => namesOf(frame).bareZone(zone);
  const rows = frame.links.filter(
    (row) => (row.from === from && row.to === to) || (row.from === to && row.to === from),
  );
  return {
    name: say.map.linkBetween(nameOf(from), nameOf(to)),
    lines: [
      ...rows.map(
        (row) =>
          `${nameOf(row.from)} → ${nameOf(row.to)}: ${linkFaultText(row) || say.map.linkCarries(bytesPerS(row.bytesPerS), formatCount(row.messagesPerS))}`,
      ),
      say.map.linkBill(usd(rows.reduce((sum, row) => sum + row.usdPerMonth, 0))),
    ],
  };
}
