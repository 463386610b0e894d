import { describe, expect, test } from 'vitest';
import type { RegionId } from '../../model/ids.ts';
import { fakeTraceRecord, stub } from '../journal/testing.ts';
import type { PartialEvent } from '../journal/testing.ts';
import { laneIdOf, laneSortKey, processRolesOverTime } from './lanes.ts';
import type { MessageFlowRecording } from './recorder.ts';

const PD = { id: 'pd-2', kind: 'pd', cluster: 'upstream' } as const;
const ETCD = { id: 'etcd-1', kind: 'etcd', cluster: 'upstream' } as const;
const STORE = { id: 'store-1', kind: 'store', cluster: 'upstream' } as const;
const CAPTURE = { id: 'capture-a', kind: 'capture', cluster: 'upstream' } as const;
const R_PD = { id: 'r-pd-1', kind: 'pd', cluster: 'recovery' } as const;
const R_STORE = { id: 'r-store-101', kind: 'store', cluster: 'recovery' } as const;
const R_CAPTURE = { id: 'r-capture', kind: 'capture', cluster: 'recovery' } as const;
const SUBJECT = { regions: [2, 4] as const, spans: ['s'], key: null, isPd: false };

test('PD, etcd and the downstream cluster have one lane each, unless the flow is about a member', () => {
  const lanes = (target?: Parameters<typeof laneIdOf>[2], isPd = false) =>
    [PD, ETCD, STORE, R_PD, R_STORE, R_CAPTURE]
      .map((process) => laneIdOf(process, { ...SUBJECT, isPd }, target))
      .join(' ');
  expect(lanes(STORE)).toBe('pd etcd store-1 downstream downstream r-capture');
  expect(lanes(PD)).toBe('pd-2 etcd store-1 downstream downstream r-capture');
  expect(lanes(undefined, true)).toBe('pd-2 etcd-1 store-1 downstream downstream r-capture');
  expect(lanes(R_STORE)).toBe('pd etcd store-1 r-pd-1 r-store-101 r-capture');
});

test('PD comes before stores and captures, and the downstream cluster last', () => {
  expect([R_STORE, CAPTURE, R_PD, STORE, PD].toSorted((a, b) => laneSortKey(a) - laneSortKey(b))).toEqual([
    PD,
    STORE,
    CAPTURE,
    R_PD,
    R_STORE,
  ]);
});

describe('the roles of a process from 10 to 50 µs', () => {
  const before = stub<MessageFlowRecording['before']>({
    stores: [2, 1].map((id) => ({ id, process: `store-${id}` })),
    processes: [
      { id: 'capture-b', health: 'paused' },
      ...['store-1', 'capture-a'].map((id) => ({ id, health: 'up' as const })),
    ],
    regions: [
      { id: 2, leader: 1 },
      { id: 4, leader: 2 },
      { id: 6, leader: 1 },
    ],
    captures: [
      { process: 'capture-a', owner: true },
      { process: 'capture-b', owner: false },
    ],
  });
  type Happened = readonly [at: number, event: PartialEvent, by?: string];
  function roles(process: string, events: readonly Happened[] = [], subject = SUBJECT) {
    const records = events.map(([at, event, by = process]) => fakeTraceRecord(at, event, { by }));
    return processRolesOverTime(
      process,
      { before, records, processes: [], items: [] },
      subject,
      [10, 50],
      ({ at }) => ({
        at,
        timer: '',
      }),
    );
  }

  test('begin as they were just before, as far as they concern the subject', () => {
    expect(roles('store-1')).toEqual([
      { at: 9, timer: '', health: 'up', leads: [2], campaigns: [], isOwner: false, spans: [] },
    ]);
    expect(['capture-a', 'capture-b', 'capture-c'].flatMap((id) => roles(id))).toMatchObject([
      { health: 'up', isOwner: true },
      { health: 'paused', isOwner: false },
      { health: 'up' },
    ]);
    expect(roles('capture-a', [], { ...SUBJECT, spans: [] })).toMatchObject([{ isOwner: false }]);
  });

  test('follow its own elections in the subject’s Regions, with one role for each moment', () => {
    const becomes = (role: 'leader' | 'candidate' | 'pre-candidate', region: RegionId = 4) =>
      ({ kind: 'raft.role-changed', role, region }) as const;
    const events: Happened[] = [
      [15, becomes('leader'), 'store-2'],
      [15, becomes('candidate', 6)],
      [20, becomes('pre-candidate')],
      [30, { kind: 'region.destroyed', region: 2 }],
      [30, becomes('leader')],
      [51, becomes('candidate')],
    ];
    expect(roles('store-1', events).slice(1)).toMatchObject([
      { at: 20, leads: [2], campaigns: [4] },
      { at: 30, leads: [4], campaigns: [] },
    ]);
  });

  test('outlast a pause, but not a crash', () => {
    const kinds = ['process.paused', 'process.resumed', 'process.crashed', 'process.started'] as const;
    const events = kinds.map((kind, i): Happened => [20 + i, { kind, process: 'store-1' }]);
    const found = roles('store-1', [[15, { kind: 'process.crashed', process: 'store-2' }], ...events]);
    expect(found.map(({ health, leads }) => `${health} ${leads.join()}`)).toEqual([
      'up 2',
      'paused 2',
      'up 2',
      'down ',
      'up ',
    ]);
  });

  test('have the state of a span that it holds or takes over, and whether it is the owner', () => {
    const span = { kind: 'span.state-changed', span: 's', primary: 'capture-a#1', secondary: null } as const;
    const events: Happened[] = [
      [15, { ...span, span: 'other', to: 'Replicating', primary: 'capture-b#1' }],
      [20, { ...span, to: 'Prepare', secondary: 'capture-b#1' }],
      [30, { ...span, to: 'Absent', secondary: 'capture-b#1' }],
      [35, { ...span, to: 'Replicating' }],
      [40, { kind: 'owner.elected', process: 'capture-b' }],
    ];
    expect(roles('capture-b', events).slice(1)).toMatchObject([
      { at: 20, spans: ['Prepare'] },
      { at: 30, spans: [] },
      { at: 40, isOwner: true },
    ]);
  });
});
