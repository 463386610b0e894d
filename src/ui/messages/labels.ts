import type { MessageContent } from '../../model/flow.ts';
import type { ProcessId } from '../../model/ids.ts';
import { withStageNames } from '../../model/log.ts';
import type { SimTime } from '../../model/time.ts';
import { formatDuration, formatMoment } from '../../model/time.ts';
import { messagesEn } from '../strings/en/messages.ts';
import { lateWords, say } from '../strings/index.ts';

export const words = () => lateWords('messages', messagesEn);

/** `etcd.keep-alive-response` as "keep alive reply". */
function plain(kind: string): string {
  return kind
    .replace(/^[a-z\d]+\./, '')
    .replace(/-response$/, ' reply')
    .replaceAll('-', ' ');
}

/** What a message carries, in plain words. The flow and the diagram of all messages share them. */
export function labelOf({ what, of }: Pick<MessageContent, 'what' | 'of'>): string {
  const { labels, subjects, comma } = words();
  const about = of.map((each) => subjects[each] ?? plain(withStageNames(each))).join(comma);
  return labels[what]?.replace('{}', () => about) ?? plain(what);
}

export function timerName(kind: string): string {
  const { timers } = words();
  return timers[kind] ?? timers[kind.replace(/^\w+\./, '')] ?? plain(kind);
}

interface Sent {
  readonly content: MessageContent;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly at: SimTime;
  readonly dueAt: SimTime;
  readonly fate: 'arrives' | 'lost' | 'waits';
}

/** The lines of a message's card: its real name with its fields, its way, and its time. */
export function cardLines({ content, from, to, at, dueAt, fate }: Sent): string[] {
  const { dropped, waits, took } = say.spacetime;
  const facts = content.facts.map(([name, value]) => `${words().facts[name]} ${value}`);
  return [
    [content.name, ...facts].join(' · '),
    withStageNames(`${from} → ${to}`),
    `${formatMoment(at)} · ${{ lost: dropped, waits, arrives: took(formatDuration(dueAt - at)) }[fate]}`,
  ];
}
