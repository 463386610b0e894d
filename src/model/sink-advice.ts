import { fail, ok, type Result } from '../base/result.ts';
import { MODELED_PARAMETERS, parseGoBool, parseGoDurationUs, readParameters } from './sink-parameters.ts';
import type { UriParameters } from './sink-parameters.ts';
import { parseSinkUri } from './sink-uri.ts';
import type { SinkSpec } from './sink-uri.ts';

/** Finds the flaws of a sink URI that `parseSinkUri` lets pass, because saved runs have such URIs and must still open. */

function parametersOf(uri: string): UriParameters {
  return readParameters(/\?([^#]*)/.exec(uri)?.[1] ?? '');
}

/**
 * Returns why the real product refuses a sink URI that `parseSinkUri` accepts; otherwise null. A new action with such a URI is refused, and
 * a document gets a warning.
 */
export function whySinkUriRefused(uri: string): string | null {
  const spec = parseSinkUri(uri);
  if (!spec.ok) return null;
  const uriParameters = parametersOf(uri);
  const interval = uriParameters.get('flush-interval') ?? '';
  if (spec.value.kind === 's3' && interval !== '' && parseGoDurationUs(interval) === null)
    return `CDC:ErrStorageSinkInvalidConfig: flush-interval: expected a duration such as 5s, got ${JSON.stringify(interval)}`;
  const { kind } = spec.value;
  if (kind !== 'kafka' && kind !== 's3') return null;
  const atomicity = uriParameters.get('transaction-atomicity') || 'none';
  if (atomicity !== 'none' && (kind === 'kafka' || atomicity !== 'table'))
    return `CDC:ErrSinkURIInvalid: ${atomicity} level atomicity is not supported by ${kind} scheme`;
  const extension = uriParameters.get('enable-tidb-extension') || 'false';
  return parseGoBool(extension) === null
    ? `enable-tidb-extension: expected true or false, got ${JSON.stringify(extension)}`
    : null;
}

const CONCURRENCY_HINT = 'the concurrency of a tikv sink is set by config.ticdc.sinkWorkers';

/** Returns a sink URI with one parameter set. Fails for a parameter that Raftide does not model for that kind of sink. */
export function withSinkParameter(uri: string, name: string, value: string): Result<string> {
  const spec = parseSinkUri(uri);
  if (!spec.ok) return spec;
  const { kind } = spec.value;
  const names = MODELED_PARAMETERS[kind].split(' ').filter(Boolean);
  if (kind === 'tikv' && name === 'concurrency') return fail(CONCURRENCY_HINT);
  if (!names.includes(name))
    return fail(
      `there is no parameter ${JSON.stringify(name)}; a ${kind} sink has ${names.join(', ') || 'none'} in Raftide`,
    );
  if (!/^[^&=#]+$/.test(value)) return fail(`${name}: expected one value, got ${JSON.stringify(value)}`);
  const [, address = '', query = ''] = /^([^?]*)\??(.*)$/s.exec(uri) ?? [];
  const pairs = query.split('&').filter(Boolean);
  const index = pairs.findLastIndex((pair) => pair.toLowerCase().startsWith(`${name}=`));
  pairs[index < 0 ? pairs.length : index] = `${name}=${value}`;
  const changedUri = `${address}?${pairs.join('&')}`;
  const refusal = whySinkUriRefused(changedUri);
  return refusal === null ? ok(changedUri) : fail(refusal);
}

/** Names the parameters of a sink URI that have no effect in Raftide, whether real or misspelt; null if there are none. */
export function ignoredParameters(uri: string): string | null {
  const spec = parseSinkUri(uri);
  if (!spec.ok) return null;
  const target = spec.value;
  const read = MODELED_PARAMETERS[target.kind].split(' ');
  const idle = idleParameter(target);
  const parameterNames = [...parametersOf(uri).keys()];
  const ignored = parameterNames.filter((name) => !read.includes(name));
  if (target.kind === 'kafka' && /^[^/]*\/\/[^/]*,/.test(uri)) ignored.push('every broker but the first');
  const remarks = [
    ...(ignored.length === 0 ? [] : [`not modeled, and so ignored: ${ignored.join(', ')}`]),
    ...(parameterNames.includes(idle) ? [`${idle} has no effect with this format`] : []),
    ...(target.kind === 'tikv' && parameterNames.includes('concurrency') ? [CONCURRENCY_HINT] : []),
  ];
  return remarks.length === 0 ? null : remarks.join('; ');
}

/** Returns the parameters in which these URIs differ, but that have no effect on any of their sinks. */
export function ineffectiveParamChanges(uris: readonly string[]): string[] {
  const parametersPerUri = uris.map(parametersOf);
  const effectiveParameters = new Set(
    uris.flatMap((uri) => {
      const spec = parseSinkUri(uri);
      return spec.ok
        ? MODELED_PARAMETERS[spec.value.kind].split(' ').filter((name) => name !== idleParameter(spec.value))
        : [];
    }),
  );
  return [...new Set(parametersPerUri.flatMap((each) => [...each.keys()]))].filter(
    (name) =>
      !effectiveParameters.has(name) && new Set(parametersPerUri.map((each) => each.get(name))).size > 1,
  );
}

/** Returns the parameter that this kind of sink accepts, but that has no effect with its format or server; '' for none. */
function idleParameter(sink: SinkSpec): string {
  if (sink.kind === 'kafka')
    return sink.protocol === 'canal-json' ? 'max-batch-size' : 'enable-tidb-extension';
  return sink.kind === 'mysql' && !sink.tidb ? 'max-multi-update-row-size' : '';
}
