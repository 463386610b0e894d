import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceKind, TraceRecord } from '../../model/trace.ts';
import { MAJOR_EVENT_KINDS } from '../../model/key-events.ts';
import {
  latestCaptionTime,
  isAddedCaption,
  matchesPattern,
  captionTimeOf,
  newCaptionId,
  type EventPattern,
} from '../../scenario/document/captions.ts';
import { authorsOf, type AuthoredDocument } from '../../scenario/document/authorship.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { parseEditedScenario } from '../../scenario/document/parse.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { originalScenarioOf } from '../../scenario/library/original.ts';
import { narrationOptionsOf } from '../../scenario/library/staging.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { SELECTION_PATTERN } from '../../scenario/link/viewpoint.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { hasWaterfallChart, messageOfRef, processOfRef, regionOfRef } from '../base/refs.ts';
import { traceNarrationStart } from '../narration/caption-validity.ts';
import { captionsFrom } from '../state/hidden-captions.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';

/** The texts of a scenario: its title, description and captions. None of them affects the simulation. */
export type ScenarioTexts = Pick<ScenarioDoc, 'title' | 'shows' | 'beats'>;

/** The time or event that a caption can be bound to, and when that occurs in this run. */
export interface CaptionTrigger {
  readonly on: CaptionSpec['on'];
  readonly at: SimTime;
}

/** A key event of the run that a caption can be bound to. The caption then follows the event when the command that caused it is moved. */
export interface CaptionAnchor extends CaptionTrigger {
  readonly event: TraceEvent;
}

/** The most trace events fetched to find a caption's anchor event, or to count which occurrence it is. */
const COUNTED_MAX = 5_000;

/** The fault events. A caption can be attached to these whatever is selected, since a network cut belongs to no Region or process. */
const FAULT_EVENT_KINDS: readonly TraceKind[] = [
  'fault.began',
  'fault.healed',
  'process.crashed',
  'process.paused',
  'process.resumed',
];

/** The reason why no event of the run is available to trigger a caption. */
export type NoAnchorReason = 'unselected' | 'eventless' | 'forgotten' | 'late';

/**
 * Returns the events that a caption can be bound to: the selection's last key event up to the playhead, and the run's last fault if that
 * came later.
 */
export async function captionAnchorsAtPlayhead(
  engine: Pick<EngineCalls, 'trace'>,
  { selection, frame, cursor, scenario, commands, marks }: UiState,
): Promise<Result<readonly CaptionAnchor[], NoAnchorReason>> {
  if (scenario === null) return fail('unselected');
  const region = regionOfRef(selection);
  const process = processOfRef(selection, frame);
  const hasSelection = region !== null || process !== null;
  const findEvents = (kinds: readonly TraceKind[], scope: Pick<EventPattern, 'region' | 'process'> = {}) =>
    engine.trace({
      before: cursor,
      region: null,
      process: null,
      ...scope,
      text: '',
      limit: COUNTED_MAX,
      kinds,
    });
  const selectionScope = { ...(region !== null && { region }), ...(process !== null && { process }) };
  const selectionRecord = hasSelection
    ? (await findEvents(MAJOR_EVENT_KINDS, selectionScope)).records.findLast(isOffered)
    : undefined;
  const fault = (await findEvents(FAULT_EVENT_KINDS)).records.findLast(
    ({ n }) => n > (selectionRecord?.n ?? -1),
  );
  const captionTimes = scenario.beats.map((beat) => captionTimeOf(beat, marks));
  const horizon = latestCaptionTime({ ...scenario, commands }, captionTimes);
  const anchors: CaptionAnchor[] = [];
  let whyNot: NoAnchorReason = hasSelection ? 'eventless' : 'unselected';
  for (const record of [selectionRecord, fault].filter((each) => each !== undefined)) {
    const pattern = patternOf(record.event);
    const { kind, role: _, ...subject } = pattern;
    const eventsOfKind = await findEvents([kind], subject);
    if (record.at > horizon) whyNot = 'late';
    else if (eventsOfKind.oldestKept > 0 || eventsOfKind.matched > eventsOfKind.records.length)
      whyNot = 'forgotten';
    else {
      const occurrence = eventsOfKind.records.filter(
        (each) => each.n <= record.n && matchesPattern(pattern, each),
      ).length;
      anchors.push({ on: { ...pattern, nth: occurrence }, at: record.at, event: record.event });
    }
  }
  return anchors.length === 0 ? fail(whyNot) : ok(anchors);
}

/**
 * True if a caption may be attached to this event. Of the Raft role changes only those to leader qualify, because the number of others
 * depends on the election's timing.
 */
function isOffered({ event }: TraceRecord): boolean {
  return event.kind !== 'raft.role-changed' || event.role === 'leader';
}

/**
 * Returns the pattern that binds a caption to an event. An election's pattern omits the winner, since another replica may win once a
 * command is moved.
 */
function patternOf(event: TraceEvent): EventPattern {
  const { kind } = event;
  if (kind === 'raft.role-changed') return { kind, region: event.region, role: 'leader' };
  if ('region' in event) return event.region > 0 ? { kind, region: event.region } : { kind };
  return 'process' in event && kind !== 'owner.elected' ? { kind, process: event.process } : { kind };
}

/** Inserts a caption before the first caption that is known to come later. */
export function insertCaption(
  beats: readonly CaptionSpec[],
  added: Omit<CaptionSpec, 'id'> & { readonly id?: string },
  at: SimTime,
  marks: readonly TimeAxisMark[],
): readonly CaptionSpec[] {
  const nextBeatIndex = beats.findIndex((beat) => (captionTimeOf(beat, marks) ?? -1) > at);
  const id =
    added.id === undefined || beats.some((beat) => beat.id === added.id) ? newCaptionId(beats) : added.id;
  return beats.toSpliced(nextBeatIndex < 0 ? beats.length : nextBeatIndex, 0, { ...added, id });
}

/** Binds a caption to another time or event, and moves it to the matching position in the list. Its id and text stay. */
export function withCaptionTriggerChanged(
  texts: ScenarioTexts,
  id: string,
  { on, at }: CaptionTrigger,
  marks: readonly TimeAxisMark[],
): ScenarioTexts {
  const beat = texts.beats.find((each) => each.id === id);
  if (beat === undefined) return texts;
  const otherCaptions = texts.beats.filter((each) => each !== beat);
  return { ...texts, beats: insertCaption(otherCaptions, { ...beat, on }, at, marks) };
}

/** Applies a change to a caption's texts, target or picture, dropping an empty `points` or `button` and a null `picture`. */
export function withEditedCaption(
  texts: ScenarioTexts,
  id: string,
  change: Partial<Pick<CaptionSpec, 'caption' | 'points' | 'button'> & { picture: CaptionPicture | null }>,
): ScenarioTexts {
  const beats = texts.beats.map((beat): CaptionSpec => {
    if (beat.id !== id) return beat;
    const { points = '', button = '', picture, ...rest } = { ...beat, ...change };
    return {
      ...rest,
      ...(points !== '' && { points }),
      ...(picture && { picture }),
      ...(button !== '' && { button }),
    };
  });
  return { ...texts, beats };
}

/**
 * Returns the entity that a new caption points at, given the selection; undefined if it cannot be pointed at, like a message, which is gone
 * too soon.
 */
export function captionTargetOf(selection: EntityRef | null): EntityRef | undefined {
  if (
    selection === null ||
    messageOfRef(selection) !== null ||
    hasWaterfallChart(selection) ||
    !SELECTION_PATTERN.test(selection)
  )
    return undefined;
  // The cluster diagram identifies a capture by its process.
  return selection.replace(/^capture:/, 'process:');
}

/**
 * Returns the time from which a document's captions are replaced by generated narration, because the run differs from the one they were
 * written for.
 */
export function captionsEndOf({ document, clicks, captioned }: AuthoredDocument): SimTime {
  return traceNarrationStart(originalScenarioOf(document, clicks, captioned), document, document.commands);
}

/**
 * Returns the captions that fit a run. A library story's captions are left out from where the run is known to differ from the story's.
 * `timeOf` gives a caption's time, or the earliest that it can have.
 */
export function fittingCaptionsOf(
  present: AuthoredDocument,
  timeOf: (beat: CaptionSpec, index: number, previous: SimTime) => SimTime,
): readonly CaptionSpec[] {
  const { document } = present;
  const until = captionsEndOf(present);
  if (until === Infinity) return document.beats;
  const libraryCaptions = new Set(libraryDoc(document.id)?.beats.map(({ caption }) => caption));
  let previous = 0;
  return document.beats.filter((beat, index) => {
    previous = timeOf(beat, index, previous);
    return isAddedCaption(beat) || !libraryCaptions.has(beat.caption) || previous < until;
  });
}

/** Returns the captions that the editor lists: those that still apply to the run, including any whose event has not been computed yet. */
export function editableCaptionsOf({
  history,
  marks,
  newest,
}: Pick<UiState, 'history' | 'marks' | 'newest'>): readonly CaptionSpec[] {
  if (history === null) return [];
  // Captions are listed in order, so one that still waits for its event comes no earlier than the one before it.
  return fittingCaptionsOf(
    history.present,
    (beat, _, previous) => captionTimeOf(beat, marks) ?? Math.max(previous, newest),
  );
}

/** Returns the captions that the page does not show, because the run has changed before them. */
export function hiddenCaptionsOf({
  history,
  marks,
  newest,
}: Pick<UiState, 'history' | 'marks' | 'newest'>): readonly CaptionSpec[] {
  if (history === null) return [];
  const { document } = history.present;
  // A run that has generated narration from its start, such as an imported cluster's, shows no written captions that a change could hide.
  if (narrationOptionsOf(document).isNarratedFromTrace === true || isImportedScenario(document)) return [];
  return captionsFrom(document.beats, captionsEndOf(history.present), { marks, newest });
}

/** Returns the times of the user's actions that are newer than the captions. A caption at such a time shows the state before the action. */
export function uncaptionedClickTimes(present: AuthoredDocument): ReadonlySet<SimTime> {
  const authors = authorsOf(present);
  return new Set(
    present.document.commands.flatMap(({ at }, index) => (authors[index] === 'click' ? at : [])),
  );
}

/** Moves an existing caption a microsecond earlier if the user has since added an action at the caption's time. */
export function moveCaptionsBeforeUserActions(
  beats: readonly CaptionSpec[],
  present: AuthoredDocument,
): readonly CaptionSpec[] {
  const clickTimes = uncaptionedClickTimes(present);
  return beats.map((beat) => {
    const { id, on } = beat;
    const isExisting = present.document.beats.some((old) => old.id === id && isDeepEqual(old.on, on));
    return isExisting && 'at' in on && on.at > 0 && clickTimes.has(on.at)
      ? { ...beat, on: { at: on.at - 1 } }
      : beat;
  });
}

/** Returns the scenario with other texts; fails with a one-line message if the result is not a valid document. */
export function withScenarioTexts(scenario: ScenarioDoc, texts: ScenarioTexts): Result<ScenarioDoc> {
  const tooLongCaption = texts.beats.find(({ caption }) => caption.length > LIMITS.textChars);
  if (tooLongCaption !== undefined)
    return fail(say.author.longCaption(tooLongCaption.caption.length, LIMITS.textChars));
  if (texts.title.length > LIMITS.nameChars)
    return fail(say.author.longText(texts.title.length, LIMITS.nameChars));
  if (texts.shows.length > LIMITS.textChars)
    return fail(say.author.longText(texts.shows.length, LIMITS.textChars));
  const next = { ...scenario, ...texts };
  const parseResult = parseEditedScenario(omitDefaults(next));
  return parseResult.ok ? ok(next) : fail(parseResult.error);
}
