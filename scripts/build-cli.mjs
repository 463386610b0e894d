import process from 'node:process';
import { build } from 'vite';
import { root } from './sources.mjs';

/** Bundles the headless runner and the package's module into the folder given: one set of plain modules that needs no packages. Only a checkout asks for `--source-maps`. */
await build({
  configFile: false,
  root,
  logLevel: 'warn',
  ssr: { noExternal: true },
  build: {
    ssr: true,
    license: { fileName: 'licenses.md' },
    outDir: process.argv[2] ?? 'dist-cli/main',
    target: 'node26',
    minify: false,
    sourcemap: process.argv.includes('--source-maps'),
    copyPublicDir: false,
    rolldownOptions: {
      input: {
        main: 'src/cli/main.ts',
        index: 'src/package/index.ts',
        window: 'src/package/window.ts',
        playwright: 'src/playwright/index.ts',
      },
      output: { entryFileNames: '[name].js', sourcemapExcludeSources: true },
    },
  },
});
