// @module-tag long

import { expect, test } from 'vitest';
import { messageSummarizer } from '../../src/engine/flow/index.ts';
import { messageContentLabel } from '../../src/ui/messages/labels.ts';
import { engineOf } from '../figures/moment.ts';
import { partOf } from '../matrix.ts';
import { RUN_KINDS } from '../run-kinds.ts';

/** Reads a message as JSON text, so that this test shares no field path with the labels. */
const ERROR = /"(?:error|keyError)":(?:{"type":)?"([^"]+)"/;
const FAILED = /"(error|keyError|never)":[[{]|"error":"[^"]|"(reject|refused)":true|"(succeeded|ok)":false/;

/** What a message must carry for each label that claims an outcome, given that it has not failed. */
const CLAIMS: Readonly<Record<string, RegExp>> = {
  ok: /"kind":"(raw.write|etcd.txn|pd.update-safe-point)-response"|"s3.response"/,
  file: /"body":"/,
  'file names': /"paths":\["/,
  resolved: /"kv.resolve-lock-response"/,
  ack: /"type":"MsgAppResp"/,
  value: /"value":"/,
  'not found': /"(value|body)":null/,
  locked: /^(?!.*"commitTs":[1-9]).*"kind":"kv.(prewrite|pessimistic-lock)-response"/,
  'locked with conflict': /"hasConflict":true/,
  'still locked': /"lock":{/,
  committed: /"kv.commit-response"|"commitTs":[1-9]/,
  'committed in one phase': /"commitTs":[1-9]/,
  'rolled back': /"kv.rollback-response"|"rolledBack":true/,
  yes: /"regions":\[\d|VoteResp"/,
  renewed: /"ttlUs":[1-9]/,
  timestamps: /"count":[1-9]/,
  routes: /"routes":\[{/,
  swapped: /"succeeded":true/,
  done: /"outcome":"done"/,
};

/** Labels that each kind of run must have, so that the test is known to meet them. */
const MET: Readonly<Record<string, readonly string[]>> = {
  'a bank with conflicts': ['KeyIsLocked', 'WriteConflict', 'locked', 'committed'],
  'transactions sent statement by statement': ['Deadlock'],
  'the first screen': ['NotLeader', 'ok', 'yes'],
};
const STRIDE_US = 500_000;

test.each(partOf(RUN_KINDS, 2))('labels and names are true in $name', ({ name, scenario, busy }) => {
  const engine = engineOf(scenario);
  const summarize = messageSummarizer();
  const [labels, wrong] = [new Set<string>(), new Set<string>()];
  const judge: typeof summarize = (sent) => {
    const content = summarize(sent);
    const { message } = sent;
    const label = messageContentLabel(content);
    const [first] = 'items' in message && Array.isArray(message.items) ? message.items : [message];
    const json = JSON.stringify(first, (field, value: unknown) =>
      ['snapshot', 'entries', 'keeper'].includes(field) ? null : value,
    );
    const error = ERROR.exec(json)?.[1];
    const isTrue = FAILED.test(json)
      ? (error === undefined ? ['refused', 'no', 'not swapped'] : [error]).includes(label)
      : (CLAIMS[label]?.test(json) ?? true);
    // Etcd's names for these Raft messages are PD's too, but not TiKV's.
    const isMisnamed =
      message.kind === 'raft.batch' && /^Msg(App|(Pre)?Vote|Snap)(Resp)?$|HeartbeatResp$/.test(content.name);
    if (!isTrue || isMisnamed || !/^([A-Z]\w+)?$/.test(content.name))
      wrong.add(`${label} (${content.name}): ${json}`);
    labels.add(label);
    return content;
  };
  const to = Math.min(busy.to, busy.from + 4_500_000);
  for (let from = busy.from; from < to; from += STRIDE_US) {
    engine.advance(from + STRIDE_US, Infinity, true);
    engine.spaceTime(from, from + STRIDE_US, 0, judge);
  }
  expect([...wrong].slice(0, 5)).toEqual([]);
  expect([...labels]).toEqual(expect.arrayContaining([...(MET[name] ?? [])]));
  expect(labels.size).toBeGreaterThan(5);
});
