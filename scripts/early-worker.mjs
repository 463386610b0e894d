/**
 * A build plugin that starts the engine's worker from `index.html`, so that the engine is fetched and compiled alongside the page's
 * script and not after it. `src/app/engine.ts` takes the worker over, with the events that it has sent until then.
 *
 * @returns {import('vite').Plugin}
 */
export function earlyWorker() {
  return {
    name: 'raftide-early-worker',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(_, { bundle = {} }) {
        const file = Object.keys(bundle).find((name) => /^assets\/worker-[\w-]+\.js$/.test(name));
        if (file === undefined) throw new Error("the engine's worker is not in the bundle");
        // If the browser refuses, the page tries again and says so.
        const children = `try {
          const worker = new Worker('./${file}', { type: 'module', name: 'engine' });
          const events = [];
          worker.onmessage = worker.onerror = (event) => void events.push(event);
          window.raftideEarlyWorker = { worker, events };
        } catch {}`;
        // Before the stylesheet, which a script would wait for.
        return [{ tag: 'script', attrs: { id: 'early-worker' }, children, injectTo: 'head-prepend' }];
      },
    },
  };
}
