import { expect, test } from 'vitest';
import { flowToMermaid } from './mermaid.ts';
import { makeArrowColumn, makeRoleColumn, makeStepColumn, testDiagram } from './testing.ts';

test('messages keep their fates and counts, steps and waits are notes, and what is still expected is left out', () => {
  const flow = testDiagram(
    makeRoleColumn(-1, 0, 'leads'),
    makeArrowColumn(0, 0, 1, 'MsgVote'),
    makeArrowColumn(1, 0, 2, 'MsgVote', { outcome: 'lost', count: 4 }),
    makeArrowColumn(2, 1, 0, 'yes', { outcome: 'waits' }),
    { is: 'wait', at: 3, timer: '', lines: ['1 s', 'Raft tick'] },
    makeStepColumn(3, 1, 'elected'),
    makeStepColumn(4, null, 'caught up'),
    makeStepColumn(Infinity, null, 'expected'),
  );
  expect(flowToMermaid(flow)).toBe(`sequenceDiagram
  participant store_0 as Store 0
  participant store_1 as Store 1
  participant store_2 as Store 2
  Note over store_0,store_2: You did it
  store_0->>store_1: vote? (MsgVote)
  store_0--xstore_2: vote? ×4 (MsgVote)
  store_1-->store_0: yes
  Note over store_0,store_2: 1 s, Raft tick
  Note over store_1: 1. elected
  Note over store_0,store_2: 1. caught up
`);
});

test('a key in the title can neither end its line nor become HTML', () => {
  expect(flowToMermaid({ ...testDiagram(), title: 'a;<b>\n%%' })).toContain(': a#59;#60;b#62;#10;#37;#37;\n');
});

test('a flow that has no lane yet is only its title', () => {
  expect(flowToMermaid({ ...testDiagram(makeStepColumn(0, null, 'cut')), lanes: [] })).toBe(
    'sequenceDiagram\n  title You did it\n',
  );
});
