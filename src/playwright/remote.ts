import type { Page } from 'playwright-core';
import type { RaftideApi } from '../model/page-api.ts';
// Imported for the type of `window.raftide`.
import type {} from '../package/window.ts';

/** The calls of `window.raftide`, made from Node. */
export type RemoteApi = Omit<RaftideApi, 'version' | 'ready'>;

export function remoteApi(page: Page): RemoteApi {
  const call = (name: string, args: unknown[]) =>
    page.evaluate<unknown, [string, unknown[]]>(
      ([method, given]) => Reflect.apply(Reflect.get(window.raftide, method), window.raftide, given),
      [name, args],
    );
  return new Proxy({} as RemoteApi, {
    // The proxy must have no `then`, or it would be taken for a promise.
    get: (_, name) =>
      typeof name === 'string' && name !== 'then' ? (...args: unknown[]) => call(name, args) : undefined,
  });
}
