// @module-tag long

import { expect, test } from 'vitest';
import { SharedCheckState, CHECKS, createChecks } from '../../checks/index.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { english } from '../../model/words/index.ts';
import { TRACE_KINDS } from '../../scenario/document/trace-kinds.ts';
import { engineOf, storyOf } from '../testing.ts';
import { CheckRunner } from './check-runner.ts';

const S = 1_000_000;

// Together these runs violate guarantees of Raft, Regions, timestamps, transactions and captures.
test.each([
  ['txn-bank', ['R-TXN-CONFLICT']],
  ['rawkv-case-3-3-transfer', ['R-FLUSH-LEADER']],
  ['owner-switch', ['R-SORT']],
  ['zombie-writer', ['R-FENCE']],
  ['rawkv-case-3-2-merge', []],
])(
  'a check that is shown what it reads finds in %s without %j what it finds when shown everything @full',
  (id, off) => {
    const engine = engineOf(storyOf(id, { rules: { off } }), false);
    const records: TraceRecord[] = [];
    engine.observe({ onRecord: (record) => records.push(record) });
    engine.advance(8 * S);

    const { config } = engine.doc;
    const usual = CheckRunner.of(SharedCheckState.of(config, true), CHECKS);
    const shared = SharedCheckState.of(config, true);
    const curious = createChecks(undefined, shared).map((check) =>
      Object.assign(check, { kinds: TRACE_KINDS }),
    );
    const all = new CheckRunner(shared, curious);
    for (const record of records) {
      usual.observe(record);
      all.observe(record);
      expect(usual.takeUntraced()).toEqual(all.takeUntraced());
    }
    expect(usual.reports(english, () => null)).toEqual(all.reports(english, () => null));
    expect(
      usual.reports(english, () => null).reduce((sum, { evaluations }) => sum + evaluations, 0),
    ).toBeGreaterThan(1_000);
  },
);
