import type { StoryTranslations } from './words.ts';

export const SCALE_STORIES_ZH = {
  large: {
    english: '49347e00',
    title: '9 个 store，100 个 Region',
    shows:
      '300 个副本分布在 3 个可用区。随后终止一个 store，该节点上三分之一的副本是 leader，对应的 follower 会在其他节点发起选举。',
    beats: {
      start: '9 个 store，100 个 Region，各自选举 leader。',
      killed: 'store 5 宕机。受影响的 Region 要等 follower 选举超时后才有新 leader。',
      back: 'store 5 恢复，所有副本都以 follower 身份追日志，leader 不会自动迁回。',
    },
  },
  huge: {
    english: '53f3d562',
    title: '30 个 store，1000 个 Region',
    shows:
      '共 3000 个副本。空闲的 Region 进入静默状态，leader 停发心跳，follower 停止选举计时，直到有写入或 store 故障才被唤醒。',
    beats: {
      start: '30 个 store，1000 个 Region，各自选举 leader。',
      led: '第一批写入已返回，每次写入只涉及一个 Region。',
      asleep: '空闲的 Region 进入静默状态，心跳停止。',
    },
  },
} satisfies StoryTranslations;
