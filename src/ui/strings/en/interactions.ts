import type { RaftMessageContent } from '../../../model/journal.ts';
import type { Ts } from '../../../model/ts.ts';
import { briefDuration, shortTs } from '../format.ts';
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
  'campaign now': 'order to campaign',
  MsgTransferLeader: 'transfer message',
};

/** Sentences that explain each kind of Raft message, written as if its sender were speaking. */
const CONTENTS: Readonly<Record<string, (message: RaftMessageContent) => string>> = {
  append: describeAppend,
  broadcast: (message) => `${describeAppend(message)} Pass this on in your zone.`,
  'broadcast reply': () => 'I cannot serve some replicas of my zone. Send to them yourself.',
  'append reply': (message) =>
    message.reject
      ? `My log does not match yours at entry ${message.index}. Go further back.`
      : `My log matches yours up to entry ${message.index}.`,
  'pre-vote': (message) =>
    `Would you vote for me in term ${message.term}? My log ends at entry ${message.index}.`,
  'pre-vote reply': (message) =>
    message.reject ? 'I would not vote for you.' : `I would vote for you in term ${message.term}.`,
  vote: (message) => `Vote for me in term ${message.term}. My log ends at entry ${message.index}.`,
  'vote reply': (message) =>
    message.reject ? 'You do not get my vote.' : `You have my vote in term ${message.term}.`,
  heartbeat: (message) => `I still lead term ${message.term}. You may commit up to entry ${message.commit}.`,
  'heartbeat reply': (message) => `I still follow you in term ${message.term}.`,
  snapshot: (message) => `Here is the whole Region, as of entry ${message.index}.`,
  'campaign now': () => 'Start an election now, without waiting for your timer.',
  'read index': () => 'Which entry must I apply before I serve this read?',
  'read index reply': (message) => `Apply entry ${message.index}, and then serve the read.`,
  MsgTransferLeader: () => 'Let us prepare a transfer of leadership.',
};

/** English strings for a message that the user has selected, the user's own write, and an added store. */

export const arrow = {
  name: (label: string, from: string, to: string) => `${MESSAGE_NOUNS[label] ?? label} from ${from} to ${to}`,
  content: (label: string, message: RaftMessageContent) =>
    `“${CONTENTS[label]?.(message) ?? `I am in term ${message.term}.`}”`,
  batch: (others: number) => `It travels in one batch with ${others} more, and they share its fate.`,
  doomed: 'It does not arrive.',
  waits: 'It waits, and arrives if the link is back before the connection times out.',
  drop: 'Drop',
  delay: (time: string) => `Delay ${time}`,
  dropped: (name: string) => `dropped the ${name}`,
  delayed: (name: string, us: number) => `delayed the ${name} by ${briefDuration(us)}`,
  open: 'Nothing has made up for it yet.',
  ends: {
    arrived: (_by: string, us: number) => `It arrived after ${briefDuration(us)}.`,
    resent: (by: string, us: number) => `After ${briefDuration(us)}, ${by} had sent its entries again.`,
    superseded: (_by: string, us: number) => `The next message made up for it after ${briefDuration(us)}.`,
    won: (by: string, _us: number) => `The other votes were enough for ${by}.`,
    elected: (by: string, us: number) =>
      `It took another election, which ${by} won after ${briefDuration(us)}.`,
  },
  steps: {
    dropped: 'dropped',
    delayed: 'delayed',
    rejects: (store: string) => `${store} reports the gap`,
    arrived: 'it arrives',
    resent: 'sent again',
    superseded: 'the next one arrives',
    won: 'the election is won',
    elected: 'another election is won',
  },
} as const;

export const ownWrite = {
  answered: (ts: Ts) => `The answer: ok, at ts ${shortTs(ts)}.`,
  copied: (us: number) => `It was copied after ${briefDuration(us)}.`,
  stampedAgain: 'stamped again',
  waits: (cause: string) => `it waits: ${cause}`,
  failed: 'it fails',
} as const;

export const slowStore = {
  tooMild: (limitUs: number) => `PD ignores a slow disk until its writes take ${briefDuration(limitUs)}.`,
  change: 'Change the delay…',
  isOff: 'PD moves no leader away, since evict-slow-store is off.',
  switchOn: 'Switch it on',
  several: 'PD evicts leaders only while a single store is slow.',
  waits: (store: number) => `PD evicts the leaders of store ${store} at a slow score of 100.`,
  evicted: (store: number) => `PD has found store ${store} slow, and keeps leaders away from it.`,
} as const;

export const shortage = {
  lasts: (count: number) =>
    `${count === 1 ? '1 Region is' : `${count} Regions are`} still short of a replica.`,
  ended: (time: string) => `All Regions were whole ${time} after the loss.`,
  endedWithLittleData: (time: string, isStoreLimit: boolean) =>
    `All Regions were whole ${time} after the loss; ${isStoreLimit ? 'data here is small, and Regions of up to 1 MiB use no store limit' : 'with so little data, that is mostly PD’s timers and limits'}.`,
} as const;

export const balance = {
  offer: 'Let PD balance',

  added: (zone: string) => `added a store in ${zone}`,
  isOff: 'It stays empty, since PD’s scheduling is off.',
  note: (store: number) => `A real PD would move replicas to store ${store}.`,
  unreplaced:
    'PD has declared the lost stores down. A real PD would now replace their replicas, but its rule checker is off in this scenario.',
  did: 'let PD balance',
  replicas: (store: number, count: number) =>
    marked`[[store:${store}|Store ${store}]] has ${count === 0 ? 'no replica yet' : `${count} replica${count === 1 ? '' : 's'}`}.`,
} as const;
