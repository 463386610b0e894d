import { globSync, readFileSync } from 'node:fs';
import { parseSync, Visitor, type ESTree } from 'vite';
import { STORE_OPTIONS } from '../../src/model/settings/store-options.ts';
import type { TraceEvent } from '../../src/model/trace.ts';
import { composeTs } from '../../src/model/ts.ts';
import { english, type Statement } from '../../src/model/words/index.ts';
import type { AnyStatement } from '../../src/model/words/statement.ts';

/**
 * Builds examples of every statement and trace event from their type declarations in `src/model`. A run produces only some of them, and a
 * list of examples would miss the next one to be added.
 */

type TypeNode = ESTree.TSTupleElement | ESTree.TSInterfaceBody;

const declaredTypes = new Map<string, TypeNode>();
const constantKeys = new Map<string, readonly string[]>();
const parametersById = new Map<string, readonly TypeNode[]>();
const keyOf = ({ key }: { key: ESTree.PropertyKey }) =>
  String(key.type === 'Literal' ? key.value : key.type === 'Identifier' && key.name);
const isMessageId = (id: string) => Object.hasOwn(english, id);

for (const file of globSync(`${import.meta.dirname}/../../src/model/**/*.ts`)) {
  new Visitor({
    TSTypeAliasDeclaration: ({ id, typeAnnotation }) => declaredTypes.set(id.name, typeAnnotation),
    TSInterfaceDeclaration: ({ id, body }) => declaredTypes.set(id.name, body),
    VariableDeclarator({ id, init }) {
      const value =
        init?.type === 'TSAsExpression' || init?.type === 'TSSatisfiesExpression' ? init.expression : init;
      if (id.type === 'Identifier' && value?.type === 'ObjectExpression')
        constantKeys.set(id.name, value.properties.filter((each) => each.type === 'Property').map(keyOf));
    },
    TSPropertySignature(member) {
      const type = member.typeAnnotation?.typeAnnotation;
      if (type !== undefined && isMessageId(keyOf(member)))
        parametersById.set(keyOf(member), type.type === 'TSTupleType' ? type.elementTypes : [type]);
    },
    // A family of messages, such as `end.${End}`.
    TSMappedType({ nameType, typeAnnotation }) {
      if (nameType?.type !== 'TSTemplateLiteralType' || typeAnnotation?.type !== 'TSTupleType') return;
      for (const id of Object.keys(english))
        if (id.startsWith(nameType.quasis[0]?.value.raw ?? ''))
          parametersById.set(id, typeAnnotation.elementTypes);
    },
    // The inspector's messages declare their parameters on their English texts.
    Property(entry) {
      if (!keyOf(entry).startsWith('inspect.') || entry.value.type !== 'ArrowFunctionExpression') return;
      const annotationOf = (parameter: object) =>
        (parameter as { typeAnnotation: ESTree.TSTypeAnnotation }).typeAnnotation.typeAnnotation;
      parametersById.set(keyOf(entry), entry.value.params.map(annotationOf));
    },
  }).visit(parseSync(file, readFileSync(file, 'utf8')).program);
}

/** Examples of the types whose declarations do not say what their values look like. */
const EXAMPLES: Readonly<Record<string, readonly unknown[]>> = {
  ProcessId: ['store-7', 'capture-b', 'r-store-101', 'rw-compute-2'],
  ProcessList: ['store-7, capture-b', 'store-7'],
  LinkEnd: ['store-7', 'az:az-2'],
  CaptureId: ['capture-b#1', 'capture-b#2'],
  ZoneId: ['az-2'],
  Ts: [composeTs(1_764, 201)],
  ProcessKind: ['store'],
  StoreOption: STORE_OPTIONS,
  RegionId: [3, 0],
  StoreId: [4, 0],
  StatementOf: [['cause.unknown']],
  AnyStatement: [['cause.unknown']],
};

/** Enough variants to take every member of the unions that select a message's wording. */
const VARIANTS = 12;

/** Returns a value of a type. `variant` selects among the members of unions, and `text` fills every parameter that accepts any string. */
function sampleOf(
  type: TypeNode,
  variant: number,
  text: string,
  enclosing: readonly TypeNode[] = [],
): unknown {
  // A recursive type, such as an expression in a view's definition, ends here.
  if (enclosing.includes(type)) return 'other';
  const sample = (inner: TypeNode) => sampleOf(inner, variant, text, [...enclosing, type]);
  const pick = <T>(choices: readonly T[]) => choices[variant % choices.length] as T;
  switch (type.type) {
    case 'TSStringKeyword':
      return text;
    case 'TSNumberKeyword':
      return pick([2, 1, 0]);
    case 'TSBooleanKeyword':
      return pick([true, false]);
    case 'TSNullKeyword':
      return null;
    case 'TSLiteralType':
      return 'value' in type.literal ? type.literal.value : 0;
    case 'TSUnionType':
      return sample(pick(type.types));
    case 'TSIntersectionType':
      return Object.assign({}, ...type.types.map(sample));
    case 'TSArrayType':
      return [sample(type.elementType)];
    case 'TSTupleType':
      return listOf(type.elementTypes, sample);
    case 'TSNamedTupleMember':
      return sample(type.elementType);
    case 'TSParenthesizedType':
    case 'TSRestType':
      return sample(type.typeAnnotation);
    case 'TSTypeOperator':
      return sample(type.typeAnnotation);
    // In a message, `typeof TABLE` occurs only after `keyof`.
    case 'TSTypeQuery':
      return pick(
        constantKeys.get(type.exprName.type === 'Identifier' ? type.exprName.name : '') ?? ['other'],
      );
    case 'TSTypeLiteral':
    case 'TSInterfaceBody':
      return Object.fromEntries(
        (type.type === 'TSTypeLiteral' ? type.members : type.body).flatMap((member) =>
          member.type === 'TSPropertySignature' && member.typeAnnotation
            ? [[keyOf(member), sample(member.typeAnnotation.typeAnnotation)]]
            : [],
        ),
      );
    case 'TSTypeReference': {
      const name = type.typeName.type === 'Identifier' ? type.typeName.name : '';
      if (name in EXAMPLES) return pick(EXAMPLES[name] ?? []);
      const declared = declaredTypes.get(name);
      return declared === undefined ? 'other' : sample(declared);
    }
    default:
      return 'other';
  }
}

/** Returns the values of a parameter list. A parameter without a label is an alias for several. */
function listOf(parameters: readonly TypeNode[], sample: (type: TypeNode) => unknown): unknown[] {
  return parameters.flatMap((type) => {
    const value = sample(type);
    const isAlias = type.type !== 'TSNamedTupleMember' && Array.isArray(value);
    return isAlias ? value : [value];
  });
}

function membersOf(type: TypeNode | undefined): TypeNode[] {
  if (type?.type === 'TSUnionType') return type.types.flatMap(membersOf);
  if (type?.type === 'TSTypeReference' && type.typeName.type === 'Identifier')
    return membersOf(declaredTypes.get(type.typeName.name));
  return type === undefined ? [] : [type];
}

const variants = Array.from({ length: VARIANTS }, (_, i) => i);

export function sampleStatements(text: string): Statement[] {
  return [...parametersById].flatMap(([id, parameters]) =>
    variants.map(
      (variant) =>
        [id, ...listOf(parameters, (type) => sampleOf(type, variant, text))] as AnyStatement as Statement,
    ),
  );
}

export function sampleEvents(text: string): TraceEvent[] {
  return membersOf(declaredTypes.get('TraceEvent')).flatMap((type) =>
    variants.map((variant) => sampleOf(type, variant, text) as TraceEvent),
  );
}
