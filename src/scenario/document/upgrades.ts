import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { formatArgument } from '../../model/arguments.ts';

/** The version of documents and links that this Raftide writes. */
export const DOCUMENT_VERSION = 2;

/** The settings whose default was different in version 1, with the value that they had. */
export const V1_CONFIG = {
  pd: { schedulers: ['joint-state-checker'] },
  txn: { fairLocking: false },
} as const;

/** The fields of workloads whose default was different in version 1, by kind of workload. */
export const V1_WORKLOADS = {
  bank: { mode: 'optimistic', asyncCommit: false, onePc: false },
  journal: { mode: 'optimistic', asyncCommit: false, onePc: false },
  append: { asyncCommit: false, onePc: false },
} as const;

type Fields = Readonly<Record<string, unknown>>;

/**
 * `UPGRADERS[i]` turns a sparse document of version i + 1 into one of version i + 2. Saved documents and links open for ever, so an
 * upgrader never changes once it is released.
 */
const UPGRADERS: readonly ((document: Fields) => Fields)[] = [withV1Defaults];

/** Brings a sparse document of any earlier version up to the current one. The input is left as it was. */
export function upgrade(document: Fields): Result<Fields> {
  const { v } = document;
  if (typeof v !== 'number' || !Number.isInteger(v) || v < 1)
    return fail(`v: expected the document version ${DOCUMENT_VERSION}, got ${formatArgument(v)}`);
  if (v > DOCUMENT_VERSION)
    return fail(
      `v: made by a newer Raftide (version ${v}); this one reads up to version ${DOCUMENT_VERSION}`,
    );
  return ok({
    ...UPGRADERS.slice(v - 1).reduce((older, step) => step(older), document),
    v: DOCUMENT_VERSION,
  });
}

/** Writes out what a document of version 1 meant by leaving a field out. */
function withV1Defaults(document: Fields): Fields {
  const { config, workload } = document;
  const defaultsOf = (spec: unknown) =>
    Object.entries(V1_WORKLOADS).find(([kind]) => isFields(spec) && spec['kind'] === kind)?.[1] ?? {};
  return {
    ...document,
    config: filledIn(config, V1_CONFIG),
    ...(Array.isArray(workload) && { workload: workload.map((spec) => filledIn(spec, defaultsOf(spec))) }),
  };
}

/** Fills in the fields of `defaults` that `written` lacks, at any depth. A value of the wrong type stays, for the schema to refuse. */
export function filledIn(written: unknown, defaults: unknown): unknown {
  if (written === undefined) return defaults;
  if (!isFields(written) || !isFields(defaults)) return written;
  const filledEntries = Object.entries(defaults).map(([name, value]) => [
    name,
    filledIn(written[name], value),
  ]);
  return { ...written, ...Object.fromEntries(filledEntries) };
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
