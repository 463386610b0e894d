import { X } from 'lucide-react';
import { Dialog } from 'radix-ui';
import type { ReactNode, RefObject } from 'react';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** A modal dialog, with a title, a scrolling body and a close button. */
export function ModalDialog({
  title,
  intro,
  width = 'wide',
  tools,
  focus,
  onClose,
  children,
}: {
  title: string;
  intro?: string | undefined;
  /** The dialog's width. `gallery` takes nearly the whole page, also on a large screen. */
  width?: 'form' | 'text' | 'wide' | 'gallery';
  /** Controls shown beside the dialog's title, which do not scroll away. */
  tools?: ReactNode;
  /** The element that gets the focus when the dialog opens, instead of the dialog itself. */
  focus?: RefObject<HTMLElement | null>;
  /** By default, closing clears the state's `dialog`. */
  onClose?: () => void;
  children: ReactNode;
}) {
  const { store } = usePage();
  const close = onClose ?? (() => store.setState({ dialog: null }));
  return (
    <Dialog.Root open onOpenChange={(open) => !open && close()}>
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-40 bg-black/35 backdrop-blur-[1px]" />
        <Dialog.Content
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            // By default focus the dialog itself, so that no button looks preselected.
            event.preventDefault();
            const first = focus?.current ?? event.currentTarget;
            if (first instanceof HTMLElement) first.focus();
          }}
          className="sheet"
          data-width={width}
        >
          <header>
            <div>
              <Dialog.Title className="chart-voice text-[24px] leading-[28px] font-medium">
                {title}
              </Dialog.Title>
              {intro !== undefined && <p className="mt-1 max-w-[620px] text-xs text-ink-2">{intro}</p>}
            </div>
            {tools}
            <Dialog.Close className="btn btn-ghost px-[6px]" aria-label={say.errors.close}>
              <X size={16} />
            </Dialog.Close>
          </header>
          <div className="sheet-body">{children}</div>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
