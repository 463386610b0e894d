import { storyRowOf } from '../../src/scenario/library/catalogue.ts';
import { unwrapped, type Context, type Node } from './syntax.ts';

/** Matches code that holds a story's id. Some ids, such as `balance`, are also the names of other things. */
const HOLDS_STORY_ID = /^id$|story|scenario|\bdoc|basedOn|dial/i;

function namesStory(expression: Node): boolean {
  const { value, object, property } = unwrapped(expression);
  if (typeof value === 'string') return storyRowOf(value) !== undefined;
  return property?.name === 'id' && /[a-z]Story$/.test(object?.name ?? '');
}

/** Reports code that tests for one particular story. Such a feature is invisible from the story, and no other story can use it. */
export function checkStoryIds(context: Context) {
  const check = (subject: Node | undefined, candidates: readonly (Node | null | undefined)[]): void => {
    const node = candidates.find((each) => each && namesStory(each));
    if (node && subject && HOLDS_STORY_ID.test(context.sourceCode.getText(subject)))
      context.report({
        node,
        message: "Do not test for a story's id. Give the story a field in scenario/library/staging.ts.",
      });
  };
  return {
    BinaryExpression({ operator, left, right }: Node) {
      if (operator !== '===' && operator !== '!==') return;
      check(left, [right]);
      check(right, [left]);
    },
    SwitchStatement({ discriminant, cases = [] }: Node) {
      check(
        discriminant,
        cases.map(({ test }) => test),
      );
    },
    CallExpression({ callee, arguments: [subject] = [] }: Node) {
      if (callee?.property?.name === 'includes' && callee.object !== undefined)
        check(subject, unwrapped(callee.object).elements ?? []);
    },
  };
}
