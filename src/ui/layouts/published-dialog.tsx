import { US_PER_S } from '../../model/time.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { publishedScenario, EXPERIMENT_FAULT_AT_US } from '../../scenario/published/documents.ts';
import { PUBLISHED_MEASUREMENTS, PUBLISHED_IDS } from '../../scenario/published/rows.ts';
import type { PublishedId } from '../../scenario/published/rows.ts';
import { simulatedRangeText } from '../../scenario/published/simulated.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ModalDialog } from '../widgets/dialog.tsx';

/**
 * Shows the table of published and simulated results from docs/validation.md. The page cannot link there, since it may be a single file or
 * offline.
 */
export function PublishedResultsDialog({ onClose }: { onClose: () => void }) {
  return (
    <ModalDialog title={say.published.title} onClose={onClose}>
      <p className="mb-3 text-xs text-ink-2">{say.published.intro}</p>
      <ul>
        {PUBLISHED_IDS.map((id) => (
          <Row key={id} id={id} />
        ))}
      </ul>
    </ModalDialog>
  );
}

function Row({ id }: { id: PublishedId }) {
  const page = usePage();
  const row = PUBLISHED_MEASUREMENTS[id];
  const { cell } = say.published;
  const title = cell(id, 'title', row.title);
  const differs = row.differs && cell(id, 'differs', row.differs);
  const openRun = () =>
    page.openDocument(
      publishedScenario(id, title, row),
      { ...NO_VIEWPOINT, at: EXPERIMENT_FAULT_AT_US - US_PER_S },
      true,
    );
  return (
    <li className="grid grid-cols-[1fr_auto] items-center gap-x-5 gap-y-1 border-t border-hairline py-2 text-xs tablet-lg:grid-cols-[1fr_1fr_8rem_auto]">
      <div className="max-tablet-lg:col-span-2">
        <div className="font-medium">{title}</div>
        <div className="flex gap-2 text-2xs text-ink-2">
          {row.sources.map(([name, url]) => (
            <a key={url} className="underline" href={url} target="_blank" rel="noreferrer">
              {name}
            </a>
          ))}
          {row.release}
        </div>
      </div>
      <div className="max-tablet-lg:col-span-2">
        <div className="text-2xs text-ink-2">{say.published.real}</div>
        {cell(id, 'published', row.published)}
      </div>
      <div>
        <div className="text-2xs text-ink-2">{say.published.here}</div>
        <b className={differs === undefined ? '' : 'text-warn'}>{simulatedRangeText(id)}</b>
      </div>
      <Button aria-label={`${say.layouts.watch}: ${title}`} onClick={() => void openRun()}>
        {say.layouts.watch}
      </Button>
      {differs !== undefined && <p className="col-span-full text-2xs text-warn">{differs}</p>}
    </li>
  );
}
