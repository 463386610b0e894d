import { afterEach, expect, test } from 'vitest';
import { actionStatement } from '../../model/actions/index.ts';
import type { Action } from '../../model/command.ts';
import { loadLanguage, tell, eventLogText, namesOf } from './index.ts';

const SET = { do: 'setReads', reader: 'far' } as const;
const READ = { do: 'read', reader: 'far', key: 't1_r3' } as const;

afterEach(() => loadLanguage('en'));

test.each<[Action, string, string]>([
  [
    { ...SET, replicaRead: 'follower' },
    'let reader far read from a follower',
    '让读客户端 far 从 follower 读',
  ],
  [
    { ...SET, stalenessUs: 5_000_000 },
    'let reader far read as of 5 s ago',
    '让读客户端 far 读 5 s 之前的数据',
  ],
  [
    { ...SET, replicaRead: 'closest-replicas', stalenessUs: 200_000, bounded: 'yes' },
    'let reader far read as of at most 200 ms ago from the nearest replica',
    '让读客户端 far 从最近的副本读至多 200 ms 之前的数据',
  ],
  [
    { ...SET, stalenessUs: 0, bounded: 'yes' },
    'let reader far read the latest data',
    '让读客户端 far 读当前的数据',
  ],
  [{ ...SET, bounded: 'no' }, 'let reader far read with exact staleness', '让读客户端 far 读延迟固定的数据'],
  [READ, 'let reader far read "t1_r3"', '让读客户端 far 读 "t1_r3"'],
  [{ ...READ, store: 3 }, 'let reader far read "t1_r3" from store 3', '让读客户端 far 从 store 3 读 "t1_r3"'],
  [{ ...READ, reader: '7' }, 'let reader 7 read "t1_r3"', '让读客户端 7 读 "t1_r3"'],
  [{ do: 'get', key: 'read' }, 'get key=read', 'get key=read'],
])('%j is told in words, also in the log', { timeout: 60_000 }, async (action, english, chinese) => {
  const says = actionStatement(action);
  expect(tell(says, namesOf(null))).toBe(english);
  expect(
    eventLogText(
      {
        kind: 'command.applied',
        id: 'c',
        action: action.do,
        says,
      },
      namesOf(null),
    ),
  ).toContain(english);
  await loadLanguage('zh');
  expect(tell(says, namesOf(null))).toBe(chinese);
});
