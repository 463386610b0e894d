import { writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { API, SignatureKind, SymbolFlags, TypeFlags } from 'typescript/unstable/sync';
import { root } from './sources.mjs';

/**
 * Lists the fields of all types that the package exports, by their paths, such as `Engine.journal().lags[].checkpoint`. Paths do not
 * change when an inner type is renamed. Run as a program, it records them, and `exported-fields.test.mjs` then notices when one goes.
 *
 * @typedef {import('typescript/unstable/sync').Type} Type
 * @typedef {Map<string, Type[]>} Members the types inside a type, by the step of a path that leads to each
 */

export const RECORD = 'scripts/exported-fields.txt';
const ENTRIES = { raftide: 'src/package/index.ts', playwright: 'src/playwright/index.ts' };
/** The members of a union are told apart by the first of these fields that is one literal. */
const TAGS = ['kind', 'do', 'type', 'is', 'ok'];

/** Opens the package's types. Close it, since the compiler runs as a child process. */
export function openExportedTypes(folder = root) {
  const api = new API({ cwd: folder });
  const config = path.join(folder, 'tsconfig.package.json');
  const project = api.updateSnapshot({ openProject: config }).getProject(config);
  if (project === undefined) throw new Error(`${config} does not open`);
  const { checker, program } = project;

  /** @param {string} file @returns {Members} */
  function exportsOf(file) {
    const source = program.getSourceFile(path.join(folder, file));
    const module = source && checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} is no module`);
    return new Map(
      checker.getExportsOfModule(module).map((exported) => {
        const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
        const type =
          symbol.flags & SymbolFlags.Type
            ? checker.getDeclaredTypeOfSymbol(symbol)
            : checker.getTypeOfSymbol(symbol);
        return [`.${exported.name}`, type === undefined ? [] : [type]];
      }),
    );
  }

  /** False for what the language or another package declares, and for a private member. @param {import('typescript/unstable/sync').Symbol} field */
  function isOurs({ declarations }) {
    const [first] = declarations;
    if (first === undefined) return true;
    if (!first.path.toLowerCase().startsWith(path.join(folder, 'src').toLowerCase())) return false;
    return first.resolve(project)?.getText().startsWith('private ') !== true;
  }

  /** @param {Type} type @returns {[step: string, type: Type | undefined][]} */
  function stepsFrom(type) {
    if (type.isUnionType())
      return (type.getTypes() ?? []).flatMap((member) => {
        const tag = tagOf(member);
        return tag === undefined ? stepsFrom(member) : [[`<${tag}>`, member]];
      });
    if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection))) return [];
    if (
      type.isTypeReference() &&
      (checker.isArrayLikeType(type) || /^(Promise|Readonly(Map|Set))$/.test(type.getSymbol()?.name ?? ''))
    )
      return checker.getTypeArguments(type).map((inner) => ['[]', inner]);
    const fields = checker.getPropertiesOfType(type).filter(isOurs);
    return [
      ...fields.map((field) => step(`.${field.name}`, checker.getTypeOfSymbol(field))),
      ...checker.getIndexInfosOfType(type).map(({ valueType }) => step('[]', valueType)),
      ...checker
        .getSignaturesOfType(type, SignatureKind.Call)
        .flatMap((call) => [
          step('()', checker.getReturnTypeOfSignature(call)),
          ...call.parameters.map((_, i) => step(`(${i})`, checker.getParameterType(call, i))),
        ]),
    ];
  }

  /** @param {Type} type */
  function tagOf(type) {
    if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection))) return undefined;
    for (const name of TAGS) {
      const field = checker.getPropertyOfType(type, name);
      const tag = field && checker.getTypeOfSymbol(field);
      if (tag?.isLiteralType()) return String(tag.value);
    }
    return undefined;
  }

  /** @type {Map<number, ReturnType<typeof stepsFrom>>} */
  const known = new Map();
  return {
    close: () => api.close(),
    entries: new Map(Object.entries(ENTRIES).map(([name, file]) => [name, exportsOf(file)])),
    /** @param {readonly Type[]} types @returns {Members} */
    membersOf(types) {
      /** @type {Members} */
      const members = new Map();
      for (const type of types) {
        const steps = known.get(type.id) ?? stepsFrom(type);
        known.set(type.id, steps);
        for (const [name, inner] of steps)
          members.set(name, [...(members.get(name) ?? []), ...(inner ? [inner] : [])]);
      }
      return members;
    },
  };
}

/** @param {string} name @param {Type | undefined} type @returns {[string, Type | undefined]} */
function step(name, type) {
  return [name, type];
}

/**
 * One line for each type, at its shortest path: the steps of that path, a tab, and the steps to its members. Spaces separate steps.
 *
 * @param {ReturnType<typeof openExportedTypes>} exported
 */
function linesOf({ entries, membersOf }) {
  const [queue, seen] = [[...entries], new Set()];
  const lines = [];
  for (const [place, members] of queue) {
    const named = [...members.keys()].filter((name) => /^[.<]/.test(name));
    if (named.length > 0) lines.push(`${place}\t${named.toSorted().join(' ')}\n`);
    for (const [name, types] of members) {
      const key = types.map(({ id }) => id).join();
      if (!seen.has(key)) queue.push([`${place} ${name}`, membersOf(types)]);
      seen.add(key);
    }
  }
  return lines.toSorted().join('');
}

/**
 * The paths of the recorded fields that the types lack.
 *
 * @param {string} record
 * @param {ReturnType<typeof openExportedTypes>} exported
 */
export function missingFields(record, { entries, membersOf }) {
  return record
    .trimEnd()
    .split('\n')
    .flatMap((line) => {
      const [[entry = '', ...steps] = [], fields = []] = line.split('\t').map((part) => part.split(' '));
      const members = steps.reduce(
        (outer, name) => membersOf(outer.get(name) ?? []),
        entries.get(entry) ?? new Map(),
      );
      return fields.filter((name) => !members.has(name)).map((name) => [entry, ...steps, name].join(''));
    });
}

if (process.argv[1] === import.meta.filename) {
  const exported = openExportedTypes(process.argv[2]);
  writeFileSync(path.join(root, RECORD), linesOf(exported));
  exported.close();
}
