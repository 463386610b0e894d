import { must } from '../../../base/assert.ts';
import {
  isSlowMessage,
  type ExplanationArrow,
  type ExplanationCard,
  type ExplanationEvent,
  type ForkExplanation,
  type TimedViolation,
} from '../../../model/fork.ts';
import { RAW_ACTIONS } from '../../../model/actions/raw.ts';
import type { Names } from '../../../model/names.ts';
import { formatDuration, US_PER_S, type SimTime } from '../../../model/time.ts';
import type { Ts } from '../../../model/ts.ts';
import { formatShortTs } from '../../../model/ts.ts';
import { isNewEventKind } from '../../../model/words/log/index.ts';
import { matchViolation } from '../../../model/words/violations/cases.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../../scenario/document/document.ts';
import { processName } from '../../base/server-name.ts';
import { commandLabel } from '../../narration/command-labels.ts';
import { forkEn, type ForkStrings } from '../../strings/en/fork/index.ts';
import type { ForkFormatters } from '../../strings/fork-strings.ts';
import { eventLogText, lazyStrings, tell, namesOf } from '../../strings/index.ts';
import type { ExpectedVersusFound } from '../../causes/evidence-data.ts';
import { KeyValueFormatter } from './quotes.ts';
import type { BrokenRuleResult } from '../run-both.ts';

export interface DescribedEventCard extends ExplanationCard {
  readonly lane: string;
  /** The sentence that says what the process does wrong without the safety rule; '' except on the card of the step where the rule would act. */
  readonly lapse: string;
  readonly text: string;
}

/** At most this many of the commands that a failure needs are listed. Further ones are in a collapsed section. */
const NAMED_MAX = 2;

/** True for the answer to a client's request. Its card names the store that answered, which may not be the leader. */
const isAnswer = (event: ExplanationEvent): boolean =>
  event.kind === 'client.acked' || (event.kind === 'txn.read' && event.keys.length === 1);
/** True for a replicated write. Its card names the capture that sent it, which may have been replaced. */
const isCopy = (event: ExplanationEvent): boolean => 'sourceTs' in event && event.sourceTs > 0;

export const forkStrings = (): ForkStrings => lazyStrings('fork', forkEn);

export const formatSeconds = (at: SimTime): string => `${(at / US_PER_S).toFixed(3)} s`;

/** Returns the texts that explain a failure (a fork), in the page's language. */
export function describeFailureFork(fork: ForkExplanation, both: BrokenRuleResult) {
  const rule = both.rule?.id ?? '';
  const formatter = new KeyValueFormatter(both, fork);
  const runNames = namesOf(both.scenario);
  const names = namesIn(fork, formatter, runNames);
  const tellCard = (card: ExplanationCard): DescribedEventCard => {
    const processId = card.process;
    const parts = [
      eventsOn(card, { ...names, who: processName(processId) }, both.scenario),
      ...notesOn(card, fork),
    ].filter((part) => part !== '');
    const text = parts.map(sentence).join(' ');
    const lane = processLaneName(processId);
    const subject =
      text.startsWith(lane) && parts.length === 1 ? forkStrings().it : `${processName(processId)} `;
    const lapse = forkStrings().lapses[rule] ?? forkStrings().plainLapse(rule);
    return { ...card, lane, text, lapse: card.isStep ? sentence(subject + lapse) : '' };
  };
  const cards = fork.cards.map(tellCard);
  const describeViolation = ({ says }: TimedViolation) =>
    sentence(matchViolation(forkStrings().harms, says, names) ?? formatter.tell(says, runNames));
  const aftermathText = laterIn(both, fork.origin, describeViolation);
  return {
    cards,
    needs: needsOf(fork, both.scenario, formatter),
    origin: describeViolation(fork.origin),
    later: aftermathText,
    instead: fork.instead.map(tellCard),
    keys: [...formatter.letters].map(([key, letter]) => forkStrings().fullKey(letter, formatter.spelt(key))),
    /** The formatters for keys, timestamps and transactions. Transactions keep the numbers (T1, T2) that the event cards gave them. */
    names,
  };
}

export const processLaneName = (processId: string): string =>
  processId === '' ? forkStrings().network : capitalized(processName(processId));

const isRequest = (command: ScenarioCommand): boolean =>
  command.do in RAW_ACTIONS || command.do === 'read' || 'txn' in command;

/**
 * Describes the commands that are needed to cause the failure but appear on no event card. Client requests always go in the collapsed
 * section, since the cards already show their results.
 */
function needsOf({ needs }: ForkExplanation, { commands, cluster }: ScenarioDoc, quotes: KeyValueFormatter) {
  const neededCommands = needs.commands.flatMap((place) => commands[place] ?? []);
  const first = neededCommands.filter((command) => !isRequest(command)).slice(0, NAMED_MAX);
  const describeOneCommand = (command: ScenarioCommand) => {
    const key = 'key' in command ? command.key : undefined;
    const description = commandLabel(
      key === undefined ? command : Object.assign({}, command, { key: quotes.name(key) }),
      commands,
      namesOf({ cluster }),
    );
    return forkStrings().commandAt(description, formatSeconds(command.at));
  };
  return {
    named: first.map(describeOneCommand),
    folded: neededCommands.filter((each) => !first.includes(each)).map(describeOneCommand),
  };
}

function eventsOn(
  { at, events, healedAt }: ExplanationCard,
  names: ForkFormatters,
  { commands, cluster }: ScenarioDoc,
): string {
  // The trace records a lost disk as a crash.
  const losesDisk = (process: string) =>
    commands.some((each) => each.do === 'loseDisk' && each.at === at && process === `store-${each.store}`);
  const description = events
    .map((event) => {
      if (isNewEventKind(event.kind)) return eventLogText(event, namesOf({ cluster }));
      if (event.kind === 'process.crashed' && losesDisk(event.process))
        return forkStrings().losesDisk(processName(event.process));
      return (forkStrings().events[event.kind] as (event: ExplanationEvent, names: ForkFormatters) => string)(
        event,
        names,
      );
    })
    .join(forkStrings().and);
  return healedAt === null ? description : forkStrings().until(description, formatSeconds(healedAt));
}

function notesOn(card: ExplanationCard, { cards, arrows }: ForkExplanation): string[] {
  const { applied, delayed, answered, sentBy } = forkStrings();
  const { events, messages, appliedAt, isStep } = card;
  const index = cards.indexOf(card);
  const sender = messages.at(-1)?.from ?? '';
  // Behind a slow link every message is late. So mention a delay only for the messages on an arrow to this card, and for the one that
  // triggers the step at which the safety rule would act.
  const slowMessages = (
    arrows.find(({ to }) => to === index)?.messages ?? (isStep ? messages.slice(-1) : [])
  ).filter(isSlowMessage);
  // A card for a proposed write reads as if the write were done. If the next card comes before the write is applied, add when it was
  // applied.
  const isOvertaken = appliedAt !== null && appliedAt > (cards[index + 1]?.at ?? Infinity);
  return [
    isOvertaken ? applied(formatSeconds(appliedAt)) : '',
    ...slowMessages.map(({ from, at, sentAt }) => delayed(processName(from), formatDuration(at - sentAt))),
    sender !== '' && events.some(isAnswer) ? answered(processName(sender)) : '',
    sender.startsWith('capture') && events.some(isCopy) ? sentBy(processName(sender)) : '',
  ];
}

/**
 * Describes the headline's violation if the event cards explain only an earlier or smaller instance of it; else null. A crash between the
 * two instances is mentioned, since it may have made the loss permanent.
 */
function laterIn(
  { violation, receipt, receiptAt, crashes }: BrokenRuleResult,
  origin: TimedViolation,
  describeViolation: (failure: TimedViolation) => string,
): string | null {
  const total =
    totalOf(receipt) ?? (violation.says[0] === origin.says[0] ? null : describeViolation(violation));
  if (total === null) return null;
  const [crash, ...otherCrashes] = crashes.filter(({ at }) => at > origin.at);
  const crashText =
    crash === undefined
      ? ''
      : `${sentence(forkStrings().thenCrash(processName(crash.process), otherCrashes.length))} `;
  return `${crashText}${forkStrings().later(formatSeconds(receiptAt))} ${total}`;
}

function totalOf(receipt: ExpectedVersusFound | null): string | null {
  if (receipt?.holds !== false) return null;
  if (receipt.form === 'value')
    return receipt.found.label === 'copiedSum'
      ? forkStrings().sumsDiffer(String(receipt.promised.value), String(receipt.found.value))
      : null;
  return forkStrings().keysDiffer(receipt.differing);
}

export function arrowLabel({ messages }: ExplanationArrow): string {
  const { via, slow, messages: kinds } = forkStrings();
  const { kind, to } = must(messages[0], 'message of an arrow');
  const genericName = kind.endsWith('response') ? kinds.reply : kinds.other;
  const name = kind === 'cdc.resolved' ? kinds.resolved : genericName;
  const delays = messages.filter(isSlowMessage).map(({ at, sentAt }) => at - sentAt);
  return [
    messages.length > 1 ? via(processName(to)) : name,
    ...(delays.length === 0 ? [] : [slow(formatDuration(delays.reduce((a, b) => a + b)))]),
  ].join(' · ');
}

/** Capitalizes a sentence's first word if that is a plain lower-case word, so that an id such as `client-1` stays as it is. */
const capitalized = (text: string): string =>
  text.replace(/^(?:[a-z]{2,}|a(?= [a-z]{3}))(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1));

const sentence = (text: string): string => forkStrings().sentence(capitalized(text).replace(/[.。]$/, ''));

function namesIn(
  { cards, origin: { says } }: ForkExplanation,
  quotes: KeyValueFormatter,
  names: Names,
): ForkFormatters {
  const violationArgs = new Set<unknown>(says);
  const transactions: Ts[] = [];
  return {
    who: '',
    process: names.process,
    entry: says[0] === 'state-machine-safety.other-command' ? says[3] : 0,
    hasRegions: cards.some(({ events }) => events.some(({ kind }) => kind.startsWith('region.'))),
    key: (key) => quotes.key(key),
    keyName: (key) => quotes.name(key),
    ts: formatShortTs,
    granted: (last, count) => formatShortTs(violationArgs.has(last) ? last : ((last - count + 1) as Ts)),
    value: (value) => quotes.value(value),
    txn(startTs) {
      const index = transactions.indexOf(startTs);
      return index < 0 ? forkStrings().transaction(transactions.push(startTs)) : `T${index + 1}`;
    },
    rows(keys, values) {
      const rows = keys.map((key, i) => `${quotes.bareKey(key)} = ${quotes.value(values[i] ?? null)}`);
      return rows[keys.findIndex((key) => violationArgs.has(key))] ?? rows.slice(0, 2).join(', ');
    },
    change({ keys, tss }) {
      const scores = keys.map((key, i) => Number(violationArgs.has(key)) + Number(violationArgs.has(tss[i])));
      const index = scores.indexOf(Math.max(...scores));
      return [quotes.bareKey(keys[index] ?? ''), formatShortTs(tss[index] as Ts)];
    },
    tell: (statement) => tell(statement, names),
  };
}
