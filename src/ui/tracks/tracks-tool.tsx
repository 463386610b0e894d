import { useMemo, useRef, useState } from 'react';
import { messageOf } from '../../base/result.ts';
import { lagSampleOfRef } from '../base/refs.ts';
import type { PictureFormat } from '../image/export-image.ts';
import { usePage, useUiFields } from '../state/context.ts';
import { stateWithToolOpen } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { columnsFor, useTracksLayout } from './drawing.tsx';
import { EventsTable } from './events-table.tsx';
import { saveTracksPicture } from './save-picture.ts';
import { tracksOfSelection } from './selection.ts';
import { TracksHeader } from './tracks-header.tsx';
import type { TracksForm } from './tracks-header.tsx';
import { TracksPane } from './tracks-pane.tsx';
import { useTracks } from './use-tracks.ts';
import { useTracksRange } from './use-tracks-range.ts';
import { tracksStrings } from './words.ts';

/** The room for a scrollbar, to the right of the drawing. */
const SCROLLBAR_PX = 10;

/** The Timeline tool: Regions, stores and captures on one time axis. As the tool `heat`, it shows only the map of the Regions. */
export function TracksTool() {
  const { store, controller } = usePage();
  const { tool, selection, changefeed, mapMeasure } = useUiFields(
    'tool',
    'selection',
    'changefeed',
    'mapMeasure',
  );
  const [isTable, setIsTable] = useState(false);
  const body = useRef<HTMLDivElement>(null);
  const size = useSize(body);
  const view = useTracksRange();
  const { range } = view;
  const form = tool === 'heat' && !isTable ? 'map' : 'tracks';
  const width = size.w - SCROLLBAR_PX;
  const columns = columnsFor(size.w);
  const highlighted = useMemo(() => tracksOfSelection(selection), [selection]);
  const { tracks, isCurrent } = useTracks(
    useMemo(
      () =>
        columns === 0
          ? null
          : { ...range, columns, form, changefeed, pinned: highlighted, lag: lagSampleOfRef(selection) },
      [range, columns, form, changefeed, highlighted, selection],
    ),
  );
  const options = useMemo(
    () => ({ width, height: size.h, range, highlighted, mapMeasure }),
    [width, size.h, range, highlighted, mapMeasure],
  );
  const layout = useTracksLayout(tracks, options);

  const chooseForm = (chosen: TracksForm) => {
    setIsTable(chosen === 'table');
    if (chosen !== 'table') store.setState(stateWithToolOpen(chosen === 'map' ? 'heat' : 'tracks'));
  };
  const save = (format: PictureFormat) => {
    if (tracks === null || body.current === null) return;
    saveTracksPicture(format, tracks, options, store.getState(), body.current).catch((error: unknown) =>
      controller.toast('problem', say.sharing.failed(messageOf(error))),
    );
  };
  return (
    <section
      className="tracks-tool"
      aria-label={tracksStrings().title}
      aria-busy={!isCurrent}
      data-view={tool === 'heat' ? 'heat' : 'tracks'}
      data-range={`${range.from}-${range.to}`}
    >
      <TracksHeader
        form={isTable ? 'table' : form}
        tracks={tracks}
        view={view}
        onForm={chooseForm}
        onSave={save}
      />
      <div ref={body} className="tracks-body">
        {isTable ? (
          layout !== null && <EventsTable layout={layout} />
        ) : (
          <TracksPane size={size} layout={layout} view={view} />
        )}
      </div>
    </section>
  );
}
