import type { StoreId } from '../../../model/ids.ts';
import type { RaftMessageContent } from '../../../model/journal.ts';
import type { Ts } from '../../../model/ts.ts';
import { formatShortTs } from '../../../model/ts.ts';
import { briefDuration } from '../format.ts';
import { marked } from '../marked.ts';

const entriesOf = ({ index, entries }: RaftMessageContent) =>
  entries === 1 ? `entry ${index + 1}` : `entries ${index + 1} to ${index + entries}`;

const describeAppend = (message: RaftMessageContent) =>
  message.entries === 0
    ? `No new entries. My log is committed up to entry ${message.commit}.`
    : `Add ${entriesOf(message)} to your log. It is committed up to entry ${message.commit}.`;

const MESSAGE_NOUNS: Readonly<Record<string, string>> = {
  vote: 'vote request',
  'vote reply': 'vote',
  'pre-vote': 'pre-vote request',
  'pre-vote reply': 'pre-vote',
  'campaign now': 'MsgTimeoutNow',
  MsgTransferLeader: 'transfer message',
};

/** Sentences that explain each kind of Raft message, written as if its sender were speaking. */
const CONTENTS: Readonly<Record<string, (message: RaftMessageContent) => string>> = {
  append: describeAppend,
  broadcast: (message) => `${describeAppend(message)} Relay this within your zone.`,
  'broadcast reply': () => 'I cannot relay to some replicas in my zone. Send to them directly.',
  'append reply': (message) =>
    message.reject
      ? `My log does not match yours at entry ${message.index}. Try an earlier entry.`
      : `My log matches yours up to entry ${message.index}.`,
  'pre-vote': (message) =>
    `Would you vote for me in term ${message.term}? My log ends at entry ${message.index}.`,
  'pre-vote reply': (message) =>
    message.reject ? 'I would not vote for you.' : `I would vote for you in term ${message.term}.`,
  vote: (message) => `Vote for me in term ${message.term}. My log ends at entry ${message.index}.`,
  'vote reply': (message) =>
    message.reject ? 'I reject your vote request.' : `You have my vote in term ${message.term}.`,
  heartbeat: (message) =>
    `I am still the leader in term ${message.term}. You may commit up to entry ${message.commit}.`,
  'heartbeat reply': (message) => `I am still your follower in term ${message.term}.`,
  snapshot: (message) => `Here is the whole Region, as of entry ${message.index}.`,
  'campaign now': () => 'Start an election now, without waiting for your election timeout.',
  'read index': () => 'Which entry must I apply before I serve this read?',
  'read index reply': (message) => `Apply entry ${message.index}, and then serve the read.`,
  MsgTransferLeader: () => 'Prepare for a leader transfer.',
};

/** English strings for a message that the user has selected, the user's own write, and an added store. */

export const arrow = {
  name: (label: string, from: string, to: string) => `${MESSAGE_NOUNS[label] ?? label} from ${from} to ${to}`,
  content: (label: string, message: RaftMessageContent) =>
    `“${CONTENTS[label]?.(message) ?? `I am in term ${message.term}.`}”`,
  /** The message's real name and fields. An index of 0 means that the message does not use that field. */
  fields: ({ type, term, index, commit }: RaftMessageContent) =>
    `${type} · term ${term}${index > 0 ? `, index ${index}` : ''}${commit > 0 ? `, commit ${commit}` : ''}`,
  batch: (others: number) =>
    `This message is batched with ${others} more. Dropping or delaying it affects them all.`,
  doomed: 'This message will not arrive.',
  waits: 'This message is queued. It will arrive if the partition heals before the connection times out.',
  drop: 'Drop',
  delay: (time: string) => `Delay ${time}`,
  dropped: (name: string) => `dropped the ${name}`,
  delayed: (name: string, us: number) => `delayed the ${name} by ${briefDuration(us)}`,
  open: 'It has not been resent or superseded yet.',
  ends: {
    arrived: (_by: string, us: number) => `It arrived after ${briefDuration(us)}.`,
    resent: (by: string, us: number) => `After ${briefDuration(us)}, ${by} had resent its entries.`,
    superseded: (_by: string, us: number) => `The next message superseded it after ${briefDuration(us)}.`,
    won: (by: string, _us: number) => `The other votes were enough for ${by}.`,
    elected: (by: string, us: number) =>
      `It took another election, which ${by} won after ${briefDuration(us)}.`,
  },
  steps: {
    dropped: 'dropped',
    delayed: 'delayed',
    rejects: (store: string) => `${store} reports the gap`,
    arrived: 'it arrives',
    resent: 'resent',
    superseded: 'the next one arrives',
    won: 'the election is won',
    elected: 'another election is won',
  },
} as const;

export const ownWrite = {
  answered: (ts: Ts) => `Response: OK, at ts ${formatShortTs(ts)}.`,
  copied: (us: number) => `It was replicated after ${briefDuration(us)}.`,
  stampedAgain: 'new timestamp',
  waits: (cause: string) => `waiting: ${cause}`,
  failed: 'it fails',
} as const;

export const slowStore = {
  tooMild: (limitUs: number) => `PD ignores a slow disk until its writes take ${briefDuration(limitUs)}.`,
  change: 'Change the delay…',
  isOff: 'PD is not evicting leaders because evict-slow-store is disabled.',
  switchOn: 'Enable it',
  several: 'PD evicts leaders only when exactly one store is slow.',
  waits: (store: StoreId) => `PD will evict leaders from store ${store} when its slow score reaches 100.`,
  evicted: (store: StoreId) => `PD has detected that store ${store} is slow and is evicting its leaders.`,
} as const;

export const shortage = {
  lasts: (count: number) => `${count === 1 ? '1 Region is' : `${count} Regions are`} still under-replicated.`,
  ended: (time: string) => `All Regions were fully replicated ${time} after the failure.`,
  endedWithLittleData: (time: string, isStoreLimit: boolean) =>
    `All Regions were fully replicated ${time} after the failure; ${isStoreLimit ? 'the data set is small, and the store limit does not apply to Regions of up to 1 MiB' : 'with so little data, that is mostly PD’s timeouts and limits'}.`,
} as const;

export const balance = {
  offer: 'Let PD balance',

  added: (zone: string) => `added a store in ${zone}`,
  isOff: 'The store stays empty because PD scheduling is disabled.',
  note: (store: StoreId) => `A real PD would move replicas to store ${store}.`,
  unreplaced:
    'PD has marked the failed stores Down. A real PD would now replace their replicas, but its rule checker is disabled in this scenario.',
  did: 'let PD balance',
  replicas: (store: StoreId, count: number) =>
    marked`[[store:${store}|Store ${store}]] has ${count === 0 ? 'no replicas yet' : `${count} replica${count === 1 ? '' : 's'}`}.`,
} as const;
