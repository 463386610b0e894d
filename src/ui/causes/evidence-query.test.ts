import { expect, test } from 'vitest';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { composeTs } from '../../model/ts.ts';
import { testFrame } from '../base/testing.ts';
import { evaluateEvidenceQuery, evidenceQueryForViolation } from './evidence-query.ts';

const TS = composeTs(899, 12);
const record = (at: number, event: object): TraceRecord => ({
  n: at,
  at,
  by: '',
  item: 0,
  cause: 0,
  event: event as TraceEvent,
});

test.each(['v', null])(
  'a write of %s that a checkpoint has passed is missing, although its copy is proposed',
  (value) => {
    const write = { kind: 'raw.proposed', region: 1, term: 6, index: 7, key: 'k', value, ts: TS };
    const says = ['checkpoint-soundness.lacks', 'cf-1', TS, 'k', TS, ['instead.nothing'], 0] as const;
    const records = [
      record(10, { ...write, cluster: 'upstream' }),
      record(20, { ...write, cluster: 'recovery', sourceTs: TS }),
      record(30, { kind: 'changefeed.checkpoint', changefeed: 'cf-1', checkpoint: TS }),
      record(30, { kind: 'check.violated', says }),
    ];
    const query = evidenceQueryForViolation(says, 30, records);
    expect([30, 40].map((at) => evaluateEvidenceQuery(query, { ...testFrame(), at }, records))).toMatchObject(
      [
        { differing: 1, rows: [{ key: 'k', status: 'missing' }] },
        { differing: 0, rows: [{ key: 'k', status: 'equal' }] },
      ],
    );
  },
);
