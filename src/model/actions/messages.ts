import type { ProcessId } from '../ids.ts';
import type { StatementOf, TranslationsFor } from '../words/statement.ts';
import { formatDuration, US_PER_S } from '../time.ts';
import { declareAction, optional, rangeParam } from './declaration.ts';

/** Actions that drop, delay or duplicate a single message in flight. */

const REFERENCE_SOURCE = 'etcd-io/raft: rafttest/network.go';

/** The longest delay of a message. It far exceeds the default timeout of a request, so the sender has given up by then. */
const DELAY_MAX_US = 600 * US_PER_S;

const MESSAGE_PARAM = rangeParam(
  'number',
  1,
  Number.MAX_SAFE_INTEGER,
  'its number, as `item` in a trace (raftide trace --format jsonl) and in the inspector',
);

export const MESSAGE_ACTIONS = {
  dropMessage: declareAction({
    words: 'Drop one message in flight.',
    params: { message: MESSAGE_PARAM },
    says: ({ message }) => ['do.drop-message', ['message.number', message]],
    example: 'dropMessage message=1207',
    source: REFERENCE_SOURCE,
  }),
  delayMessage: declareAction({
    words: 'Delay one message. Later messages on the same connection queue behind it.',
    params: {
      message: MESSAGE_PARAM,
      byUs: rangeParam('duration', 1, DELAY_MAX_US, 'how much later, for example 50ms'),
    },
    says: ({ message, byUs }) => ['do.delay-message', ['message.number', message], byUs],
    example: 'delayMessage message=1207 byUs=50000',
    source: REFERENCE_SOURCE,
  }),
  duplicateMessage: declareAction({
    words: 'Deliver one Raft message twice.',
    params: {
      message: MESSAGE_PARAM,
      byUs: optional(
        rangeParam(
          'duration',
          0,
          DELAY_MAX_US,
          'how long after the first, for example 50ms; immediately when omitted',
        ),
      ),
    },
    says: ({ message, byUs = 0 }) => ['do.duplicate-message', ['message.number', message], byUs],
    example: 'duplicateMessage message=1207',
    source: REFERENCE_SOURCE,
  }),
};

export type MessageStatement = StatementOf<
  Pick<MessageActionSentences, 'message.number' | 'message.on-its-way'>
>;

export type MessageActionSentences = {
  'do.drop-message': [message: MessageStatement];
  'do.delay-message': [message: MessageStatement, byUs: number];
  /** The text for duplicating a network message. `laterUs` is 0 if the duplicate arrives right behind the original. */
  'do.duplicate-message': [message: MessageStatement, laterUs: number];
  'message.number': [message: number];
  'message.on-its-way': [label: string, from: ProcessId, to: ProcessId];
};

export const messageActionWords: TranslationsFor<MessageActionSentences> = {
  'do.drop-message': (message) => `drop ${message}`,
  'do.delay-message': (message, byUs) => `delay ${message} by ${formatDuration(byUs)}`,
  'do.duplicate-message': (message, laterUs) =>
    laterUs === 0 ? `duplicate ${message}` : `duplicate ${message}, ${formatDuration(laterUs)} later`,
  'message.number': (message) => `message ${message}`,
  'message.on-its-way': (label, from, to) => (n) =>
    `the message ${label} from ${n.process(from)} to ${n.process(to)}`,
};
