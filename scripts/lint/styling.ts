import { isFeatureClass, isUtility } from './class-names.ts';
import { unwrapped, type Context, type Node, type Scope } from './syntax.ts';

/** Matches a variant for a window width that `theme/cascade.css` does not name: an arbitrary one, or one of Tailwind's defaults. */
const UNNAMED_WIDTH = /(^|:)((max-|min-)?(sm|md|lg|xl|2xl)|(max|min)-\[[^\]]*\]):/;

function initializerOf(name: string, scope: Scope | null): Node | null {
  if (scope === null) return null;
  const declaration = scope.set.get(name)?.defs[0]?.node;
  if (declaration === undefined) return initializerOf(name, scope.upper);
  return declaration.id?.type === 'Identifier' ? (declaration.init ?? null) : null;
}

/** Returns each text that an expression can have. A part that this file does not spell out, such as a prop, counts as empty. */
function textsOf(expression: Node | null | undefined, context: Context): string[] {
  if (expression === null || expression === undefined) return [''];
  const node = unwrapped(expression);
  const of = (part: Node | null | undefined) => textsOf(part, context);
  switch (node.type) {
    case 'Literal':
      return [typeof node.value === 'string' ? node.value : ''];
    case 'TemplateLiteral':
      return (node.quasis ?? []).reduce(
        (starts, { value }, i) =>
          starts.flatMap((start) => of(node.expressions?.[i]).map((text) => start + value.raw + text)),
        [''],
      );
    case 'ConditionalExpression':
      return [node.consequent, node.alternate].flatMap(of);
    case 'LogicalExpression':
      return [node.left, node.right].flatMap(of);
    case 'Identifier':
      return of(initializerOf(node.name ?? '', context.sourceCode.getScope(node)));
    // A lookup in a table of class names can give any of its values.
    case 'MemberExpression':
      return of(node.object);
    case 'ObjectExpression':
      return ['', ...(node.properties ?? []).flatMap(({ value }) => of(value))];
    default:
      return [''];
  }
}

function problemOf(text: string): string | undefined {
  const names = text.match(/\S+/g) ?? [];
  const unnamed = names.find((name) => UNNAMED_WIDTH.test(name));
  if (unnamed !== undefined) return `\`${unnamed}\`: use a breakpoint from src/ui/theme/cascade.css.`;
  const own = names.find(isFeatureClass);
  const utilities = own === undefined ? [] : names.filter(isUtility);
  if (utilities.length === 0) return undefined;
  return `A style sheet styles \`${own}\`, so move \`${utilities.join(' ')}\` there.`;
}

/** Reports an element that has both a feature's class and a utility, or a utility for an unnamed breakpoint. See "Styles" in `src/ui/README.md`. */
export function checkStyling(context: Context) {
  return {
    JSXAttribute({ name, value }: { name: Node; value: Node | null }) {
      if (value === null || !/class(name)?$/i.test(String(name.name))) return;
      const message = textsOf(value, context).map(problemOf).find(Boolean);
      if (message !== undefined) context.report({ node: value, message });
    },
  };
}
