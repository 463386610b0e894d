import type { ChangefeedId, ProcessId } from '../../ids.ts';
import type { Ts } from '../../ts.ts';
import type { TranslationsFor } from '../statement.ts';

type Misplaced = [changefeed: ChangefeedId, key: string, ts: Ts, verb: string, table: string, jobTs: Ts];
type Uncovered = [changefeed: ChangefeedId, ts: Ts, table: string, id: number];

/** Messages for the violations that the checks of schema changes find. */
export type SchemaViolations = {
  'ddl-order.row-early': Misplaced;
  'ddl-order.row-late': Misplaced;
  'ddl-once.again': [
    changefeed: ChangefeedId,
    verb: string,
    table: string,
    jobTs: Ts,
    server: ProcessId,
    rowTs: Ts,
  ];
  'ddl-once.piled-up': [
    changefeed: ChangefeedId,
    verb: string,
    table: string,
    jobTs: Ts,
    server: ProcessId,
    copies: number,
  ];
  'ddl-complete.lost': [changefeed: ChangefeedId, checkpoint: Ts, verb: string, table: string, jobTs: Ts];
  'tables-covered.checkpoint': Uncovered;
  'tables-covered.redo': Uncovered;
  'tables-covered.unchosen': [changefeed: ChangefeedId, table: string, ts: Ts];
};

export const schemaViolations: TranslationsFor<SchemaViolations> = {
  'ddl-order.row-early': (changefeed, key, ts, verb, table, jobTs) => (n) =>
    `Changefeed ${changefeed} wrote ${key} at ${n.ts(ts)} before the earlier ${verb} on ${table} at ${n.ts(jobTs)} had arrived`,
  'ddl-order.row-late': (changefeed, key, ts, verb, table, jobTs) => (n) =>
    `Changefeed ${changefeed} wrote ${key} at ${n.ts(ts)} only after the later ${verb} on ${table} at ${n.ts(jobTs)}`,
  'ddl-once.again': (changefeed, verb, table, jobTs, server, rowTs) => (n) =>
    `Changefeed ${changefeed} sent ${verb} on ${table} at ${n.ts(jobTs)} to ${n.process(server)} again, when rows up to ${n.ts(rowTs)} were already there`,
  'ddl-once.piled-up': (changefeed, verb, table, jobTs, server, copies) => (n) =>
    `Changefeed ${changefeed} has queued ${verb} on ${table} at ${n.ts(jobTs)} ${copies} times behind an index build in ${n.process(server)}, which will execute each`,
  'ddl-complete.lost': (changefeed, checkpoint, verb, table, jobTs) => (n) =>
    `Changefeed ${changefeed} has checkpoint ${n.ts(checkpoint)}, but ${verb} on ${table} at ${n.ts(jobTs)} never reached its downstream`,
  'tables-covered.checkpoint': (changefeed, ts, table, id) => (n) =>
    `Changefeed ${changefeed} has checkpoint ${n.ts(ts)}, but no span has written ${table} (table ${id}) up to there`,
  'tables-covered.unchosen': (changefeed, table, ts) => (n) =>
    `Changefeed ${changefeed} sent a change to ${table} at ${n.ts(ts)}, although its filter excludes that table`,
  'tables-covered.redo': (changefeed, ts, table, id) => (n) =>
    `The redo log of ${changefeed} claims to reach ${n.ts(ts)}, but no span has pulled ${table} (table ${id}) up to there`,
};
