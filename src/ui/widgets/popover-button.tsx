import { Suspense, useRef, useState } from 'react';
import type { ComponentProps, ReactNode, RefObject } from 'react';

/** The props that a popover card gets from the button that opens it. */
export interface PopoverAnchorProps {
  readonly anchor: RefObject<HTMLButtonElement | null>;
  readonly onClose: () => void;
}

/** A button that toggles a popover card beside itself. The card is a `FloatingCard`, loaded lazily with its content. */
export function PopoverButton({
  open: given,
  setOpen: setGiven,
  card,
  ...button
}: Omit<ComponentProps<'button'>, 'type' | 'ref' | 'onClick'> & {
  /** Whether the card is open, for a button that something else can open too. By default the button keeps this itself. */
  open?: boolean;
  setOpen?: (open: boolean) => void;
  card: (place: PopoverAnchorProps) => ReactNode;
}) {
  const [own, setOwn] = useState(false);
  const [open, setOpen] = [given ?? own, setGiven ?? setOwn];
  const anchor = useRef<HTMLButtonElement>(null);
  return (
    <>
      <button
        type="button"
        ref={anchor}
        aria-haspopup="dialog"
        aria-expanded={open}
        {...button}
        onClick={() => setOpen(!open)}
      />
      {open && <Suspense fallback={null}>{card({ anchor, onClose: () => setOpen(false) })}</Suspense>}
    </>
  );
}
