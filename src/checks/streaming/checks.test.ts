import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { QueryPolicy, FeedPosition, Row, CommitScope } from '../../model/streaming/spec.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { runCheck, TraceBuilder } from '../testing.ts';
import { STREAM_CHECKS } from './index.ts';
import { digestOfRows } from './oracle.ts';

const stream = 'mv';
const JOIN = 'SELECT a.id FROM accounts a JOIN rich r ON a.id = r.id';
const at = (ts: number): FeedPosition => [ts as Ts];
const balances = (...all: number[]): Row[] => all.map((balance, id) => [id, balance, null]);

const defined = (view: string, sql: string, snapshot = 0): TraceEvent => ({
  kind: 'stream.defined',
  stream,
  view,
  sql,
  process: 'mv-compute-1',
  creating: snapshot > 0,
  snapshots: [snapshot],
});
const committed = (
  view: string,
  epoch: number,
  prev = 0,
  position: FeedPosition = [],
  rows: Row[] = [],
): TraceEvent => ({
  kind: 'stream.committed',
  stream,
  view,
  epoch,
  prev,
  position,
  rows: rows.length,
  digest: digestOfRows(rows),
});
const injected = (view: string, epoch: number): TraceEvent => ({
  kind: 'stream.injected',
  stream,
  views: [view],
  epoch,
  checkpoint: true,
  held: [],
});
const opening = (view: string, epoch = 0): TraceEvent => ({
  kind: 'stream.opening',
  stream,
  view,
  actor: 1,
  epoch,
});
const configured = (scope: CommitScope): TraceEvent => ({
  kind: 'stream.configured',
  stream,
  scope,
  isolation: true,
  intervalUs: 1_000,
  frequency: 1,
});
const restarting = (...views: string[]): TraceEvent => ({
  kind: 'stream.restarting',
  stream,
  views,
  cause: 'actor',
  culprit: 'rich',
});
const read = (policy: QueryPolicy, epochs: number[], rows: Row[]): TraceEvent => ({
  kind: 'stream.read',
  stream,
  text: JOIN,
  views: ['accounts', 'rich'],
  policy,
  version: 0,
  epochs,
  rows: rows.length,
  digest: digestOfRows(rows),
});
const ofJoin = { stream, view: 'alike', actor: 1 };
const arrived = (input: number): TraceEvent => ({ kind: 'stream.arrived', ...ofJoin, input, epoch: 7 });
const timePasses = Array.from({ length: 4 }, (): TraceEvent => ({
  kind: 'queue.watermark',
  process: 'kafka-1',
  changefeed: 'cf-1',
  topic: 'bank',
  partition: 0,
  offset: 0,
  ts: 1 as Ts,
}));
const auditRuns: TraceEvent[] = [
  restarting('rich'),
  { kind: 'stream.running', stream, views: ['audit.accounts'] },
];
const twoEpochs = [
  committed('accounts', 1, 0, at(15)),
  committed('rich', 1, 0, [at(15)]),
  committed('accounts', 2, 1, at(25)),
  committed('rich', 2, 1, [at(25)]),
];

/** Builds a trace in which two accounts are opened at ts 10, and 5 is transferred between them at ts 20. `events` follow. */
function history(events: readonly TraceEvent[]): TraceBuilder {
  const trace = new TraceBuilder()
    .commitKey('t1_r0', 9, 10, 'balance=100')
    .commitKey('t1_r1', 9, 10, 'balance=100')
    .commitKey('t1_r0', 19, 20, 'balance=95')
    .commitKey('t1_r1', 19, 20, 'balance=105');
  const views = [
    defined('accounts', 'SELECT * FROM feed'),
    defined('rich', 'SELECT id FROM accounts WHERE balance > 100'),
    defined('alike', JOIN),
    defined('audit.accounts', 'SELECT * FROM feed'),
    defined('ledger', 'SELECT * FROM feed'),
  ];
  for (const event of [configured('database'), ...views, ...events]) trace.add(event);
  return trace;
}

/** The test cases: each builds its events correctly, or with `wrong`, with a planted violation. */
const PLANTED: readonly (readonly [
  says: string,
  what: string,
  events: (wrong: boolean) => readonly TraceEvent[],
])[] = [
  [
    'stream-content.differs',
    'half a transfer',
    (wrong) => [committed('accounts', 1, 0, at(25), balances(95, wrong ? 100 : 105))],
  ],
  [
    'stream-content.differs',
    'a transfer beyond the position',
    (wrong) => [committed('accounts', 1, 0, at(wrong ? 19 : 20), balances(95, 105))],
  ],
  [
    'stream-content.differs',
    'a change lost in a restart',
    (wrong) => [restarting('rich'), opening('rich'), committed('rich', 2, 0, [at(25)], wrong ? [] : [[1]])],
  ],
  [
    'stream-content.differs',
    'a change repeated in a restart',
    (wrong) => [
      restarting('rich'),
      opening('rich'),
      committed('rich', 2, 0, [at(25)], wrong ? [[1], [1]] : [[1]]),
    ],
  ],
  [
    'stream-content.two-positions',
    'sides of a join at two positions',
    (wrong) => [committed('alike', 1, 0, [at(wrong ? 15 : 25), [at(25)]], [[1]])],
  ],
  [
    'stream-epoch-order.not-next',
    'a commit out of turn',
    (wrong) => [opening('rich'), injected('rich', 5), injected('rich', 6), committed('rich', wrong ? 6 : 5)],
  ],
  [
    'stream-epoch-order.not-next',
    'an epoch that falls',
    (wrong) => [
      opening('rich'),
      injected('rich', 5),
      injected('rich', wrong ? 4 : 6),
      committed('rich', 5),
      committed('rich', wrong ? 4 : 6, 5),
    ],
  ],
  [
    'stream-epoch-order.other-base',
    'changes on another base',
    (wrong) => [opening('rich'), injected('rich', 5), committed('rich', 5, wrong ? 4 : 0)],
  ],
  [
    'stream-upstream-first.ahead',
    'a view ahead of its upstream',
    (wrong) => [committed('accounts', 6), committed('rich', wrong ? 7 : 6)],
  ],
  [
    'stream-alignment.took',
    'a row behind a barrier',
    (wrong) => [
      opening('alike'),
      arrived(0),
      { kind: 'stream.took', ...ofJoin, input: wrong ? 0 : 1, rows: 1 },
    ],
  ],
  [
    'stream-alignment.passed',
    'a barrier of one input',
    (wrong) => [
      opening('alike'),
      arrived(0),
      arrived(wrong ? 0 : 1),
      { kind: 'stream.passed', ...ofJoin, epoch: 7 },
    ],
  ],
  [
    'stream-one-epoch.differs',
    'tables of two epochs',
    (wrong) => [
      opening('alike', 6),
      { kind: 'stream.opened', ...ofJoin, tables: ['left', 'right'], epochs: [6, wrong ? 7 : 6] },
    ],
  ],
  [
    'stream-log-kept.truncated',
    'a log cut beyond its reader',
    (wrong) => [
      committed('alike', 7),
      { kind: 'stream.truncated', stream, view: 'rich', epoch: wrong ? 9 : 7 },
    ],
  ],
  [
    'stream-isolation.restarted',
    'a restart of another database',
    (wrong) => [restarting('rich', wrong ? 'audit.accounts' : 'ledger')],
  ],
  [
    'stream-isolation.restarted',
    'a restart of an unconnected view',
    (wrong) => [configured('connected'), restarting('rich', wrong ? 'ledger' : 'alike')],
  ],
  [
    'stream-isolation.restarted',
    'a restart of an upstream view',
    (wrong) => [configured(wrong ? 'view' : 'connected'), restarting('rich', 'accounts')],
  ],
  [
    'stream-isolation.stalled',
    'no barrier for another database',
    (wrong) => [...auditRuns, ...(wrong ? [] : [injected('audit.accounts', 5)]), ...timePasses],
  ],
  [
    'stream-isolation.stalled',
    'no commit for another database',
    (wrong) => [
      ...auditRuns,
      injected('audit.accounts', 5),
      injected('audit.accounts', 6),
      { kind: 'stream.collected', stream, views: ['audit.accounts'], epoch: 5, checkpoint: true },
      ...(wrong ? [] : [committed('audit.accounts', 5)]),
      ...timePasses,
    ],
  ],
  [
    'stream-created-below.ahead',
    'a new view at an uncommitted epoch',
    (wrong) => [
      committed('rich', 8),
      defined('new', 'SELECT * FROM rich', 7),
      injected('new', wrong ? 9 : 8),
    ],
  ],
  [
    'stream-created-below.ahead',
    'an uncommitted snapshot',
    (wrong) => [
      committed('rich', 8),
      defined('new', 'SELECT * FROM rich', wrong ? 9 : 8),
      injected('new', 0),
    ],
  ],
  [
    'stream-answer.differs',
    'rows of another epoch',
    (wrong) => [...twoEpochs, read('pinned', [1, 1], wrong ? [[1]] : [])],
  ],
  [
    'stream-answer.differs',
    'an uncommitted epoch',
    (wrong) => [...twoEpochs, read('pinned', wrong ? [3, 3] : [2, 2], [[1]])],
  ],
  [
    'stream-answer.two-epochs',
    'a join of two epochs',
    (wrong) => [...twoEpochs, read(wrong ? 'involved-min' : 'latest', [2, 1], [])],
  ],
  [
    'stream-answer.went-back',
    'a session that goes back',
    (wrong) => [
      ...twoEpochs,
      read('monotone', [2, 2], [[1]]),
      read(wrong ? 'monotone' : 'global-min', [1, 1], []),
    ],
  ],
];

test.each(PLANTED)('%s: %s', (says, _, events) => {
  const check = must(
    STREAM_CHECKS.find(({ id }) => says.startsWith(`${id}.`)),
    'check',
  );
  const right = runCheck(check, history(events(false)));
  expect(right.words).toEqual([]);
  expect(right.evaluations).toBeGreaterThan(0);
  expect(runCheck(check, history(events(true))).violations.map((found) => found.says[0])).toEqual([says]);
});
