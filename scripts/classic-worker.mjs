import path from 'node:path';
import { build } from 'vite';

/**
 * A build plugin that bundles the built engine again, as one classic script for "Save as one HTML file". In a page that is opened from
 * disk, Chromium starts no module worker, and WebKit lets a worker import no blob.
 *
 * @returns {import('vite').Plugin}
 */
export function classicWorker() {
  return {
    name: 'raftide-classic-worker',
    apply: (config, { command }) => command === 'build' && config.build?.ssr === undefined,
    writeBundle: {
      // The plugins after it list the built files.
      sequential: true,
      async handler({ dir = 'dist' }, bundle) {
        const file = Object.keys(bundle).find((name) => /^assets\/worker-[\w-]+\.js$/.test(name));
        if (file === undefined) throw new Error("the engine's worker is not in the bundle");
        const fileName = () => file.replace('/', '/classic-');
        await build({
          configFile: false,
          publicDir: false,
          logLevel: 'error',
          build: {
            target: 'es2025',
            outDir: dir,
            emptyOutDir: false,
            lib: { entry: path.resolve(dir, file), formats: ['iife'], name: 'engine', fileName },
            rolldownOptions: { output: { strict: true } },
          },
        });
      },
    },
  };
}
