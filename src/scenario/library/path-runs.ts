import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { RULES, withRule } from '../rules/index.ts';
import { withAndWithout } from '../rules/with-and-without.ts';
import { libraryDoc } from './index.ts';
import { PATH_CAPTIONS, stepAt, type PathPlace } from './paths.ts';

/** A step's stretch takes at most this much of the viewer's time, before any slow motion. */
const WATCHED_US = 22 * US_PER_S;

/** The run of a step; null if there is no such step. That of a rule's step has the rule off. */
export function stepRun(place: PathPlace): ScenarioDoc | null {
  const step = stepAt(place);
  if (step === undefined) return null;
  if ('rule' in step) {
    const rule = must(
      RULES.find(({ id }) => id === step.rule),
      'the rule of a step',
    );
    const both = withAndWithout(rule, must(libraryDoc(rule.story), 'the story of a rule'));
    return both.ok ? both.value.broken : null;
  }
  const story = must(libraryDoc(step.story), 'the story of a step');
  const { from = 0, to, off, adds, captions = [] } = step;
  if (to === undefined) return story;
  const ownFrom = Math.min(...captions.map(({ on }) => ('at' in on ? on.at : Infinity)));
  const isKept = ({ on }: ScenarioDoc['beats'][number]) =>
    !('at' in on) || on.at < ownFrom || (on.at > to && off === undefined);
  return {
    ...story,
    rate: Math.max(story.rate, Math.ceil((20 * (to - from)) / WATCHED_US) / 20),
    rules: off === undefined ? story.rules : withRule(story.rules, off, false),
    commands: adds === undefined ? story.commands : [...story.commands, adds],
    beats: [
      ...story.beats.filter(isKept),
      ...captions.map(({ id, on }) => ({ id, on, caption: PATH_CAPTIONS[id] })),
    ],
  };
}
