import { isSlow, type Arrow, type Card, type CardEvent, type Fork, type Harm } from '../../../model/fork.ts';
import { withStageNames } from '../../../model/log.ts';
import { formatDuration, US_PER_S, type SimTime } from '../../../model/time.ts';
import { formatTs, logicalOf, type Ts } from '../../../model/ts.ts';
import { answerFor } from '../../../model/words/violations/cases.ts';
import { short } from '../../base/short.ts';
import { forkEn, type ForkWords } from '../../strings/en/fork/index.ts';
import type { Names } from '../../strings/fork-words.ts';
import { forkWords, say, tell } from '../../strings/index.ts';
import type { Receipt } from '../../causes/receipt-data.ts';
import type { Both } from '../run-both.ts';

export interface ToldCard extends Card {
  readonly lane: string;
  /** What the process does without the rule; empty except at its step. */
  readonly lapse: string;
  readonly text: string;
}

/** It matters which store gave these: it may not be the leader. */
const isAnswer = ({ kind }: CardEvent): boolean => kind === 'client.acked' || kind === 'txn.read';
/** It matters which capture sent these: it may have been replaced. */
const isCopy = (event: CardEvent): boolean => 'sourceTs' in event && event.sourceTs > 0;

export const words = (): ForkWords => forkWords(forkEn);

export const moment = (at: SimTime): string => `${(at / US_PER_S).toFixed(3)} s`;

/** A fork in the language of the page. `later` shows the headline's harm, where the cards lead to an earlier or smaller one. */
export function tellFork(
  fork: Fork,
  rule: string,
  { damage, receipt, receiptAt }: Pick<Both, 'damage' | 'receipt' | 'receiptAt'>,
) {
  const { events, harms, lapses, network, and, until, delayed, answered, sentBy, it } = words();
  const names = namesIn(fork);
  const tellCard = (card: Card): ToldCard => {
    const who = card.process;
    const told = card.events
      .map((event) =>
        (events[event.kind] as (event: CardEvent, names: Names) => string)(event, { ...names, who }),
      )
      .join(and);
    const sender = card.messages.at(-1)?.from;
    const parts = [
      card.healedAt === null ? told : until(told, moment(card.healedAt)),
      ...card.messages
        .filter(isSlow)
        .map(({ from, at, sentAt }) => delayed(from, formatDuration(at - sentAt))),
      ...(sender !== undefined && card.events.some(isAnswer) ? [answered(sender)] : []),
      ...(sender?.startsWith('capture') && card.events.some(isCopy) ? [sentBy(sender)] : []),
    ].filter((part) => part !== '');
    const text = parts.map(sentence).join(' ');
    const lane = who === '' ? network : capitalized(named(who));
    return {
      ...card,
      lane,
      lapse: card.isStep
        ? sentence(`${text.startsWith(lane) && parts.length === 1 ? it : `${who} `}${lapses[rule]}`)
        : '',
      text,
    };
  };
  const tellHarm = ({ says }: Harm) => sentence(answerFor(harms(names), says) ?? tell(says));
  const total = totalOf(receipt);
  const laterOf = (at: SimTime, text: string) => `${words().later(moment(at))} ${text}`;
  const other = damage.says[0] === fork.origin.says[0] ? null : laterOf(damage.at, tellHarm(damage));
  return {
    cards: fork.cards.map(tellCard),
    origin: tellHarm(fork.origin),
    later: total === null ? other : laterOf(receiptAt, total),
    instead: fork.instead.map(tellCard),
  };
}

/** A row of the bank is told by its balance. */
const value = (text: string | null): string =>
  text === null ? say.breaking.nothing : (/^(?:balance|amount)=(\S+)/.exec(text)?.[1] ?? `“${short(text)}”`);

function totalOf(receipt: Receipt | null): string | null {
  if (receipt?.holds !== false) return null;
  if (receipt.form === 'value')
    return receipt.found.label === 'copiedSum'
      ? words().sumsDiffer(String(receipt.told.value), String(receipt.found.value))
      : null;
  const [row] = receipt.rows;
  return row === undefined
    ? null
    : words().keysDiffer(receipt.differing, row.key, value(row.told), value(row.found));
}

export function tellArrow({ messages }: Arrow): string {
  const { via, slow, messages: kinds } = words();
  const [{ kind = '', to = '' } = {}] = messages;
  const plain = kind.endsWith('response') ? kinds.reply : kinds.other;
  const name = kind === 'cdc.resolved' ? kinds.resolved : plain;
  const delays = messages.filter(isSlow).map(({ at, sentAt }) => at - sentAt);
  return [
    messages.length > 1 ? via(named(to)) : name,
    ...(delays.length === 0 ? [] : [slow(formatDuration(delays.reduce((a, b) => a + b)))]),
  ].join(' · ');
}

const named = (text: string): string =>
  withStageNames(text.replaceAll(/\br-store-/g, `${words().downstream} store-`));

/** Keys and ids keep their case. */
const capitalized = (text: string): string =>
  text.replace(/^(?:[a-z]{2,}|a(?= [a-z]{3}))(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1));

const sentence = (text: string): string => words().sentence(capitalized(named(text)).replace(/[.。]$/, ''));

function namesIn({ cards, origin: { says } }: Fork): Names {
  const harmed = new Set<unknown>(says);
  const transactions: Ts[] = [];
  return {
    who: '',
    entry: says[0] === 'state-machine-safety.other-command' ? says[3] : 0,
    hasRegions: cards.some(({ events }) => events.some(({ kind }) => kind.startsWith('region.'))),
    key: (key) => (/^[a-z]+$/i.test(key) ? `key ${key}` : key),
    ts: formatTs,
    range(last, count) {
      const first = (last - count + 1) as Ts;
      if (count === 1) return formatTs(last);
      return `${formatTs(first)} – ${harmed.has(last) ? formatTs(last) : logicalOf(last)}`;
    },
    value,
    txn(startTs) {
      const index = transactions.indexOf(startTs);
      return index < 0 ? words().transaction(transactions.push(startTs)) : `T${index + 1}`;
    },
    rows(keys, values) {
      const rows = keys.map((key, i) => `${key} = ${value(values[i] ?? null)}`);
      return rows[keys.findIndex((key) => harmed.has(key))] ?? rows.slice(0, 2).join(', ');
    },
    change({ keys, tss }) {
      const scores = keys.map((key, i) => Number(harmed.has(key)) + Number(harmed.has(tss[i])));
      const index = scores.lastIndexOf(Math.max(...scores));
      return [keys[index] ?? '', formatTs(tss[index] as Ts)];
    },
    tell,
  };
}
