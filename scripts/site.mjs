import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { buildPage } from './build-page.mjs';
import { ensureInstalled } from './install.mjs';
import { root } from './sources.mjs';

/** `npm run site -- [FOLDER]`: adds this build to a site that keeps the page of each release (docs/guides/publishing.md). */

const LIST = 'releases.json';
/** Their addresses stay the same from release to release. */
const ROOT_FILES = ['favicon.svg', 'manifest.webmanifest', 'schema.json'];

/** Tells a page where its site's root is (`src/app/site.ts`). @param {string} to */
const siteTag = (to) => `<meta name="raftide-site" content="${to}">`;
/** @param {string[]} parts */
const read = (...parts) => readFileSync(path.join(...parts), 'utf8');

/**
 * A release that the site already has is left as it is, because links rely on it.
 *
 * @param {string} built the folder of a built page
 * @param {string} site
 */
export function addToSite(built, site) {
  const listed = releasesOf(site);
  const html = read(built, 'index.html');
  const release = /name="generator" content="Raftide ([\w.-]+)"/.exec(html)?.[1];
  if (release === undefined) throw new Error(`${built}: expected a built page that names its release`);
  const isNew = !listed.includes(release);
  if (isNew) {
    const folder = path.join(site, 'r', release);
    if (existsSync(folder))
      throw new Error(`${folder} is there, but not in ${LIST}; expected no such folder`);
    cpSync(built, folder, { recursive: true });
    writeFileSync(path.join(folder, 'index.html'), html.replace('</head>', `${siteTag('../../')}</head>`));
  }
  const releases = isNew ? [release, ...listed].sort(newestFirst) : listed;
  // Files come before what names them, since the folder may be served meanwhile.
  writeFileSync(path.join(site, LIST), `${JSON.stringify({ releases }, null, 2)}\n`);
  writeRoot(site, releases[0] ?? release);
  return { release, isNew, releases };
}

/** The listed releases whose folders are still there. @param {string} site @returns {string[]} */
function releasesOf(site) {
  const file = path.join(site, LIST);
  if (!existsSync(file)) {
    const taken = ['index.html', 'sw.js', 'r', ...ROOT_FILES].find((name) =>
      existsSync(path.join(site, name)),
    );
    if (taken === undefined) return [];
    throw new Error(`${site} has ${taken} and no ${LIST}; expected a new folder or a site of Raftide`);
  }
  try {
    /** @type {{ releases: string[] }} */
    const { releases } = JSON.parse(read(file).trim());
    const folders = readdirSync(path.join(site, 'r'));
    return releases.filter((name) => folders.includes(name));
  } catch {
    throw new Error(`${file}: expected a list of the folders in r/, such as {"releases": ["0.2.0"]}`);
  }
}

/** Builds of one version stay in the order in which they were added. @param {string} a @param {string} b */
function newestFirst(a, b) {
  return b.replace(/-.*/, '').localeCompare(a.replace(/-.*/, ''), 'en', { numeric: true });
}

/** The root loads its scripts from its release's folder, so an open tab still finds them after a deploy. @param {string} site @param {string} release */
function writeRoot(site, release) {
  const folder = `r/${release}/`;
  for (const name of ROOT_FILES) cpSync(path.join(site, folder, name), path.join(site, name));
  const html = read(site, folder, 'index.html')
    .replace(siteTag('../../'), siteTag('./'))
    .replaceAll(/\.\/(?=assets\/|favicon\.svg)/g, `./${folder}`);
  writeFileSync(path.join(site, 'index.html'), html);
  const worker = read(site, folder, 'sw.js').replace("/* folder */ ''", JSON.stringify(folder));
  writeFileSync(path.join(site, 'sw.js'), worker);
}

/** @param {readonly string[]} args */
async function main([given = path.join(root, 'dist-site'), ...more]) {
  if (given.startsWith('-') || more.length > 0)
    throw new Error('expected one folder: npm run site -- FOLDER');
  const site = path.resolve(process.env.INIT_CWD ?? '', given);
  // A wrong folder is refused before the build.
  releasesOf(site);
  if (!(await ensureInstalled())) return 1;
  const built = mkdtempSync(path.join(tmpdir(), 'raftide-page-'));
  try {
    // A folder of its own, because only its owner may read a temporary one.
    await buildPage(path.join(built, 'page'));
    const { release, isNew, releases } = addToSite(path.join(built, 'page'), site);
    const done = isNew ? 'was added' : 'is there already, and stays as it was published';
    process.stdout.write(`Raftide ${release} ${done}. ${site} has ${releases.join(', ')}.\n`);
    return 0;
  } finally {
    rmSync(built, { recursive: true });
  }
}

if (import.meta.main)
  process.exitCode = await main(process.argv.slice(2)).catch((/** @type {Error} */ error) => {
    process.stderr.write(`site: ${error.message}\n`);
    return 2;
  });
