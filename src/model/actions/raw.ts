import { TYPED_VALUE_BYTES_MAX } from '../command.ts';
import type { TranslationsFor } from '../words/statement.ts';
import type { ActionStatement } from './index.ts';
import { formatFields } from './format-fields.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

/** The RawKV operations that a user can type. Each goes through the client like any other operation. */

const REFERENCE_SOURCE = 'client-go: rawkv/rawkv.go';

/** The most keys that a scan returns if the user gives no limit. */
export const SCAN_LIMIT_DEFAULT = 100;
/** The largest scan limit that can be typed. It exceeds what the client accepts, so that the client's refusal can be seen. */
const SCAN_MAX = 1_000_000;

const KEY_PARAM = param('typedKey', 'the user key');
const KEYS_PARAM = param('keys', 'the user keys: a,b,c');
const TTL_PARAM = optional(param('seconds', 'the TTL, for example 10s; no expiry when omitted'));
const STORE = optional(
  param(
    'store',
    'send to this store even if it is not the leader, and return its response; routed normally when omitted',
  ),
);

export const RAW_ACTIONS = {
  put: declareAction({
    words: 'Write a key through a client.',
    params: {
      key: KEY_PARAM,
      value: param('text', 'the value'),
      bytes: optional(
        rangeParam('number', 0, TYPED_VALUE_BYTES_MAX, 'pad the value with dots to this length'),
      ),
      ttl: TTL_PARAM,
      store: STORE,
    },
    says: typedActionStatement,
    example: 'put key=g value=hello',
    source: REFERENCE_SOURCE,
  }),
  delete: declareAction({
    words: 'Delete a key through a client.',
    params: { key: KEY_PARAM, store: STORE },
    says: typedActionStatement,
    example: 'delete key=g',
    source: REFERENCE_SOURCE,
  }),
  get: declareAction({
    words: 'Read a key through a client.',
    params: { key: KEY_PARAM, store: STORE },
    says: typedActionStatement,
    example: 'get key=g',
    source: REFERENCE_SOURCE,
  }),
  cas: declareAction({
    words: 'Write a key if it has the expected value (compare-and-swap in atomic mode).',
    params: {
      key: KEY_PARAM,
      expected: optional(param('text', 'the expected value; the key must be absent when omitted')),
      value: param('text', 'the new value'),
      store: STORE,
    },
    says: typedActionStatement,
    example: 'cas key=g expected=hello value=bye',
    source: REFERENCE_SOURCE,
  }),
  batchPut: declareAction({
    words: 'Write several keys through a client: one request for each Region.',
    params: { pairs: param('pairs', 'keys and values: a=1,b=2'), ttl: TTL_PARAM },
    says: typedActionStatement,
    example: 'batchPut pairs="a=1,b=2"',
    source: REFERENCE_SOURCE,
  }),
  batchGet: declareAction({
    words: 'Read several keys through a client: one request for each Region.',
    params: { keys: KEYS_PARAM },
    says: typedActionStatement,
    example: 'batchGet keys=a,b',
    source: REFERENCE_SOURCE,
  }),
  batchDelete: declareAction({
    words: 'Delete several keys through a client: one request for each Region.',
    params: { keys: KEYS_PARAM },
    says: typedActionStatement,
    example: 'batchDelete keys=a,b',
    source: REFERENCE_SOURCE,
  }),
  scan: declareAction({
    words: 'Read a range of keys in order through a client, one Region at a time.',
    params: {
      from: optional(param('typedKey', 'first key; the very first when omitted')),
      to: optional(param('typedKey', 'end key (exclusive); the end when omitted')),
      limit: optional(
        rangeParam('number', 1, SCAN_MAX, `the maximum number of keys; ${SCAN_LIMIT_DEFAULT} when omitted`),
      ),
      reverse: optional(choiceParam(['yes', 'no'], 'yes: scan in reverse')),
      keyOnly: optional(choiceParam(['yes', 'no'], 'yes: keys without values')),
    },
    says: typedActionStatement,
    example: 'scan from=a to=m limit=10',
    source: REFERENCE_SOURCE,
  }),
};

export type RawActionSentences = {
  /** Describes a RawKV operation, such as `put`, by the text that the user typed. */
  'do.typed': [text: string];
};

export const rawActionWords: TranslationsFor<RawActionSentences> = {
  'do.typed': (text) => text,
};

/** A typed operation is described by its own text, cut to this length because a pasted key can be kilobytes long. */
const TYPED_CHARS_MAX = 200;

function typedActionStatement(given: { readonly do: string }): ActionStatement {
  return ['do.typed', typedActionText(given)];
}

export function typedActionText(given: { readonly do: string }): string {
  // The action may be a scheduled command, whose time `at` is not part of its text.
  const names = Object.keys(given).filter((name) => name !== 'do' && name !== 'at');
  const text = formatFields(given, names);
  return text.length <= TYPED_CHARS_MAX ? text : `${text.slice(0, TYPED_CHARS_MAX - 1)}…`;
}
