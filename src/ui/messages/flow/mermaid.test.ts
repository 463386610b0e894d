import { expect, test } from 'vitest';
import { mermaidOf } from './mermaid.ts';
import { arrow, role, step, testDiagram } from './testing.ts';

test('messages keep their fates and counts, steps and waits are notes, and what is still expected is left out', () => {
  const flow = testDiagram(
    role(-1, 0, 'leads'),
    arrow(0, 0, 1, 'MsgVote'),
    arrow(1, 0, 2, 'MsgVote', { fate: 'lost', count: 4 }),
    arrow(2, 1, 0, 'yes', { fate: 'waits' }),
    { is: 'wait', at: 3, timer: '', lines: ['1 s', 'Raft tick'] },
    step(3, 1, 'elected'),
    step(4, null, 'caught up'),
    step(Infinity, null, 'expected'),
  );
  expect(mermaidOf(flow)).toBe(`sequenceDiagram
  participant store_0 as Store 0
  participant store_1 as Store 1
  participant store_2 as Store 2
  Note over store_0,store_2: You did it
  store_0->>store_1: vote?
  store_0--xstore_2: vote? ×4
  store_1-->store_0: yes
  Note over store_0,store_2: 1 s, Raft tick
  Note over store_1: 1. elected
  Note over store_0,store_2: 1. caught up
`);
});

test('a key in the title can neither end its line nor become HTML', () => {
  expect(mermaidOf({ ...testDiagram(), title: 'a;<b>\n%%' })).toContain(': a#59;#60;b#62;#10;#37;#37;\n');
});

test('a flow that has no lane yet is only its title', () => {
  expect(mermaidOf({ ...testDiagram(step(0, null, 'cut')), lanes: [] })).toBe(
    'sequenceDiagram\n  title You did it\n',
  );
});
