import { Info, TriangleAlert, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { RELEASE_NAME, gitTagOfRelease } from '../../model/release.ts';
import { formatTimeToMs, US_PER_S } from '../../model/time.ts';
import { raisedLoadAt } from '../../scenario/document/commands.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';

const LINE = 'flex shrink-0 items-center gap-3 border-b border-line px-[14px] py-[6px] text-xs';
const LINK_CLASS = 'cursor-pointer font-medium whitespace-nowrap text-ink underline underline-offset-2';

/** The lines under the header of every screen. */
export function HeaderNotes({ hasRun }: { hasRun: boolean }) {
  const isRunFull = useUi((state) => state.shown?.run === 'full');
  return (
    <>
      <Banner />
      <OldReleaseNote />
      <LinkNote />
      {hasRun && isRunFull && <MemoryNote />}
    </>
  );
}

/** The note that the run has stopped at its memory limit. If a command raised the load, a button opens that command's form to lower it. */
function MemoryNote() {
  const { controller, store } = usePage();
  const load = useUi(({ commands, shownAt }) => raisedLoadAt(commands, shownAt));
  const lower = async (raised: ScenarioCommand) => {
    await controller.seek(raised.at);
    const index = store.getState().commands.indexOf(raised);
    if (index >= 0) store.setState({ editing: index });
  };
  return (
    <output className={`${LINE} flex-wrap bg-warn-soft text-ink`}>
      {load === null ? say.timeline.full : say.timeline.fullUnderLoad(load.times, formatTimeToMs(load.at))}
      {load !== null && (
        <button type="button" className={LINK_CLASS} onClick={() => void lower(load)}>
          {say.timeline.lowerLoad}
        </button>
      )}
    </output>
  );
}

/** A dismissible one-line warning, such as about a bad link. The page works as usual below it. */
function Banner() {
  const { store } = usePage();
  const banner = useUi((state) => state.banner);
  if (banner === '') return null;
  return (
    <div role="alert" className={`${LINE} bg-warn-soft text-ink`}>
      <TriangleAlert size={14} className="shrink-0 text-warn" aria-hidden="true" />
      <span className="min-w-0 flex-1 break-words">{banner}</span>
      <Close onClick={() => store.setState({ banner: '' })} />
    </div>
  );
}

function OldReleaseNote() {
  const page = usePage();
  const newer = useUi((state) => state.newerRelease);
  if (newer === null) return null;
  return (
    <Note onClose={() => page.store.setState({ newerRelease: null })}>
      {say.link.isOld(RELEASE_NAME)}{' '}
      <button type="button" className={LINK_CLASS} onClick={() => page.openInNewest()}>
        {say.link.openIn(newer)}
      </button>
    </Note>
  );
}

/** The note that the run may differ from the one that the sender of its link saw. */
function LinkNote() {
  const { store } = usePage();
  const { note, sender, isEmbedded } = useUi((state) => ({
    note: state.linkNote,
    sender: state.linkRelease,
    isEmbedded: state.embed !== null,
  }));
  const close = () => store.setState({ linkNote: null });
  if (note === null) return null;
  const from = note === 'may-differ' ? null : (note / US_PER_S).toFixed(1);
  if (sender === null)
    return <Note onClose={close}>{from === null ? say.link.mayDiffer : say.link.differs(from)}</Note>;
  const { release, link } = sender;
  return (
    <Note onClose={close}>
      {say.link.otherRelease(release, RELEASE_NAME, from)}{' '}
      {link === null ? (
        say.link.toGet(gitTagOfRelease(release))
      ) : (
        <a className={LINK_CLASS} href={link} target={isEmbedded ? '_blank' : undefined}>
          {say.link.openIn(release)}
        </a>
      )}
    </Note>
  );
}

function Note({ onClose, children }: { onClose: () => void; children: ReactNode }) {
  return (
    <output className={`${LINE} bg-shade text-ink-2`}>
      <Info size={14} className="shrink-0 text-ink-3" aria-hidden="true" />
      <span className="min-w-0 flex-1 break-words">{children}</span>
      <Close onClick={onClose} />
    </output>
  );
}

function Close({ onClick }: { readonly onClick: () => void }) {
  return (
    <Button look="ghost" className="min-h-[22px] px-1" aria-label={say.errors.close} onClick={onClick}>
      <X size={14} />
    </Button>
  );
}
