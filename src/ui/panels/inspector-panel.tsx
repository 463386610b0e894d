import { ChevronDown, Download } from 'lucide-react';
import type { Frame } from '../../model/frame.ts';
import type { Inspection } from '../../model/inspection.ts';
import { formatInspection } from '../../model/words/format-inspection.ts';
import { ActionMenuItems } from '../actions/action-menu-items.tsx';
import { zipFiles } from '../base/archive.ts';
import { saveFile } from '../base/file.ts';
import { refTo, regionOfRef } from '../base/refs.ts';
import { asLine } from '../base/server-name.ts';
import { diffInspections } from '../offers/inspection-changes.ts';
import type { OfferedMenuAction } from '../offers/offer.ts';
import { offeredActionsFor } from '../offers/offers.ts';
import { useUiFields, usePage } from '../state/context.ts';
import { say, currentVocabulary, namesOf } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ClusterViewSwitchInTitle } from '../widgets/cluster-view-switch.tsx';
import { DeselectButton } from '../widgets/deselect-button.tsx';
import { MenuButton } from '../widgets/menu.tsx';
import { InspectorFacts } from './facts.tsx';
import { LagCause } from './lag-cause.tsx';
import { FollowerProgressTable } from './progress-table.tsx';
import { QueryBox } from './query-box.tsx';
import './inspector.css';

/** The inspector: the selected entity's state, what changed since the last step, and the actions available on the entity. */
export function InspectorPanel() {
  const {
    selection,
    inspection,
    inspectionBefore: before,
    shown: frame,
    playing,
  } = useUiFields('selection', 'inspection', 'inspectionBefore', 'shown', 'playing');
  if (selection === null || frame === null) return null;
  if (inspection === null || inspection.ref !== selection) {
    return <p className="p-[14px] text-xs text-ink-3">{say.inspector.waiting}</p>;
  }
  const now = worded(inspection, frame);
  const previousInspection = playing || before?.ref !== selection ? null : worded(before, frame);
  const selectionRank = ({ about }: OfferedMenuAction): number => Number(about.includes(selection));
  const target = frame.targets.find(({ process }) => refTo.process(process) === selection);
  const changefeed = frame.changefeeds.find(
    ({ id }) => id === target?.changefeed || refTo.changefeed(id) === selection,
  );
  return (
    <div className="@container relative flex h-full flex-col overflow-y-auto" data-view="inspector">
      <div className="sticky top-0 z-10 flex items-baseline gap-2 bg-panel px-[14px] py-[6px]">
        <ClusterViewSwitchInTitle />
        <h3 className="max-w-[55%] shrink-0 text-[14px] font-semibold break-words">{asLine(now.title)}</h3>
        <p className="min-w-0 flex-1 text-2xs break-words text-ink-2">{now.subtitle}</p>
        <Actions
          offers={offeredActionsFor(frame, selection).toSorted((a, b) => selectionRank(b) - selectionRank(a))}
        />
        <DeselectButton />
      </div>
      {previousInspection !== null && <Changes before={previousInspection} now={now} />}
      <div className="inspector-grid">
        <div className="inspector-lead">
          {changefeed !== undefined && <LagCause frame={frame} changefeed={changefeed} />}
          {target !== undefined && <DownloadFilesButton />}
          {target?.kind === 'sql-server' && <QueryBox key={target.process} process={target.process} />}
        </div>
        <InspectorFacts inspection={now} before={previousInspection} />
        {inspection.log !== null && <FollowerProgressTable log={inspection.log} />}
      </div>
    </div>
  );
}

/** Formats an inspection for display, with each peer of the inspected Region named by its store. */
function worded(inspection: Inspection, frame: Frame): Inspection<string> {
  const region = regionOfRef(inspection.ref);
  const names = namesOf(frame);
  const peer = (id: number) => {
    const row = frame.peers.find((each) => each.region === region && each.peer === id);
    return row === undefined ? names.peer(id) : say.map.storeName(row.store);
  };
  return formatInspection(inspection, currentVocabulary(), { ...names, peer });
}

function Changes({ before, now }: { before: Inspection<string>; now: Inspection<string> }) {
  const changes = diffInspections(before, now);
  return (
    <p
      className="mx-[14px] mb-1 rounded-md bg-shade px-[9px] py-[5px] text-2xs text-ink-2"
      aria-live="polite"
    >
      {changes.length === 0 ? (
        say.inspector.noChanges
      ) : (
        <>
          <span className="text-ink-3">{say.inspector.changes}: </span>
          {changes.slice(0, 8).map((change, index) => (
            <span key={change.name} className="num">
              {index > 0 && ' · '}
              <span className="font-sans">{change.name}</span> {change.was} →{' '}
              <span className="font-semibold text-ink">{change.now}</span>
            </span>
          ))}
        </>
      )}
    </p>
  );
}

/** A button that opens the menu of actions available on the selection. */
function Actions({ offers }: { offers: readonly OfferedMenuAction[] }) {
  if (offers.length === 0) return null;
  return (
    <span className="relative self-start">
      <MenuButton
        button={{ className: 'btn min-h-[24px]' }}
        face={
          <>
            {say.story.verbs.title}
            <ChevronDown size={13} aria-hidden="true" />
          </>
        }
        label={say.inspector.actions}
        side="top"
        className="offer-menu"
      >
        <ActionMenuItems offers={offers} />
      </MenuButton>
    </span>
  );
}

/** A button that downloads everything that changefeeds have written up to the playhead, as one ZIP archive. */
function DownloadFilesButton() {
  const { controller, crashed, engine, store } = usePage();
  const downloadFiles = async (): Promise<void> => {
    const files = await engine.written();
    if (files.length === 0) controller.toast('info', say.written.nothing);
    else saveFile(`${store.getState().scenario?.id ?? 'raftide'}.zip`, await zipFiles(files));
  };
  return (
    <Button className="self-start" onClick={() => void downloadFiles().catch(crashed)}>
      <Download size={13} aria-hidden="true" />
      {say.written.take}
    </Button>
  );
}
