import path from 'node:path';
import type { Node } from '../module-facts.mjs';
import { readModule } from '../module-facts.mjs';
import { readSource } from '../sources.mjs';

/** Reads doc comments from the syntax tree. It follows names through imports, and knows nothing else of types. */

/** A constant, an interface, or a property of one. */
export interface Declaration {
  readonly file: string;
  /** From the outermost name on, for messages. */
  readonly name: string;
  readonly node: Node;
}

interface Module {
  readonly source: string;
  readonly nodes: readonly Node[];
}

const modules = new Map<string, Module>();

function moduleOf(file: string): Module {
  const known = modules.get(file);
  if (known !== undefined) return known;
  const source = readSource(file);
  const read = { source, nodes: readModule(file, source).nodes };
  modules.set(file, read);
  return read;
}

/** The nodes in these roles, whether a role holds one, a list or none. */
const children = (node: Node, ...roles: readonly string[]): Node[] =>
  roles.flatMap((role) => (node[role] ?? []) as Node | Node[]);

/** The identifier or the literal in a role. */
function textOf(node: Node, role: string): unknown {
  const [child] = children(node, role);
  return child?.name ?? child?.value;
}

/** What `name` means in `file`, wherever it is declared. */
export function declared(file: string, name: string): Declaration {
  const { nodes } = moduleOf(file);
  const node = nodes.find((each) => textOf(each, 'id') === name);
  if (node !== undefined) return { file, name, node };
  const imported = nodes.find((each) => each.type === 'ImportSpecifier' && textOf(each, 'local') === name);
  if (!imported?.parent) throw new Error(`${file}: ${name} is neither declared nor imported`);
  return declared(path.posix.join(file, '..', String(textOf(imported.parent, 'source'))), name);
}

/** The roles that lead from a node towards properties. */
const INWARD = [
  'init',
  'value',
  'arguments',
  'expression',
  'typeAnnotation',
  'elementType',
  'types',
  'extends',
];

/** The interfaces, type literals and objects that a declaration is made of: several for a union, or with `extends`. */
export function shapesOf(of: Declaration): Declaration[] {
  const { file, node } = of;
  const name = node.type === 'Identifier' ? node.name : textOf(node, 'typeName');
  if (typeof name === 'string') return shapesOf(declared(file, name));
  if (node.type === 'ObjectExpression' || node.type === 'TSTypeLiteral') return [of];
  // Of `value as Type`, only the value has the properties.
  const inner = node.expression ? children(node, 'expression') : children(node, ...INWARD);
  const found = inner.flatMap((child) => shapesOf({ ...of, node: child }));
  return node.type === 'TSInterfaceDeclaration' ? [of, ...found] : found;
}

export function propertyOf(of: Declaration, key: string): Declaration {
  for (const { file, name, node } of shapesOf(of)) {
    const [body = node] = children(node, 'body');
    const found = children(body, 'body', 'members', 'properties').find((each) => textOf(each, 'key') === key);
    if (found !== undefined) return { file, name: `${name}.${key}`, node: found };
  }
  throw new Error(`${of.file}: ${of.name} declares no ${key}`);
}

/** The member of a union whose property `key` has the literal type `value`. */
export function variantOf(union: Declaration, key: string, value: string): Declaration {
  const found = shapesOf(union).find(({ file, node }) =>
    moduleOf(file).source.slice(node.start, Number(node.end)).includes(`${key}: '${value}';`),
  );
  if (found === undefined) throw new Error(`${union.file}: ${union.name} has no ${key} ${value}`);
  return found;
}

/** The doc comment directly before a declaration, on one line; empty without one. */
export function commentOf({ file, node }: Declaration): string {
  const before = moduleOf(file)
    .source.slice(0, node.start)
    .replace(/(?:export )?(?:const )?$/, '')
    .trimEnd();
  if (!before.endsWith('*/')) return '';
  return before
    .slice(before.lastIndexOf('/**') + '/**'.length, -'*/'.length)
    .replaceAll(/\s*\n\s*\*?\s*/g, ' ')
    .trim();
}

/** The doc comment of something that the reference must explain. */
export function meaningOf(declaration: Declaration): string {
  const { file, name } = declaration;
  const comment = commentOf(declaration);
  if (comment === '') throw new Error(`${file}: ${name} needs a doc comment, which the reference prints`);
  return comment;
}
