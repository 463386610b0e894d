import type { MessageContent } from '../../model/flow.ts';
import type { ProcessId } from '../../model/ids.ts';
import { briefProcessName } from '../../model/names.ts';
import type { SimTime } from '../../model/time.ts';
import { formatDuration, formatTimeToMs } from '../../model/time.ts';
import { processName } from '../base/server-name.ts';
import { messagesEn } from '../strings/en/messages.ts';
import { lazyStrings, say } from '../strings/index.ts';

export const messageStrings = () => lazyStrings('messages', messagesEn);

/** Turns a message or timer kind into a plain label: `etcd.keep-alive-response` becomes "keep alive reply". */
function plain(kind: string): string {
  return kind
    .replace(/^[a-z\d]+\./, '')
    .replace(/-response$/, ' reply')
    .replaceAll('-', ' ');
}

/**
 * Returns a plain-language label for a message's content. The sequence diagram of one action and the diagram of all messages use the same
 * labels.
 */
export function messageContentLabel({ what, of }: Pick<MessageContent, 'what' | 'of'>): string {
  const { labels, subjects, comma } = messageStrings();
  const subjectText = of.map((each) => subjects[each] ?? plain(briefProcessName(each))).join(comma);
  return labels[what]?.replace('{}', () => subjectText) ?? plain(what);
}

export function timerName(kind: string): string {
  const { timers } = messageStrings();
  return timers[kind] ?? timers[kind.replace(/^\w+\./, '')] ?? plain(kind);
}

interface Sent {
  readonly content: MessageContent;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly at: SimTime;
  readonly dueAt: SimTime;
  readonly outcome: 'arrives' | 'lost' | 'waits';
}

/** Returns the lines of a message's hover card: its real name and fields, its sender and receiver, and its timing. */
export function messageHoverCardLines({ content, from, to, at, dueAt, outcome }: Sent): string[] {
  const { dropped, waits, took } = say.spacetime;
  // The timestamp gets a line of its own, which keeps the card narrow.
  const formatFacts = (isTs: boolean) =>
    content.facts.flatMap(([name, value]) =>
      (name === 'ts') === isTs ? `${messageStrings().facts[name]} ${value}` : [],
    );
  return [
    [content.name, ...formatFacts(false)].filter(Boolean).join(' · '),
    ...formatFacts(true),
    `${processName(from)} → ${processName(to)}`,
    `${formatTimeToMs(at)} · ${{ lost: dropped, waits, arrives: took(formatDuration(dueAt - at)) }[outcome]}`,
  ].filter(Boolean);
}
