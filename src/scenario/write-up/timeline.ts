import type { Postmortem, TimelineEntry } from '../../model/postmortem.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import { code, strong, type Block, type Text } from './blocks.ts';
import type { Phrases } from './phrases.ts';
import { pictureBlocksOf } from './picture.ts';

export function timelineBlocksOf({ timeline, omittedEntries }: Postmortem, say: Phrases): Block[] {
  const words = say.words.timeline;
  const rows = timeline.map((entry) => [say.exactTime(entry.at), textOf(entry, say)]);
  return [
    ...pictureBlocksOf(say),
    { is: 'table', heads: words.heads, rows },
    ...(omittedEntries > 0 ? [{ is: 'paragraph', text: words.omitted(omittedEntries) } as const] : []),
  ];
}

function textOf(entry: TimelineEntry, say: Phrases): Text {
  const words = say.words.timeline;
  switch (entry.is) {
    case 'step':
      return entry.step.isFault
        ? say.labeled(words.fault, say.words.sentence(capitalized(say.trigger(entry.step))))
        : say.labeled(words.operator, say.words.sentence(capitalized(say.action(entry.step))));
    case 'refused':
      return say.labeled(
        words.operator,
        words.refused(capitalized(say.tell(entry.says)), say.tell(entry.why)),
      );
    case 'skip':
      return say.labeled(
        words.skipped,
        words.skip(say.duration(entry.until - entry.at), say.exactTime(entry.until)),
      );
    case 'alert':
      return [strong(say.words.label(words.alert)), ' ', code(entry.alert)];
    case 'recovered':
    case 'looks-recovered':
      return [strong(words[entry.is])];
    case 'end':
      return endOf(say);
    default: {
      const text = capitalized(observationOf(entry, say));
      const lastAt = say.exactTime('lastAt' in entry ? entry.lastAt : entry.at);
      if (entry.is === 'event' && entry.repeats > 0)
        return say.words.sentence(words.times(text, entry.repeats + 1, lastAt));
      return say.words.sentence(lastAt === say.exactTime(entry.at) ? text : words.until(text, lastAt));
    }
  }
}

type Observation = Exclude<
  TimelineEntry,
  { is: 'step' | 'refused' | 'skip' | 'alert' | 'recovered' | 'looks-recovered' | 'end' }
>;

function observationOf(entry: Observation, say: Phrases): string {
  const words = say.words.timeline;
  switch (entry.is) {
    case 'event':
      return eventTextOf(entry.event, say);
    case 'old-lease-expired':
      return words.oldLeaseExpired(say.names.process(entry.process));
    case 'elected':
      return words.elected(say.words.regions(entry.regions), say.stores(entry.stores));
    case 'scheduled':
      return words.scheduled[entry.task](say.words.regions(entry.regions));
    case 'store-state':
      return words.storeState(say.stores(entry.stores), entry.state);
    case 'outage-began':
      return words.outageBegan(say.keys(entry.keys));
    case 'shortage-began':
      return words.shortageBegan(entry.regions);
    case 'outage-ended':
      return entry.endsWithWrite ? words.lastWriteFinished : words[entry.is];
    case 'shortage-ended':
      return words[entry.is];
    default:
      return words[entry.is](say.words.subjects(entry.kind, entry.ids));
  }
}

/** Words an event as the log does, but without what only the log's reader needs: revisions, incarnations and stream prefixes. */
function eventTextOf(event: TraceEvent, say: Phrases): string {
  const words = say.words.timeline;
  const { process } = say.names;
  switch (event.kind) {
    case 'pd.elected':
      return words.pdElected(process(event.pd));
    case 'capture.registered':
    case 'capture.session-lost':
    case 'owner.elected':
      return say.tellEvent({ ...event, capture: event.process });
    case 'stream.restarting':
      return words.viewsRestart(say.words.subjects('view', event.views), event.cause, process(event.culprit));
    case 'stream.moved':
      return words.viewMoved(
        say.words.subjects('view', [event.view]),
        process(event.from),
        process(event.to),
      );
    case 'stream.log-lost':
      return words.viewLostLog(say.words.subjects('view', [event.view]), event.upstream);
    default:
      return say.tellEvent(event);
  }
}

function endOf(say: Phrases): string {
  const { stoppedBy, incidents } = say.source.postmortem;
  const words = say.words.timeline;
  return say.sentences([
    words.end[stoppedBy ?? 'time'],
    incidents.at(-1)?.recovery.is === 'ongoing' && words.notRecovered,
  ]);
}
