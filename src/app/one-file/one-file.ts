import { escapeHtml } from '../../base/text.ts';
import loader from './loader.js?raw';

/** The list of the build's files, written by `scripts/offline.mjs`. */
const FILE_LIST_NAME = 'files.json';

/** The parts of a saved page that are the same for every run, by the id of their element. */
type Build = Readonly<Record<'theme' | 'styles' | 'files', string>>;

/** Bundles the page and a link's run into one HTML file that opens without a server. `folder` is the URL of the built files. */
export async function bundleAsOneFile(link: string, title: string, folder: string): Promise<Blob> {
  const { theme, styles, files } = ownBuild() ?? (await fetchBuild(folder));
  const parts = [
    '<!doctype html><html lang="en"><head><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escapeHtml(title)}</title><script id="theme">${theme}</script>`,
    `<style id="styles">${styles}</style></head><body><div id="root"></div>`,
    `<script type="text/plain" id="files" data-run="${escapeHtml(link.slice(link.indexOf('#')))}">${files}</script>`,
    `<script>${loader}</script></body></html>\n`,
  ];
  return new Blob(parts, { type: 'text/html' });
}

/** Returns the build that this page holds if it is a saved file itself, which has no server to ask; else null. */
function ownBuild(): Build | null {
  const textOf = (id: keyof Build) => document.getElementById(id)?.textContent ?? '';
  return textOf('files') === ''
    ? null
    : { theme: textOf('theme'), styles: textOf('styles'), files: textOf('files') };
}

/** Fetches and packs the built files. SQLite is left out, because it is as large as all the rest. */
async function fetchBuild(folder: string): Promise<Build> {
  const names = (await (await get(folder + FILE_LIST_NAME)).json()) as readonly string[];
  const texts = new Map(
    await Promise.all(
      names
        .filter((name) => /\.(js|css)$/.test(name))
        .map(async (name) => [name.replace('assets/', ''), await (await get(folder + name)).text()] as const),
    ),
  );
  const html = await (await get(`${folder}index.html`)).text();
  const entry = /src="\.\/assets\/([\w.-]+\.js)"/.exec(html)?.[1] ?? '';
  const worker = /["'`](worker-[\w-]+\.js)["'`]/.exec(texts.get(entry) ?? '')?.[1] ?? '';
  // The worker as a classic script, built by `scripts/classic-worker.mjs`.
  const classic = `classic-${worker}`;
  const engine = modulesOf(worker, texts);
  // The bundler's helpers are in a module that both the page and the worker import.
  const isImportedByEntry = (name: string) => texts.get(entry)?.includes(`./${name}`) === true;
  const page = [...texts].filter(
    ([name]) =>
      name.endsWith('.js') && name !== classic && (engine[name] === undefined || isImportedByEntry(name)),
  );
  const files = {
    entry,
    engine: texts.get(classic),
    page: Object.fromEntries(page.map(([name, code]) => [name, standalone(code, worker)])),
  };
  const styles = [...texts].flatMap(([name, text]) => (name.endsWith('.css') ? [text] : [])).join('\n');
  const themeScript = /<script>([\s\S]*?)<\/script>/.exec(html)?.[1] ?? '';
  return {
    theme: themeScript,
    styles: await withFonts(styles, folder),
    files: await packed(JSON.stringify(files)),
  };
}

async function get(path: string): Promise<Response> {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response;
}

/** Returns the code of a module and of everything that it imports, by file name. */
function modulesOf(
  name: string,
  texts: ReadonlyMap<string, string>,
  known: Record<string, string> = {},
): Record<string, string> {
  const code = texts.get(name);
  if (code === undefined || known[name] !== undefined) return known;
  known[name] = code;
  for (const [, next] of code.matchAll(/["'`]\.\/([\w.-]+\.js)["'`]/g)) modulesOf(next ?? '', texts, known);
  return known;
}

/** Rewrites a module for the single file: drops its preload lists, as all styles are inline, and starts the worker from the loader's blob. */
function standalone(code: string, worker: string): string {
  const start = new RegExp(
    `new URL\\(new URL\\(["'\`]${worker.replaceAll('.', '\\.')}["'\`],import\\.meta\\.url\\)\\.href,["'\`]{2}\\+import\\.meta\\.url\\),\\{type:["'\`]module["'\`],`,
    'g',
  );
  return code
    .replaceAll(/__vite__mapDeps\(\[[^\]]*\]\)/g, '[]')
    .replaceAll(start, 'globalThis.raftideWorker,{');
}

async function withFonts(styles: string, folder: string): Promise<string> {
  let text = styles;
  for (const [whole, name] of styles.matchAll(/url\(["']?(?:\.\/)?([\w.-]+\.woff2)["']?\)/g)) {
    const font = await (await get(`${folder}assets/${name}`)).arrayBuffer();
    text = text.replace(whole, `url(data:font/woff2;base64,${new Uint8Array(font).toBase64()})`);
  }
  return text;
}

async function packed(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'));
  return (await new Response(stream).bytes()).toBase64();
}
