import type { Frame, RegionRow } from '../../model/frame.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import { resultLabel } from './outcome-labels.ts';
import { say, tell, translateCheck, namesOf } from '../strings/index.ts';

/** One sentence to announce to a screen reader. */
export interface Announcement {
  /** The announcement's priority. `urgent` interrupts whatever is being said. `minor` is dropped first when too many are queued. */
  readonly weight: 'urgent' | 'major' | 'minor';
  readonly words: string;
}

/** The state of the page from which announcements are derived. */
export interface AnnouncerInput {
  readonly frame: Frame;
  readonly marks: readonly TimeAxisMark[];
}

/** The most sentences of one kind that are announced to a screen reader at once. If there are at least two more, the rest are only counted. */
const TOLD_MAX = 3;

/**
 * Returns the announcements for what happened between two frames of the same run: violations, leaders, actions, and the end. Going back in
 * time gives none.
 */
export function announcementsBetween(before: AnnouncerInput, after: AnnouncerInput): readonly Announcement[] {
  if (after.frame.at < before.frame.at) return [];
  return [
    ...violations(before.frame, after.frame),
    ...few(leaders(before.frame, after.frame), say.live.moreLeaders),
    ...few(actions(before, after), say.live.moreActions),
    ...verdict(before.frame, after.frame),
  ];
}

/** Joins the queued announcements in order. If there are too many, the newest and most important are kept, and the rest are counted. */
export function joinAnnouncements(waiting: readonly Announcement[]): string {
  const isMinor = ({ weight }: Announcement) => weight === 'minor';
  const byImportance = [...waiting.filter(isMinor), ...waiting.filter((one) => !isMinor(one))];
  const omittedItems = byImportance.length > TOLD_MAX + 1 ? byImportance.slice(0, -TOLD_MAX) : [];
  const sentences = waiting.filter((one) => !omittedItems.includes(one)).map(({ words }) => words);
  return [...sentences, ...(omittedItems.length === 0 ? [] : [say.live.more(omittedItems.length)])].join(' ');
}

function violations(before: Frame, after: Frame): Announcement[] {
  const [violatedBefore, violated] = [before.outcome.safety.violated, after.outcome.safety.violated];
  return after.checks
    .filter(({ id }) => violated.includes(id) && !violatedBefore.includes(id))
    .map((check) => ({ weight: 'urgent', words: say.live.violated(translateCheck(check.id, check.title)) }));
}

function leaders(before: Frame, after: Frame): Announcement[] {
  const upstream = ({ cluster }: RegionRow) => cluster === 'upstream';
  const previousLeaders = new Map(before.regions.filter(upstream).map((row) => [row.id, row.leader]));
  return after.regions
    .filter((row) => upstream(row) && row.leader !== (previousLeaders.get(row.id) ?? 0))
    .map(({ id, leader }) => ({
      weight: 'minor',
      words: leader === 0 ? say.live.noLeader(id) : say.live.leads(leader, id),
    }));
}

/** Returns the announcements of commands, faults, heals and refused commands. */
function actions(before: AnnouncerInput, after: AnnouncerInput): Announcement[] {
  const knownMarks = new Set(before.marks.map(nameOf));
  return after.marks
    .filter(({ kind }) => kind === 'command' || kind === 'fault' || kind === 'heal' || kind === 'refused')
    .filter(
      (mark) => mark.at <= after.frame.at && (mark.at > before.frame.at || !knownMarks.has(nameOf(mark))),
    )
    .map(({ kind, says }) => ({
      weight: kind === 'refused' ? 'urgent' : 'major',
      words: `${tell(says, namesOf(after.frame))}.`,
    }));
}

/** Returns a key that identifies a timeline mark. The time alone is not enough: an action taken while paused adds a mark at the same moment. */
function nameOf({ at, kind, says }: TimeAxisMark): string {
  return `${at} ${kind} ${JSON.stringify(says)}`;
}

function verdict(before: Frame, after: Frame): Announcement[] {
  if (before.run !== 'running' || after.run === 'running') return [];
  return [{ weight: 'major', words: say.live.ended(resultLabel(after.outcome)) }];
}

function few(announcements: readonly Announcement[], rest: (count: number) => string): Announcement[] {
  const excessCount = announcements.length - TOLD_MAX;
  if (excessCount <= 1) return [...announcements];
  return [...announcements.slice(0, TOLD_MAX), { weight: 'minor', words: rest(excessCount) }];
}
