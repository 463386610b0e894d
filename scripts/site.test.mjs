import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { addToSite } from './site.mjs';

function newSite() {
  const folder = mkdtempSync(path.join(tmpdir(), 'raftide-site-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [built, site] = [path.join(folder, 'built'), path.join(folder, 'site')];
  mkdirSync(built);
  for (const name of ['favicon.svg', 'manifest.webmanifest', 'schema.json', 'sw.js'])
    writeFileSync(path.join(built, name), '');
  /** @param {string} release */
  const add = (release, script = 'main.js') => {
    const head = `<meta name="generator" content="Raftide ${release}"><script src="./assets/${script}"></script>`;
    writeFileSync(path.join(built, 'index.html'), `<head>${head}</head>`);
    return addToSite(built, site);
  };
  return { site, add, rootPage: () => readFileSync(path.join(site, 'index.html'), 'utf8') };
}

test('the root is the highest release, whichever was added last', () => {
  const { add, rootPage } = newSite();
  for (const release of ['0.9.0', '0.10.0-0123abcd', '0.10.0']) add(release);
  expect(add('0.9.1').releases).toEqual(['0.10.0', '0.10.0-0123abcd', '0.9.1', '0.9.0']);
  expect(rootPage()).toContain('"./r/0.10.0/assets/main.js"');
});

test('a published release is never replaced', () => {
  const { add, rootPage } = newSite();
  add('0.2.0', 'first.js');
  expect(add('0.2.0', 'second.js')).toMatchObject({ isNew: false, releases: ['0.2.0'] });
  expect(rootPage()).toContain('first.js');
});

test('when the newest release is withdrawn, the one before it is the root', () => {
  const { site, add, rootPage } = newSite();
  for (const release of ['0.2.0', '0.3.0']) add(release);
  rmSync(path.join(site, 'r/0.3.0'), { recursive: true });
  expect(add('0.2.0').releases).toEqual(['0.2.0']);
  expect(rootPage()).toContain('r/0.2.0/');
});

test('a damaged list and somebody else’s site are refused, and stay as they are', () => {
  const { site, add, rootPage } = newSite();
  add('0.2.0');
  writeFileSync(path.join(site, 'releases.json'), '{"releases": ');
  expect(() => add('0.3.0')).toThrow(/releases\.json: expected a list/);
  rmSync(path.join(site, 'releases.json'));
  expect(() => add('0.3.0')).toThrow(/expected a new folder/);
  expect(rootPage()).toContain('r/0.2.0/');
});

test.each(['sw.js', 'schema.json', 'favicon.svg', 'manifest.webmanifest'])(
  'somebody else’s %s is not replaced',
  (name) => {
    const { site, add } = newSite();
    mkdirSync(site);
    writeFileSync(path.join(site, name), 'theirs');
    expect(() => add('0.2.0')).toThrow(/expected a new folder/);
    expect(readFileSync(path.join(site, name), 'utf8')).toBe('theirs');
  },
);
