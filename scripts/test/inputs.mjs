import path from 'node:path';
import { parseSync } from 'vite';

/** Finds the files and environment variables that a test can read, from the source of the modules that it loads. */

/** The path prefix that matches every file of the project. */
const EVERYTHING = '';

const CODE = /\.(tsx?|m?js)$/;
const SPAWNS = new Set(['node:child_process', 'node:worker_threads']);
/** Captures a literal path up to its first placeholder. The capture is absent for any other expression. */
const FILE_URL = /new URL\(\s*(?:['`]([^'`$]*))?[^;]*?import\.meta\.url/g;
const GLOB = /import\.meta\.glob[^(]*\(([^)]*)/g;
const VARIABLE = /\benv(?:\.|\[')([A-Z]\w+)/g;

/**
 * @typedef {object} Inputs
 * @property {string[]} files the project's files that are imported
 * @property {string[]} prefixes any file whose path starts with one of these may be read
 * @property {string[]} variables the names of environment variables
 */

/**
 * Returns a function that collects the inputs of some modules and of all that they import.
 *
 * @param {(file: string) => string | undefined} sourceOf undefined for a file that is not part of the project
 * @returns {(entries: readonly string[]) => Inputs}
 */
export function inputFinder(sourceOf) {
  /** @type {Map<string, Inputs>} */
  const known = new Map();
  return (entries) => {
    const files = new Set(entries);
    const [prefixes, variables] = [new Set(), new Set()];
    for (const file of files) {
      const own = known.get(file) ?? directInputs(file, sourceOf(file));
      known.set(file, own);
      for (const imported of own.files) files.add(imported);
      for (const prefix of own.prefixes) prefixes.add(prefix);
      for (const variable of own.variables) variables.add(variable);
    }
    return { files: [...files], prefixes: [...prefixes], variables: [...variables] };
  };
}

/** @param {string} file @param {string | undefined} source @returns {Inputs} */
function directInputs(file, source) {
  // An import from outside the project's files is build output, which can come from any of them.
  if (source === undefined) return { files: [], prefixes: [EVERYTHING], variables: [] };
  if (!CODE.test(file)) return { files: [], prefixes: [], variables: [] };
  const specifiers = loadedSpecifiers(file, source);
  /** @param {string} relative */
  const resolve = (relative) => path.posix.join(path.posix.dirname(file), relative).replace(/^\.\/?$/, '');
  const local = specifiers.flatMap((specifier) => (specifier?.startsWith('.') ? [specifier] : []));
  const globbed = [...source.matchAll(GLOB)].flatMap(([, patterns = '']) =>
    [...patterns.matchAll(/'(\.[^'*{]*)/g)].map(([, folder = '']) => resolve(folder)),
  );
  return {
    files: local.map((specifier) => resolve(specifier.replace(/\?.*/, ''))),
    prefixes: [...globbed, ...readPrefixes(source, specifiers, resolve)],
    variables: [...source.matchAll(VARIABLE)].map(([, name = '']) => name),
  };
}

/**
 * What a module may read without importing it. A module that uses the file system is trusted to read only the paths that it
 * names relative to itself. If it names none, or starts a program, it may read anything.
 *
 * @param {string} source
 * @param {readonly (string | null)[]} specifiers
 * @param {(relative: string) => string} resolve
 */
function readPrefixes(source, specifiers, resolve) {
  if (specifiers.some((specifier) => specifier === null || SPAWNS.has(specifier))) return [EVERYTHING];
  if (!specifiers.some((specifier) => specifier?.startsWith('node:fs'))) return [];
  const urls = [...source.matchAll(FILE_URL)];
  if (urls.length === 0 || source.includes('import.meta.dirname')) return [EVERYTHING];
  return urls
    .filter(([call]) => call !== 'new URL(import.meta.url')
    .map(([, relative]) => (relative ? resolve(relative) : EVERYTHING));
}

/**
 * The specifiers that a module loads at run time, so without those of types.
 *
 * @param {string} file
 * @param {string} source
 * @returns {(string | null)[]} null for a computed specifier
 */
function loadedSpecifiers(file, source) {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, source).module;
  return [
    ...staticImports
      .filter(({ start }) => !source.startsWith('import type ', start))
      .map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports
      .flatMap(({ entries }) => entries)
      .flatMap(({ isType, moduleRequest }) => (isType || !moduleRequest ? [] : [moduleRequest.value])),
    ...dynamicImports.map(
      ({ moduleRequest: { start, end } }) => /^'([^']*)'$/.exec(source.slice(start, end))?.[1] ?? null,
    ),
  ];
}
