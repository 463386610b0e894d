import { checkStoryIds } from './lint/story-ids.ts';
import { checkStyling } from './lint/styling.ts';

/** The project's own lint rules, which `.oxlintrc.json` loads as the plugin `raftide`. */

interface Node {
  readonly type: string;
  readonly parent: Node | null;
  readonly name?: string;
  readonly operator?: string;
  readonly callee?: Node;
  readonly arguments?: readonly Node[];
  readonly argument?: Node | null;
  readonly body?: Node;
  readonly consequent?: Node;
  readonly alternate?: Node;
}

interface Context {
  report(problem: { node: Node; message: string }): void;
}

const isFunction = ({ type }: Node): boolean => /^(Arrow)?Function(Expression|Declaration)$/.test(type);

const isEffect = ({ parent }: Node): boolean =>
  /^use(Layout|Insertion)?Effect$/.test(parent?.callee?.name ?? '');

function functionAround({ parent }: Node): Node | null {
  return parent === null || isFunction(parent) ? parent : functionAround(parent);
}

function isCleanUpOrNothing(node: Node | null | undefined): boolean {
  if (node === null || node === undefined) return true;
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].every(isCleanUpOrNothing);
  return isFunction(node) || node.type === 'Identifier' || node.operator === 'void';
}

/**
 * Reports a React effect that returns anything but a function literal or a name. React calls whatever an effect returns, and a call that is
 * typed `void` may still return a value, as `scrollIntoView` returns a promise.
 */
function checkEffects(context: Context) {
  const check = (node: Node | null | undefined): void => {
    if (node && !isCleanUpOrNothing(node))
      context.report({
        node,
        message: 'An effect returns only its clean-up: a function, or the name of one.',
      });
  };
  return {
    CallExpression({ arguments: [effect] = [] }: Node) {
      if (effect !== undefined && isEffect(effect) && !isFunction(effect))
        context.report({
          node: effect,
          message: 'Write an effect in place, so that its result can be checked.',
        });
    },
    ArrowFunctionExpression(node: Node) {
      if (isEffect(node) && node.body?.type !== 'BlockStatement') check(node.body);
    },
    ReturnStatement(node: Node) {
      const owner = functionAround(node);
      if (owner !== null && isEffect(owner)) check(node.argument);
    },
  };
}

/** Reports `...{ a, b }` in an object or an element. Such a spread hides its fields from the formatter, and from the compiler's check for excess fields. */
function checkSpreads(context: Context) {
  const check = (node: Node): void => {
    if (node.argument?.type === 'ObjectExpression')
      context.report({ node, message: 'List these fields directly instead of spreading an object literal.' });
  };
  return { SpreadElement: check, JSXSpreadAttribute: check };
}

export default {
  meta: { name: 'raftide' },
  rules: {
    'effect-returns-clean-up': { create: checkEffects },
    'plain-fields': { create: checkSpreads },
    'style-in-one-place': { create: checkStyling },
    'no-story-id-checks': { create: checkStoryIds },
  },
};
