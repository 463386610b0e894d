import { goDurationUs, readParameters } from './sink-parameters.ts';
import type { Parameters } from './sink-parameters.ts';
import { parseSinkUri } from './sink-uri.ts';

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
  return null;
}
