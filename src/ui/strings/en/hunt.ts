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
  huntOn: 'Keep hunting',
  watchKnown: 'Watch its scenario fail',
  known: 'The built-in scenario for this rule is known to fail, so the hunt skips it.',
  watch: 'Watch it fail',
  sentence: {
    hunting: marked`Trying random faults [[|until a run fails]].`,
    huntingDrawn: marked`Trying random clusters, loads and faults [[|until a run fails]].`,
    huntingWithout: marked`The rule is disabled. Trying random runs [[|until a run fails]].`,
    nothing: (count: number) =>
      marked`Nothing found in ${formatRunCount(count)}. [[|That does not prove it is safe.]]`,
    stoppedAtOnce: 'Stopped before any run finished.',
    stoppedAgain: 'Stopped before the next run finished.',
    nothingMore: (count: number) => `No more failures in ${formatRunCount(count)}.`,
    shrinking: (run: number, steps: number) =>
      marked`Run ${run} fails after ${countWithNoun(steps, 'step')}. [[|Shrinking it to the fewest steps.]]`,
    failsUnchanged: marked`The scenario already fails. [[|Shrinking it to the fewest steps.]]`,
    enough: (steps: number): string =>
      steps === 0
        ? 'The load alone is enough.'
        : `${countWithNoun(steps, 'step').replace(/^./, (first) => first.toUpperCase())} ${steps === 1 ? 'is' : 'are'} enough.`,
    inevitable: (moment: string, all: number) =>
      marked`[[|From ${moment} on, all ${all} continuations fail.]]`,
    always: (all: number) => marked`[[|All ${all} continuations fail from the start.]]`,
    chance: marked`[[|The failure stays avoidable until the last moment.]]`,
    both: (first: string, second: string) => `${first} ${second}`,
    broken: (why: string) => `The hunt could not continue: ${why}`,
  },
  dots: {
    name: 'Hunt',
    note: (failed: number, all: number) =>
      `${failed} of ${formatRunCount(all)} ${failed === 1 ? 'fails' : 'fail'}`,
    run: (run: number, base: string, outcome: string) => `Run ${run}, based on ${base}: ${outcome}`,
    outcomes: {
      clean: 'passes',
      failed: 'fails',
      unrelated: 'also fails with the rule enabled',
      'not-at-rest': 'did not quiesce',
    },
    spent: (percent: number) => `${percent}% of the budget used`,
    unchanged: 'The scenario already fails. “Keep hunting” searches for other failures.',
    hint: 'Each dot is a run. Click one to watch it.',
    unrelated: (run: number, check: string) =>
      `Run ${run} violates ${check} even with the rule enabled. This is a known flaw or a bug in Raftide.`,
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
    name: 'Impact',
    waiting: 'none yet',
    at: (moment: string) => `first at ${moment}`,
    above: (lag: string, seconds: number) => `${lag} above ${seconds} s`,
    noticed: 'The failure is visible to a client or the downstream.',
    unnoticed: 'Only an internal invariant was violated. Clients and the downstream were not affected.',
    noRuleOff: 'No rule was disabled, so this is a known flaw of the real system, or a bug in Raftide.',
    control: 'With the rule enabled, the same steps do not fail.',
  },
  harm: {
    name: 'Can it affect clients?',
    hunting: (count: number) =>
      `Looking for an anomaly that is visible to a client or the downstream: ${formatRunCount(count)} so far.`,
    stopped: (count: number) =>
      `The hunt for a client-visible anomaly was stopped after ${formatRunCount(count)}.`,
    none: (count: number) =>
      `No client-visible anomaly was found in ${formatRunCount(count)}. That does not prove there is none.`,
    found: (steps: number, moment: string) =>
      `Yes. In another run, with ${countWithNoun(steps, 'step')}, an anomaly is visible to a client or the downstream at ${moment}.`,
    watch: 'Watch the anomaly',
  },
  futures: {
    name: 'When did it become inevitable?',
    note: (count: number) =>
      `From each point, the run is continued ${count} times with different random seeds. This is evidence, not proof.`,
    healed: 'Each continuation keeps the repairs and must recover.',
    waiting: 'Continuations appear here after a failing run has been shrunk.',
    afterHarm: 'Continuations appear here after the hunt for a client-visible anomaly ends.',
    stopped: 'The hunt was stopped before any continuations were run.',
    later: 'Later steps',
    laters: { dropped: 'dropped', kept: 'kept' },
    justBefore: (moment: string) => `just before ${moment}`,
    open: (when: string, failed: number, all: number) =>
      `From ${when}, ${failed} of ${all} continuations fail. Watch one${failed < all ? ' that passes' : ''}.`,
    seconds: (figure: string) => `${figure} s`,
  },
  marks: {
    name: 'How far did the hunt get?',
    note: (judged: number, all: number, reached: number, marks: number) =>
      `${judged} of ${formatRunCount(all)} fully checked, ${reached} of ${marks} coverage points reached.`,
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
    violation: 'an invariant violation',
    lags: { write: 'write latency', 'resolved-ts': 'resolved ts lag', checkpoint: 'checkpoint lag' },
    above: 'above',
  },
} as const;
