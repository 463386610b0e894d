import { must } from '../../base/assert.ts';

/**
 * Parts of the engine that only some runs need. The page's worker fetches them when a document, an action or a question calls for them
 * (`fetch.ts`); everybody else has them all from the start (`all.ts`). The rest of the engine imports only their types.
 */
export interface Parts {
  readonly streaming: typeof import('../streaming/index.ts');
  readonly schemaChecks: typeof import('../../checks/schemas/index.ts');
  readonly recoveryTools: typeof import('../servers/recovery-tools.ts');
  readonly reads: typeof import('../reads/index.ts');
  readonly liveness: typeof import('../liveness/index.ts');
  readonly otherSinks: typeof import('./other-sinks.ts');
  readonly copies: typeof import('./copies.ts');
  readonly imported: typeof import('../analysis/imported-counter.ts');
}

let loaded: Partial<Parts> = {};

export function provide(parts: Partial<Parts>): void {
  loaded = { ...loaded, ...parts };
}

export function part<Name extends keyof Parts>(name: Name): Parts[Name] {
  return must(loaded[name], `the part ${name} of the engine`) as Parts[Name];
}
