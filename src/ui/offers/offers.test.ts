import { describe, expect, it } from 'vitest';
import { formatAction } from '../../scenario/actions/index.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { InFlightMessageRow } from '../../model/frame.ts';
import { testInFlightMessage, testFrame } from '../base/testing.ts';
import { diffInspections } from './inspection-changes.ts';
import type { OfferedMenuAction } from './offer.ts';
import { isOneClickAction } from './offer.ts';
import { allOfferedActions, offeredActionsFor } from './offers.ts';
import { actionToCheck } from './refusals.ts';

const frame = testFrame();
const textOf = (offer: OfferedMenuAction) => formatAction(offer.action);

describe('offeredActionsFor', () => {
  it('offers nothing that the engine could not read', () => {
    const offers = allOfferedActions(frame);
    expect(offers.length).toBeGreaterThan(20);
    for (const offer of offers) {
      const text = formatAction(actionToCheck(offer));
      const parsed = parseAction(text);
      expect(parsed, text).toMatchObject({ ok: true });
      if (isOneClickAction(offer)) expect(parsed).toEqual({ ok: true, value: offer.action });
    }
  });

  it('offers both neighbours of a Region in the middle and one at the ends', () => {
    const merges = (id: number) =>
      offeredActionsFor(frame, `region:${id}`)
        .filter((offer) => textOf(offer).startsWith('merge'))
        .map((offer) => textOf(offer));
    expect(merges(2)).toEqual(['mergeRegion region=2 target=3', 'mergeRegion region=2 target=1']);
    expect(merges(1)).toEqual(['mergeRegion region=1 target=2']);
  });

  it('offers to remove a replica, and to move one only where a store has none', () => {
    const commands = (of: typeof frame) => offeredActionsFor(of, 'region:2').map((offer) => textOf(offer));
    expect(commands(frame)).toContain('removePeer region=2 store=3');
    expect(commands(frame).some((command) => /^(add|move)Peer/.test(command))).toBe(false);
    const without = {
      ...frame,
      regions: frame.regions.map((row) => ({ ...row, stores: row.stores.filter((store) => store !== 3) })),
    };
    expect(commands(without)).toContain('addPeer region=2 store=3');
    expect(commands(without)).toContain('movePeer region=2 from=1 to=3');
  });

  it('gives a peer the actions of its Region and of its store', () => {
    const commands = offeredActionsFor(frame, 'peer:2@3').map((offer) => textOf(offer));
    expect(commands).toContain('splitRegion region=2');
    expect(commands).toContain('kill process=store-3');
    expect(commands).not.toContain('kill process=store-1');
  });

  it('offers to cut, slow and thin out a link, and to heal what struck it', () => {
    const fault = {
      id: 'cut-az-1-az-2',
      fault: 'cut-link',
      says: ['fault.link-cut', 'az:az-1', 'az:az-2', 'both'] as const,
      since: 0,
    };
    const commands = (ref: string) => offeredActionsFor({ ...frame, faults: [fault] }, ref).map(textOf);
    expect(commands('link:az-1/az-2')).toEqual([
      'fault id=cut-az-1-az-2 fault=cut-link from=az:az-1 to=az:az-2',
      'fault id=slow-az-1-az-2 fault=slow-link from=az:az-1 to=az:az-2',
      'fault fault=slow-link from=az:az-1 to=az:az-2',
      'fault id=lossy-az-1-az-2 fault=lossy-link from=az:az-1 to=az:az-2',
      'heal id=cut-az-1-az-2',
    ]);
    expect(commands('link:az-2/az-3')).toHaveLength(4);
  });

  it('offers to cut a zone or one of its links, and to heal it', () => {
    const fault = {
      id: 'cut-az-2',
      fault: 'partition-az',
      says: ['fault.zone-cut-off', 'az-2'] as const,
      since: 0,
    };
    const offers = offeredActionsFor({ ...frame, faults: [fault] }, 'az:az-2');
    const cutting = offers.filter((offer) => offer.group === 'faults' && isOneClickAction(offer));
    expect(cutting.map(textOf)).toEqual([
      'fault id=cut-az-2 fault=partition-az az=az-2',
      'fault id=cut-az-1-az-2 fault=cut-link from=az:az-1 to=az:az-2',
      'fault id=cut-az-2-az-3 fault=cut-link from=az:az-2 to=az:az-3',
      'heal id=cut-az-2',
    ]);
  });
});

describe('messages', () => {
  const flight = testInFlightMessage({ id: 1_207.25, family: 'raft', from: 'store-1' });
  const offered = (change: Partial<InFlightMessageRow>) =>
    offeredActionsFor({ ...frame, flights: [{ ...flight, ...change }] }, 'message:1207.25');

  it('can be dropped, delayed and repeated by the number of the whole batch', () => {
    const offers = offered({});
    expect(offers.map((offer) => [textOf(offer), offer.asks])).toEqual([
      ['dropMessage message=1207', null],
      ['delayMessage message=1207 byUs=20000', null],
      ['delayMessage message=1207 byUs=2000000', null],
      ['delayMessage message=1207', 'byUs'],
      ['duplicateMessage message=1207', null],
      ['duplicateMessage message=1207 byUs=2000000', null],
    ]);
    expect(offers.filter((offer) => offer.impossible !== '')).toEqual([]);
    for (const offer of offers) expect(parseAction(formatAction(actionToCheck(offer))).ok).toBe(true);
  });

  it('say why not: lost, or its sender gone', () => {
    const why = (offers: ReturnType<typeof offered>) => [...new Set(offers.map((offer) => offer.impossible))];
    expect(why(offered({ doomed: true }))).toEqual(['message 1207 will not arrive anyway']);
    const processes = frame.processes.map((row) =>
      row.id === 'store-1' ? { ...row, health: 'down' as const } : row,
    );
    expect(why(offeredActionsFor({ ...frame, processes, flights: [flight] }, 'message:1207.25'))).toEqual([
      '',
      'store 1 is down: its connection closes right after this message',
    ]);
  });
});

describe('diffInspections', () => {
  it('lists what differs in the order of the newer one', () => {
    const inspection = (term: string, commit: string) => ({
      ref: 'region:1',
      title: '',
      subtitle: '',
      log: null,
      actions: [],
      facts: [
        { group: 'raft', name: 'term', value: term, term: '' },
        { group: 'raft', name: 'commit', value: commit, term: '' },
      ],
    });
    expect(diffInspections(inspection('6', '20'), inspection('6', '21'))).toEqual([
      { name: 'commit', was: '20', now: '21' },
    ]);
  });
});
