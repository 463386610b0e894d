import { Crosshair, ScanSearch, ZoomIn, ZoomOut } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { TimeRange } from '../../model/range.ts';
import { MAP_MEASURES } from '../../model/tracks.ts';
import type { Tracks } from '../../model/tracks.ts';
import { defaultMapMeasure } from '../../tracks/layout.ts';
import { lagSampleOfRef } from '../base/refs.ts';
import type { PictureFormat } from '../image/export-image.ts';
import { usePage, useUi, useUiFields } from '../state/context.ts';
import type { Controller } from '../state/controller.ts';
import { selectRange } from '../state/range.ts';
import { hasDock, showView } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { Button, Select } from '../widgets/controls.tsx';
import { TimeRangeFilterChip } from '../widgets/range-chip.tsx';
import { Switch } from '../widgets/switch.tsx';
import { zoomCenter } from './tracks-pane.tsx';
import type { TracksRange } from './use-tracks-range.ts';
import { tracksStrings } from './words.ts';

const FORMS = ['tracks', 'map', 'table'] as const;
export type TracksForm = (typeof FORMS)[number];

/** The Messages tool can show a range of up to about this length in full. */
const MESSAGES_SPAN_MAX_US = 2_500_000;

interface Props {
  readonly form: TracksForm;
  readonly tracks: Tracks | null;
  readonly view: TracksRange;
  readonly onForm: (form: TracksForm) => void;
  readonly onSave: (format: PictureFormat) => void;
}

/** The Timeline's controls: what it shows, its zoom, the way to Messages, and its export. */
export function TracksHeader({ form, tracks, view, onForm, onSave }: Props) {
  const { store, controller } = usePage();
  const { range: selected, mapMeasure } = useUiFields('range', 'mapMeasure');
  const { range, isWholeRun } = view;
  const isPlayheadAway = useUi(({ shownAt }) => !isWholeRun && (shownAt < range.from || shownAt > range.to));
  const canOpenTools = useUi(hasDock);
  const changefeeds = useUi(
    ({ shown }) => shown?.changefeeds.flatMap(({ id, copiesBack }) => (copiesBack ? [] : id)) ?? [],
  );
  const strings = tracksStrings();
  const zoom = (factor: number) => view.zoom(factor, zoomCenter(view, store.getState().cursor));
  const panToPlayhead = () =>
    view.pan((store.getState().cursor - (range.from + range.to) / 2) / (range.to - range.from));
  const chooseChangefeed = (changefeed: string) => {
    // The Regions show the changefeed of a selected lag, which would override this choice.
    if (lagSampleOfRef(store.getState().selection) !== null) controller.select(null);
    store.setState({ changefeed });
  };
  return (
    <header className="tool-head tracks-head" data-not-pictured="">
      <Switch
        className="chips"
        label={strings.form}
        chosen={form}
        onChoose={onForm}
        choices={FORMS.map((id) => ({ id, words: strings.forms[id] }))}
      />
      {tracks !== null && tracks.map !== null && form !== 'table' && (
        <Select
          className="field"
          aria-label={strings.colorBy}
          value={mapMeasure ?? defaultMapMeasure(tracks)}
          options={MAP_MEASURES}
          labelOf={(id) => strings.measures[id]}
          onChange={(id) => store.setState({ mapMeasure: id })}
        />
      )}
      {changefeeds.length > 1 && typeof tracks?.changefeed === 'string' && (
        <Select
          className="field"
          aria-label={strings.seenBy}
          title={strings.seenBy}
          value={tracks.changefeed}
          options={[...new Set([...changefeeds, tracks.changefeed])]}
          onChange={chooseChangefeed}
        />
      )}
      <p>{form !== 'table' && <span>{strings.hint}</span>}</p>
      {selected !== null && <TimeRangeFilterChip range={selected} />}
      {selected !== null && !isDeepEqual(selected, range) && (
        <IconButton name={strings.toRange} Icon={ScanSearch} onClick={() => view.show(selected)} />
      )}
      {isPlayheadAway && <IconButton name={strings.toPlayhead} Icon={Crosshair} onClick={panToPlayhead} />}
      <span data-repeats="">
        <IconButton name={strings.zoomIn} Icon={ZoomIn} onClick={() => zoom(1 / 2)} />
        <IconButton name={strings.zoomOut} Icon={ZoomOut} onClick={() => zoom(2)} />
        <Button aria-disabled={isWholeRun} onClick={() => view.show(null)}>
          {strings.wholeRun}
        </Button>
      </span>
      {canOpenTools && (
        <Button title={strings.messagesHint} onClick={() => showMessagesOf(controller, range)}>
          {say.dock.tools.messages}
        </Button>
      )}
      <span>
        {(['svg', 'png'] as const).map((format) => (
          <Button
            key={format}
            aria-label={strings.save(format.toUpperCase())}
            title={strings.save(format.toUpperCase())}
            onClick={() => onSave(format)}
          >
            {format.toUpperCase()}
          </Button>
        ))}
      </span>
    </header>
  );
}

function IconButton({ name, Icon, onClick }: { name: string; Icon: LucideIcon; onClick: () => void }) {
  return (
    <Button aria-label={name} title={name} onClick={onClick}>
      <Icon size={14} aria-hidden="true" />
    </Button>
  );
}

/** Opens Messages on the visible range, unless that is too long or a shorter range within it is selected. */
function showMessagesOf(controller: Controller, visible: TimeRange): void {
  const { range } = controller.store.getState();
  const isSelectedWithin = range !== null && range.from >= visible.from && range.to <= visible.to;
  if (!isSelectedWithin && visible.to - visible.from <= MESSAGES_SPAN_MAX_US)
    selectRange(controller, visible);
  controller.pause();
  showView(controller, 'spacetime');
}
