import type { ClientFailure } from '../../model/words/clients.ts';
import type { Message } from '../../sim/actor.ts';
import type { EtcdPeerMessage, EtcdResponse } from '../../systems/etcd/msg.ts';
import type { PdMessage } from '../../systems/pd/msg.ts';
import type { ToFrontend } from '../../systems/streaming/msg.ts';
import type { TikvMessage } from '../../systems/tikv/msg.ts';

/** The fields in which replies carry an error. Most have a Region error or a text, and a transaction's have a key error too. */
interface ErrorFields {
  readonly error?: string | { readonly type?: string } | null;
  readonly keyError?: { readonly type: string } | null;
  readonly never?: ClientFailure;
}

const PERMANENT_ERRORS: Readonly<Partial<Record<ClientFailure[0], string>>> = {
  'failure.key-too-large': 'KeyTooLarge',
  'failure.invalid-key-mode': 'InvalidKeyMode',
  'failure.entry-too-large': 'RaftEntryTooLarge',
};

/** Returns the name of the error with which a message refuses a request; '' for a refusal without a name, and null if it is no refusal. */
export function refusalIn(sent: Message): string | null {
  const { error, keyError, never } = sent as ErrorFields;
  if (error) return typeof error === 'string' ? error : (error.type ?? '');
  if (keyError) return keyError.type;
  if (never) return PERMANENT_ERRORS[never[0]] ?? '';
  return refusalOfKind(sent as Parameters<typeof refusalOfKind>[0]);
}

function refusalOfKind(
  message: TikvMessage | PdMessage | EtcdResponse | EtcdPeerMessage | ToFrontend,
): string | null {
  const nameIfRefused = (name: string, isRefused: boolean) => (isRefused ? name : null);
  switch (message.kind) {
    case 'kv.detect-response':
      return message.deadlock === null ? '' : 'Deadlock';
    case 'kv.flashback-response':
      return nameIfRefused(message.outcome, message.outcome === 'FlashbackNotPrepared');
    case 'raw.scan-response':
      return nameIfRefused('', message.flushError !== undefined);
    case 'pd.ask-split-response':
      return nameIfRefused('', message.ids.length === 0);
    case 'pd.update-safe-point-response':
      return nameIfRefused('', message.refused);
    case 'etcd.txn-response':
      return nameIfRefused('', !message.succeeded);
    case 'etcd.keep-alive-response':
    case 'etcd.renew-response':
      return nameIfRefused('ErrLeaseNotFound', message.ttlUs === 0);
    case 'etcd.watch-events':
      return nameIfRefused('ErrCompacted', message.compactedRevision > 0);
    case 'stream.statement-response':
      return nameIfRefused('', !message.ok);
    default:
      return null;
  }
}
