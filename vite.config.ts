import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { classicWorker } from './scripts/classic-worker.mjs';
import { earlyWorker } from './scripts/early-worker.mjs';
import { offline } from './scripts/offline.mjs';
import { RELEASE_NAME } from './src/model/release.ts';
import { jsonSchemaText } from './src/scenario/document/json-schema.ts';

/** A link whose `#` a mail program has escaped asks for a path. It gets the page, which mends the link. */
const escapedLinks: Plugin = {
  name: 'raftide-escaped-links',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, _, next) => {
      if (request.url?.startsWith('/%23/') === true) request.url = '/index.html';
      next();
    });
  },
};

/** The JSON Schema of documents lies beside the page, where an editor can fetch it. */
const documentSchema: Plugin = {
  name: 'raftide-document-schema',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'schema.json', source: jsonSchemaText() });
  },
};

/** `scripts/site.mjs` reads a built page's release from this. */
const releaseTag: Plugin = {
  name: 'raftide-release-tag',
  transformIndexHtml: () => [
    { tag: 'meta', attrs: { name: 'generator', content: `Raftide ${RELEASE_NAME}` }, injectTo: 'head' },
  ],
};

export default defineConfig({
  // Relative, so that dist/ can be served from any path.
  base: './',
  // A missing file is a 404, as on any static host, and not the page.
  appType: 'mpa',
  plugins: [
    react(),
    tailwindcss(),
    earlyWorker(),
    classicWorker(),
    offline(),
    escapedLinks,
    documentSchema,
    releaseTag,
  ],
  build: {
    target: 'es2025',
    sourcemap: true,
    // `npm run size` has the budget.
    chunkSizeWarningLimit: Infinity,
    rolldownOptions: {
      // One file for all that the first picture needs: many small ones share no words when they are compressed.
      output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
      onwarn(warning, warn) {
        // Tailwind's plugin gives no source map for the stylesheet; nobody steps through that.
        // On a busy machine every plugin is called slow.
        if (warning.code !== 'SOURCEMAP_BROKEN' && warning.code !== 'PLUGIN_TIMINGS') warn(warning);
      },
    },
  },
  worker: {
    format: 'es',
    rolldownOptions: {
      // Our getters have no side effects. Saying so drops the schemas that share a file with code the engine uses.
      treeshake: { propertyReadSideEffects: false },
      // WebKit evaluates a worker's entry module a second time when a later chunk imports it, so the entry must export nothing.
      output: {
        codeSplitting: {
          groups: [
            { name: 'engine', tags: ['$initial'], test: (id) => !id.endsWith('/src/worker/worker.ts') },
          ],
        },
      },
    },
  },
  preview: { strictPort: true },
});
