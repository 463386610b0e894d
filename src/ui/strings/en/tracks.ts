import { ENGLISH_TRACK_LABELS } from '../../../tracks/labels.ts';
import type { TranslationOf } from '../translation-of.ts';

/** English strings for the Timeline. Those of its drawing are in `src/tracks/`, because the command line draws it too. */
export const tracksEn = {
  labels: ENGLISH_TRACK_LABELS,
  title: 'Timeline',
  picture: (range: string) => `Timeline, ${range}`,
  form: 'Show as',
  forms: { tracks: 'Tracks', map: 'Heatmap', table: 'Table' },
  colorBy: 'Color by',
  measures: { lag: 'Color by lag', writes: 'Color by writes', leader: 'Color by leader' },
  seenBy: 'The changefeed whose resolved ts the Regions show',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  wholeRun: 'Whole run',
  toRange: 'Zoom to the selected range',
  toPlayhead: 'Go to the playhead',
  messagesHint: 'Show the messages of the selected or visible range, or else those at the playhead',
  save: (format: string) => `Save the Timeline as ${format}`,
  hint: 'Scroll to zoom, drag to pan, drag on the axis to select a range.',
  keys: 'Up and Down choose a track, Left and Right choose an event, and Enter moves the playhead there. Plus and minus zoom, Shift with Left or Right pans, and 0 shows the whole run. The Table button lists the events.',
  explainsLag: 'Click to highlight what caused it.',
  explainsWrite: 'Click to see where the time went.',
  columns: { time: 'Time', track: 'Track', event: 'Event', details: 'Details' },
  tableCaption: (range: string) => `Events of the Timeline, ${range}`,
  tableCut: (count: number) =>
    `Only the first ${count} events of each track are listed. Zoom in to see the others.`,
};

export type TracksStrings = TranslationOf<typeof tracksEn>;
