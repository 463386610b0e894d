import { marked } from '../marked.ts';

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
export const countWithNoun = (count: number, noun: string): string =>
  `${NUMBER_WORDS[count] ?? count} ${noun}${count === 1 ? '' : 's'}`;
const formatRunCount = (count: number): string => `${count} ${count === 1 ? 'run' : 'runs'}`;

export const hunt = {
  titleIn: (scenario: string) => `Find the failure: ${scenario}`,
  huntDrawn: 'Hunt for a failure in random scenarios',
  shrinkThis: 'Shrink this failure',
  stop: 'Stop',
  huntOn: 'Hunt on',
  watchKnown: 'Watch its story fail',
  known: 'The rule’s own story, which the hunt leaves out, is known to fail.',
  watch: 'Watch it fail',
  sentence: {
    hunting: marked`Trying random faults [[|until a run fails]].`,
    huntingDrawn: marked`Trying random clusters, loads and faults [[|until a run fails]].`,
    huntingWithout: marked`The rule is off. Trying one run after another [[|until a run fails]].`,
    nothing: (count: number) => marked`Nothing found in ${formatRunCount(count)}. [[|That proves nothing.]]`,
    stoppedAtOnce: 'Stopped before a run had finished.',
    stoppedAgain: 'Stopped before another run had finished.',
    nothingMore: (count: number) => `No further failure in ${formatRunCount(count)}.`,
    shrinking: (run: number, steps: number) =>
      marked`Run ${run} fails after ${countWithNoun(steps, 'step')}. [[|How few will do?]]`,
    failsUnchanged: marked`The scenario fails as it is. [[|How few steps will do?]]`,
    enough: (steps: number): string =>
      steps === 0
        ? 'The load alone is enough.'
        : `${countWithNoun(steps, 'step').replace(/^./, (first) => first.toUpperCase())} ${steps === 1 ? 'is' : 'are'} enough.`,
    inevitable: (moment: string, all: number) => marked`[[|From ${moment} on, all ${all} futures fail.]]`,
    always: (all: number) => marked`[[|All ${all} futures fail from the start.]]`,
    chance: marked`[[|Some futures escape until the last moment.]]`,
    both: (first: string, second: string) => `${first} ${second}`,
    broken: (why: string) => `The hunt could not go on: ${why}`,
  },
  dots: {
    name: 'Hunt',
    note: (failed: number, all: number) =>
      `${failed} of ${formatRunCount(all)} ${failed === 1 ? 'fails' : 'fail'}`,
    run: (run: number, base: string, outcome: string) => `Run ${run}, based on ${base}: ${outcome}`,
    outcomes: {
      clean: 'clean',
      failed: 'fails',
      unrelated: 'fails with the rule on, too',
      'not-at-rest': 'did not come to rest',
    },
    spent: (percent: number) => `${percent} % of the budget spent`,
    unchanged: 'The scenario fails as it is. “Hunt on” searches for other failures.',
    hint: 'Each dot is a run. Click one to watch it.',
    unrelated: (run: number, check: string) =>
      `Run ${run} breaks ${check} with the rule on, too: a known hole, or a bug in Raftide.`,
  },
  shrink: {
    name: 'Shrink',
    waiting: 'no failing run yet',
    note: (run: number, all: number, left: number) =>
      `run ${run}: ${countWithNoun(all, 'step')}, ${left === 0 ? 'none' : (NUMBER_WORDS[left] ?? left)} left`,
    steps: 'Steps of the failing run',
    folded: (count: number) => `${count} more steps`,
    loadAlone: 'This run fails without any fault or action.',
    tried: (kinds: number) => `Tried so far: ${countWithNoun(kinds, 'kind')} of fault or action.`,
  },
  damage: {
    name: 'Damage',
    waiting: 'none yet',
    at: (moment: string) => `first at ${moment}`,
    above: (lag: string, seconds: number) => `${lag} above ${seconds} s`,
    noticed: 'A client or target could notice.',
    unnoticed: 'No client or target noticed: only an internal invariant broke.',
    noRuleOff: 'No rule was switched off: this is a known flaw of the real system, or a bug in Raftide.',
    control: 'With the rule on, the same steps do no harm.',
  },
  harm: {
    name: 'Can it do harm?',
    hunting: (count: number) =>
      `Looking for a run in which a client or target could notice: ${formatRunCount(count)} so far.`,
    stopped: (count: number) => `The hunt for the harm was stopped after ${formatRunCount(count)}.`,
    none: (count: number) =>
      `No harm that a client or target could notice was found in ${formatRunCount(count)}. That proves nothing.`,
    found: (steps: number, moment: string) =>
      `Yes. In another run, with ${countWithNoun(steps, 'step')}, a client or target could notice at ${moment}.`,
    watch: 'Watch the harm',
  },
  futures: {
    name: 'When did it become inevitable?',
    note: (count: number) =>
      `From each moment, ${count} futures run with other random draws. They are evidence, not proof.`,
    healed: 'Each keeps the repairs, and must recover.',
    waiting: 'Once a run has failed and is shrunk, its futures grow here.',
    afterHarm: 'The futures grow here once the hunt for the harm has ended.',
    stopped: 'The hunt was stopped before it came to the futures.',
    later: 'Later steps',
    laters: { dropped: 'dropped', kept: 'kept' },
    justBefore: (moment: string) => `just before ${moment}`,
    open: (when: string, failed: number, all: number) =>
      `From ${when}, ${failed} of ${all} futures fail. Watch one${failed < all ? ' that escapes' : ''}.`,
    seconds: (figure: string) => `${figure} s`,
  },
  marks: {
    name: 'How far did the hunt get?',
    note: (judged: number, all: number, reached: number, marks: number) =>
      `${judged} of ${formatRunCount(all)} judged to the end, ${reached} of ${marks} coverage points reached.`,
    hint: 'A coverage point is a rare case or a limit in the code. Its square is filled once a run has reached it.',
    mark: (id: string, count: number) =>
      `${id}: ${count === 0 ? 'not reached' : `reached in ${formatRunCount(count)}`}`,
    missed: 'Not reached',
    show: 'Show coverage points',
    hide: 'Hide coverage points',
  },
  search: {
    in: 'in',
    where: 'Search in',
    open: 'the open scenario',
    drawn: 'random scenarios',
    seed: 'Seed',
  },
  goal: {
    name: 'Look for',
    violation: 'a violated check',
    lags: { write: 'write latency', 'resolved-ts': 'resolved ts lag', checkpoint: 'checkpoint lag' },
    above: 'above',
  },
} as const;
