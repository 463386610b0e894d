import { goDurationUs, readParameters } from './sink-parameters.ts';
import type { Parameters } from './sink-parameters.ts';
import { parseSinkUri } from './sink-uri.ts';
import type { SinkKind } from './sink-uri.ts';

/** What is wrong with a sink URI that still runs. Saved runs have such URIs and must open, so `parseSinkUri` lets them pass. */

function parametersOf(uri: string): Parameters {
  return readParameters(/\?([^#]*)/.exec(uri)?.[1] ?? '');
}

/** Why the real product refuses the URI, or null. A new action is refused for it, and a document gets a warning. */
export function whyRefused(uri: string): string | null {
  const spec = parseSinkUri(uri);
  if (!spec.ok) return null;
  const given = parametersOf(uri);
  const interval = given.get('flush-interval') ?? '';
  if (spec.value.kind === 's3' && interval !== '' && goDurationUs(interval) === null)
    return `CDC:ErrStorageSinkInvalidConfig: flush-interval: expected a duration such as 5s, got ${JSON.stringify(interval)}`;
  if (spec.value.kind === 'kafka' && given.get('transaction-atomicity') === 'table')
    return 'CDC:ErrSinkURIInvalid: table level atomicity is not supported by kafka scheme';
  return null;
}

/** The parameters that act. */
const READ: Readonly<Record<SinkKind, string>> = {
  tikv: '',
  blackhole: '',
  kafka: 'protocol enable-tidb-extension partition partition-num max-message-bytes max-batch-size',
  s3: 'protocol enable-tidb-extension flush-interval file-size',
  mysql:
    'transaction-atomicity worker-count max-txn-row max-multi-update-row max-multi-update-row-size ' +
    'safe-mode batch-dml-enable write-timeout',
};

/** Names the parameters that have no effect here, whether real or misspelt; null if there are none. */
export function ignoredParameters(uri: string): string | null {
  const spec = parseSinkUri(uri);
  if (!spec.ok) return null;
  const read = READ[spec.value.kind].split(' ');
  const ignored = [...parametersOf(uri).keys()].filter((name) => !read.includes(name));
  return ignored.length === 0 ? null : `not modelled, and so ignored: ${ignored.join(', ')}`;
}
