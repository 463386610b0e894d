import type { ActionOf } from '../../model/command.ts';
import type { StoreId } from '../../model/ids.ts';
import type { RAW_ACTIONS } from '../../model/actions/raw.ts';
import { SCAN_LIMIT_DEFAULT, typedActionText } from '../../model/actions/raw.ts';
import { paddedValue } from '../../model/value.ts';
import type {
  BatchItem,
  BatchSpec,
  CasSpec,
  ClientDo,
  ScanSpec,
  SingleSpec,
} from '../../systems/client/index.ts';
import { FIRST_CLIENT_ID } from '../servers/clients.ts';
import type { ActionHandler, ActionHandlers } from './handler.ts';
import { ADMIN_MESSAGE_BYTES } from './orders.ts';
import { whyProcessIsNotUp } from './refusals.ts';

/** Handlers of the RawKV operations that a user types in the console. Each is passed to the client. */
export const RAWKV_HANDLERS = {
  put: sends<'put'>(({ key, value, bytes = 0, ttl, store }) => ({
    op: 'put',
    key,
    value: paddedValue(value, bytes),
    ...(ttl === undefined ? {} : { ttlS: ttl }),
    ...asking(store),
  })),
  delete: sends<'delete'>(({ key, store }) => ({ op: 'delete', key, value: null, ...asking(store) })),
  get: sends<'get'>(({ key, store }) => ({ op: 'get', key, value: null, ...asking(store) })),
  cas: sends<'cas'>(({ key, expected = null, value, store }) => ({
    op: 'cas',
    key,
    expected,
    value,
    ...asking(store),
  })),
  batchPut: sends<'batchPut'>(({ pairs, ttl }) => ({
    op: 'batchPut',
    items: pairs.split(',').map(pairOf),
    ...(ttl === undefined ? {} : { ttlS: ttl }),
  })),
  batchGet: sends<'batchGet'>(({ keys }) => ({ op: 'batchGet', items: itemsOf(keys) })),
  batchDelete: sends<'batchDelete'>(({ keys }) => ({ op: 'batchDelete', items: itemsOf(keys) })),
  scan: sends<'scan'>(({ from = '', to = '', limit = SCAN_LIMIT_DEFAULT, reverse, keyOnly }) => ({
    op: 'scan',
    from,
    to,
    limit,
    reverse: reverse === 'yes',
    keyOnly: keyOnly === 'yes',
  })),
} satisfies Partial<ActionHandlers>;

/** Returns a handler that passes an operation to the client, and refuses it unless the client is up. */
function sends<K extends keyof typeof RAW_ACTIONS>(
  specOf: (action: ActionOf[K]) => SingleSpec | CasSpec | BatchSpec | ScanSpec,
): ActionHandler<K> {
  return {
    whyNot: (_, { world }) => whyProcessIsNotUp(FIRST_CLIENT_ID, world),
    perform: (action, { world, give }) => {
      const order: ClientDo = {
        kind: 'client.do',
        bytes: ADMIN_MESSAGE_BYTES,
        spec: specOf(action),
        typed: typedActionText(action),
      };
      give(['typed', order, world.process(FIRST_CLIENT_ID).incarnation]);
    },
  };
}

function asking(store: StoreId | undefined): { readonly store?: StoreId } {
  return store === undefined ? {} : { store };
}

function pairOf(pair: string): BatchItem {
  const index = pair.indexOf('=');
  return { key: pair.slice(0, index), value: pair.slice(index + 1) };
}

function itemsOf(keys: string): readonly BatchItem[] {
  return keys.split(',').map((key) => ({ key, value: null }));
}
