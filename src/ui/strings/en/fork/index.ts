import { eventCardStringsEn } from './events.ts';
import { violationStringsEn } from './violations.ts';
import { raceHistoryStringsEn } from './history.ts';
import { stepWithoutRuleStringsEn } from './lapses.ts';

/** English strings for the "Why it broke" screen. They are loaded together with that screen. */
export const forkEn = {
  events: eventCardStringsEn,
  harms: violationStringsEn,
  history: raceHistoryStringsEn,
  lapses: stepWithoutRuleStringsEn,
  title: 'Why it broke',
  searching: 'Looking for the step and the commands that matter …',
  leadUp: 'Preceding events',
  without: 'Without the rule',
  asItRan: 'What happens',
  step: 'where the rule applies',
  open: 'Open the run at this time',
  earlier: 'Back one step',
  further: 'Next step',
  onLane: (lane: string, what: string) => `${lane}: ${what}`,
  fullKey: (name: string, key: string) => `Key ${name} is ${key}.`,
  stretched: 'Time is stretched between the steps.',
  network: 'Network',
  transaction: (number: number) => `transaction T${number}`,
  sentence: (text: string) => `${text}.`,
  and: '; ',
  until: (text: string, moment: string) => `${text}, until ${moment}`,
  delayed: (from: string, duration: string) => `the message from ${from} was delayed by ${duration}`,
  answered: (by: string) => `the response is from ${by}`,
  sentBy: (by: string) => `${by} sent it`,
  applied: (moment: string) => `it takes effect at ${moment}`,
  it: 'it ',
  /** What a process does without a rule that has no clause in `lapses` yet. */
  plainLapse: (rule: string) => `skips ${rule}`,
  slow: (duration: string) => `delayed by ${duration}`,
  via: (process: string) => `via ${process}`,
  messages: { resolved: 'resolved ts', reply: 'reply', other: 'message' },
  later: (moment: string) => `In total, by ${moment}:`,
  losesDisk: (store: string) => `${store} loses its disk`,
  thenCrash: (process: string, more: number) =>
    more === 0 ? `then ${process} crashes` : `then ${more + 1} processes crash`,
  keysDiffer: (keys: number) =>
    `${keys === 1 ? '1 key differs' : `${keys} keys differ`} between the clusters.`,
  sumsDiffer: (upstream: string, downstream: string) =>
    `The accounts add up to ${downstream} downstream, not ${upstream}.`,
  withRule: (card: number) => `With the rule, from step ${card} on`,
  withRuleAlways: 'With the rule, from the start',
  noStep: 'No single step was confirmed as the cause.',
  commandAt: (command: string, moment: string) => `${command} (${moment})`,
  needs: (commands: readonly string[], isProved: boolean) =>
    `${isProved ? 'The failure also needs' : 'The search stopped early, and has not ruled out'}: ${commands.join('; ')}`,
  moreCommands: (count: number, isMore: boolean) =>
    `${isMore ? '; ' : ''}${count} ${isMore ? 'more ' : ''}${count === 1 ? 'command' : 'commands'}`,
  noRule: 'No single rule prevents this',
  noRuleFound: 'No rule was found that prevents this',
  together: (rules: readonly string[]) =>
    `These rules are disabled, and prevent the failure only in combination: ${rules.join(', ')}.`,
  tried: (rules: readonly string[], untried: number) =>
    rules.length === 0
      ? 'All rules are enabled.'
      : `It also happens with any one of these enabled: ${rules.join(', ')}. ${untried === 0 ? 'All other rules are enabled.' : `Another ${untried} were not tried.`}`,
  endings: {
    clean: 'From there, all checks pass until the end of the run.',
    spared: 'This violation never occurs, although another check still fails.',
    later: 'This violation does not occur at that point, although the same check fails later.',
    harmed: 'The run fails with the rule, too.',
  },
};

export type ForkStrings = typeof forkEn;
