import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { samePlain } from '../../base/same.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { MarkRow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { captionHorizon, isAddedCaption, momentOf, newCaptionId } from '../../scenario/document/captions.ts';
import { isAddedTo } from '../../scenario/document/commands.ts';
import type { Beat, ScenarioDoc } from '../../scenario/document/document.ts';
import { parseEdited } from '../../scenario/document/parse.ts';
import { toSparse } from '../../scenario/document/sparse.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { SELECTION } from '../../scenario/link/viewpoint.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { messageOf, processOf, regionOf, writeOf } from '../base/refs.ts';
import { tracedFrom } from '../narration/script.ts';
import type { UiState } from './store.ts';

/** What a run is told with. None of it changes what happens. */
export type Telling = Pick<ScenarioDoc, 'title' | 'shows' | 'beats'>;

/** An event of the trace that a caption can be bound to, so that it follows the event into every variant of the run. */
export interface Anchor {
  readonly on: Beat['on'];
  readonly at: SimTime;
  readonly event: TraceEvent;
}

/** Events of one kind that are counted to say which one is meant; rarer ones make better captions anyway. */
const COUNTED_MAX = 5_000;

/** Why no caption can be bound to an event now. */
export type NoAnchor = 'unselected' | 'eventless' | 'forgotten' | 'late';

/** The last thing that happened to the selection at or before the cursor. */
export async function lastEventOf(
  engine: Pick<EngineCalls, 'trace'>,
  { selection, frame, cursor, scenario, commands, marks }: UiState,
): Promise<Result<Anchor, NoAnchor>> {
  const region = regionOf(selection);
  const process = processOf(selection, frame);
  if (scenario === null || (region === null && process === null)) return fail('unselected');
  const about = { before: cursor, region, process, text: '' };
  const [record] = (await engine.trace({ ...about, limit: 1, kinds: null })).records;
  if (record === undefined) return fail('eventless');
  const moments = scenario.beats.map((beat) => momentOf(beat, marks));
  if (record.at > captionHorizon({ ...scenario, commands }, moments)) return fail('late');
  const { kind } = record.event;
  const ofProcess = process !== null && isOf(record, { process }) ? { process } : {};
  const narrow = region !== null && isOf(record, { region }) ? { region } : ofProcess;
  const all = await engine.trace({
    ...about,
    region: null,
    process: null,
    ...narrow,
    limit: COUNTED_MAX,
    kinds: [kind],
  });
  // What was forgotten cannot be counted.
  if (all.oldestKept > 0 || all.matched > all.records.length) return fail('forgotten');
  const nth = all.records.filter((each) => each.n <= record.n && isOf(each, narrow)).length;
  return nth === 0
    ? fail('eventless')
    : ok({ on: { kind, nth, ...narrow }, at: record.at, event: record.event });
}

/** As a beat chooses: narrower than the log, which also shows what merely touches a Region. */
function isOf({ by, event }: TraceRecord, want: { region?: number; process?: string }): boolean {
  if (want.region !== undefined && !('region' in event && event.region === want.region)) return false;
  return (
    want.process === undefined ||
    by === want.process ||
    ('process' in event && event.process === want.process)
  );
}

/** A new or restored caption in its place: before the first one that is known to come later. */
export function withCaption(
  beats: readonly Beat[],
  added: Omit<Beat, 'id'> & { readonly id?: string },
  at: SimTime,
  marks: readonly MarkRow[],
): readonly Beat[] {
  const later = beats.findIndex((beat) => (momentOf(beat, marks) ?? -1) > at);
  const id =
    added.id === undefined || beats.some((beat) => beat.id === added.id) ? newCaptionId(beats) : added.id;
  return beats.toSpliced(later < 0 ? beats.length : later, 0, { ...added, id });
}

/** An empty `points` or `button` is left out. A changed moment moves its caption, and those that wait for an event keep their places. */
export function withEditedCaption(telling: Telling, id: string, change: Partial<Beat>): Telling {
  const beats = telling.beats.map((beat): Beat => {
    if (beat.id !== id) return beat;
    const { points = '', button = '', ...rest } = { ...beat, ...change };
    return { ...rest, ...(points !== '' && { points }), ...(button !== '' && { button }) };
  });
  const timed = beats
    .filter(({ on }) => 'at' in on)
    .sort((a, b) => (momentOf(a, []) ?? 0) - (momentOf(b, []) ?? 0));
  return { ...telling, beats: beats.map((beat) => ('at' in beat.on ? (timed.shift() ?? beat) : beat)) };
}

/** What a caption points at while this is selected. A message is gone too soon. */
export function pointsOf(selection: EntityRef | null): EntityRef | undefined {
  if (
    selection === null ||
    (messageOf(selection) ?? writeOf(selection)) !== null ||
    !SELECTION.test(selection)
  )
    return undefined;
  // The stage knows a capture by its process.
  return selection.replace(/^capture:/, 'process:');
}

/** The captions that an author starts from. Those of a library story count only as far as the page shows them. */
export function captionsOf({
  scenario,
  original,
  commands,
  marks,
}: Pick<UiState, 'scenario' | 'original' | 'commands' | 'marks'>): readonly Beat[] {
  if (scenario === null || original === null) return scenario?.beats ?? [];
  const until = tracedFrom(original, scenario, commands);
  if (until === Infinity) return scenario.beats;
  const borrowed = new Set(libraryDoc(scenario.id)?.beats.map(({ caption }) => caption));
  return scenario.beats.filter(
    (beat) =>
      isAddedCaption(beat) || !borrowed.has(beat.caption) || (momentOf(beat, marks) ?? Infinity) < until,
  );
}

/** A caption that was written before a click at the same moment moves a microsecond ahead of it, and so keeps its picture. */
export function aheadOfClicks(
  beats: readonly Beat[],
  { original, commands }: Pick<UiState, 'original' | 'commands'>,
): readonly Beat[] {
  const clicked = new Set(commands.filter(isAddedTo(original)).map(({ at }) => at));
  return beats.map((beat) => {
    const { id, on } = beat;
    const isOlder = original?.beats.some((old) => old.id === id && samePlain(old.on, on)) === true;
    return isOlder && 'at' in on && on.at > 0 && clicked.has(on.at)
      ? { ...beat, on: { at: on.at - 1 } }
      : beat;
  });
}

/** The document told otherwise; one line when a document cannot carry these words. */
export function retold(scenario: ScenarioDoc, telling: Telling): Result<ScenarioDoc> {
  const next = { ...scenario, ...telling };
  const read = parseEdited(toSparse(next));
  return read.ok ? ok(next) : fail(read.error);
}
