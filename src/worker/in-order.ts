import type { EngineCalls } from './protocol.ts';

/** The calls that change the run, and may first have to fetch a part of the engine. */
const CHANGES: readonly (string | symbol)[] = ['load', 'act', 'rewrite'] satisfies (keyof EngineCalls)[];

/** `host` with no call overtaking a change that was asked for before it. */
export function inOrder<Host extends object>(host: Host): Host {
  let changed: Promise<unknown> = Promise.resolve();
  return new Proxy(host, {
    get(_, name): unknown {
      const method: unknown = Reflect.get(host, name);
      if (typeof method !== 'function') return method;
      return (...args: unknown[]) => {
        const answer = changed.then((): unknown => Reflect.apply(method, host, args));
        // Its caller hears of a failure.
        if (CHANGES.includes(name)) changed = answer.catch(() => undefined);
        return answer;
      };
    },
  });
}
