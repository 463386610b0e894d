import { type ReactNode, useState } from 'react';
import { LAYOUTS_MAX } from '../../model/layouts.ts';
import { customTimersOf, isImportedLayout } from '../../scenario/layouts/layout.ts';
import { PRESET_IDS } from '../../scenario/layouts/presets.ts';
import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import { scenarioWithLoad } from '../../scenario/layouts/runs.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { MenuItem, MenuSeparator, MenuButton } from '../widgets/menu.tsx';
import type { LayoutColumn } from './columns.ts';
import { ClusterLayoutMap } from './layout-map.tsx';
import { layoutTitle } from './text.ts';
import { ZoneCitiesDialog } from './zone-cities-dialog.tsx';

/** The length of the run that opens in the builder when the user edits a layout. */
const BUILDER_RUN_LENGTH_US = 20_000_000;

interface HeadProps {
  readonly column: LayoutColumn;
  readonly index: number;
  readonly request: LayoutsRequest;
  readonly lost?: readonly string[];
  readonly children?: ReactNode;
}

/** The head of a layout's column: the layout's name and map, with the menu that changes it. */
export function ColumnHead({ column, lost, children, ...props }: HeadProps) {
  const words = say.layouts;
  return (
    <div className="layouts-head">
      <h2 className="truncate" title={layoutTitle(column)}>
        {layoutTitle(column)}
      </h2>
      <ChangeButton column={column} {...props} />
      <ClusterLayoutMap layout={column.layout} {...(lost && { lost })} />
      {children}
      {column.problem !== null && <p role="alert">{words.cannotRun(column.problem)}</p>}
      {customTimersOf(column.layout).length > 0 && (
        <p role="note">{words.ownTimers(customTimersOf(column.layout).join(', '))}</p>
      )}
      {column.dropped.length > 0 && <p role="note">{words.dropped(column.dropped.join(', '))}</p>}
    </div>
  );
}

function ChangeButton({ column, index, request }: Omit<HeadProps, 'lost'>) {
  const page = usePage();
  const isPasted = isImportedLayout(column.layout);
  const [asksPlaces, setAsksPlaces] = useState(
    isPasted && column.layout.cluster.azs.some(({ city }) => city === undefined),
  );
  const { change: words, presets } = say.layouts;
  const showLayouts = (of: LayoutsRequest['of']) =>
    page.store.setState({ screen: { kind: 'layouts', request: { ...request, of } } });
  const { scenario } = page.store.getState();
  const unusedPreset = PRESET_IDS.find((id) => !request.of.includes(id));
  const editInBuilder = () => {
    const { layout, load } = column;
    const { waitsUs: _, ...run } = scenarioWithLoad(
      { layout, load, seed: layout.seed },
      layout.cluster.clientAz,
      BUILDER_RUN_LENGTH_US,
    );
    return page.openDocument(
      { ...run, title: layoutTitle(column) },
      { ...NO_VIEWPOINT, at: 0, opens: 'edit' },
    );
  };
  const menuItem = (name: string, run: () => unknown) => (
    <MenuItem key={name} onSelect={() => void run()}>
      {name}
    </MenuItem>
  );
  return (
    <span className="relative">
      <MenuButton
        button={{ className: 'layouts-change', 'aria-label': `${words.title}: ${layoutTitle(column)}` }}
        face={words.title}
        label={words.title}
      >
        {PRESET_IDS.filter((id) => id !== column.preset).map((id) =>
          menuItem(presets[id], () => showLayouts(request.of.with(index, id))),
        )}
        {scenario !== null &&
          menuItem(words.openRun(layoutTitle({ preset: null, layout: scenario })), () =>
            showLayouts(request.of.with(index, scenario)),
          )}
        <MenuSeparator />
        {column.problem === null &&
          (isPasted
            ? menuItem(words.places, () => setAsksPlaces(true))
            : menuItem(words.edit, editInBuilder))}
        {menuItem(words.paste, () => page.store.setState({ dialog: 'inspect' }))}
        {request.of.length < LAYOUTS_MAX &&
          unusedPreset !== undefined &&
          menuItem(words.add, () => showLayouts(request.of.toSpliced(index + 1, 0, unusedPreset)))}
        {request.of.length > 1 && menuItem(words.remove, () => showLayouts(request.of.toSpliced(index, 1)))}
      </MenuButton>
      {asksPlaces && (
        <ZoneCitiesDialog
          layout={column.layout}
          onClose={() => setAsksPlaces(false)}
          onDone={(layout) => {
            setAsksPlaces(false);
            showLayouts(request.of.with(index, layout));
          }}
        />
      )}
    </span>
  );
}
