import { damage } from './damage.ts';

const value = (text: string | null): string => (text === null ? 'nothing' : `“${text}”`);

/** "Now break it": a rule's story with the rule and without it. In captions, `[[|…]]` marks what matters. */
export const breaking = {
  breaking: {
    offer: 'Now break it',
    screen: 'With the rule and without it',
    noRule:
      'This story is not about a single rule. For those that are, look in the gallery under Timestamps, Regions or Capture.',
    damage,
    working: 'Both runs are being computed …',
    held: (seconds: string) =>
      `Nothing broke: with what was done here, the run holds until ${seconds} s without the rule, too.`,
    failed: (why: string) => `The runs could not be compared: ${why}`,
    withRule: 'With the rule',
    without: 'Without it',
    alsoBroken: 'With the rule (something else breaks here, too)',
    noOrder: 'No order explains it:',
    whatBroke: 'What was broken:',
    lostWrite: (written: string | null, read: string | null) =>
      `${value(written)} was acknowledged before the read began, and the read returned ${value(read)}.`,
    money: 'money only moves between the accounts, so their sum cannot change.',
    twoVersions: 'two stores have applied different entries at the same log index.',
    wrote: (key: string, text: string | null) =>
      text === null ? `delete ${key}` : `write ${key} = ${value(text)}`,
    stamped: (ts: string) => `stamped ${ts}`,
    read: (key: string) => `read ${key}`,
    addsUp: (client: string) => `${client} adds all accounts up`,
    carriedOut: (store: number, line: number) => `Store ${store} applies entry ${line}`,
    ofTerm: (term: number) => `term ${term}`,
    nothing: 'nothing',
    notHere: 'does not happen here',
    upstreamWrites: (key: string) => `${key} is written`,
    secondGets: (key: string) => `The second cluster gets ${key}`,
    saidComplete: 'The checkpoint says that the second cluster is complete',
    upTo: (ts: string) => `up to ${ts}`,
    agree: (seconds: string) => `these steps agree until ${seconds} s`,
    holds: 'the promise holds',
    stopped: 'stopped here',
    ruleOff: 'Rule off:',
    again: 'Play both again',
    lookAround: 'Look around in the broken run',
    next: 'Next rule',
    back: 'Back to the story',
    account: (number: string) => `Account ${number}`,
    together: 'Total',
    inSecond: 'Second cluster',
    waitsFor: (change: string) => `locked: ${change}`,
    here: 'First cluster',
    there: 'Second cluster',
    version: (ts: string) => `version of ${ts}`,
    answer: (text: string | null) => `a read got ${value(text)}`,
    unwritten: (key: string) => `No write of ${key} is acknowledged yet.`,
    syncpoint: (moment: string) => `syncpoint at ${moment}`,
    redo: (moment: string) => `redo up to ${moment}`,
    older: 'older',
    newer: 'newer',
  },
} as const;
