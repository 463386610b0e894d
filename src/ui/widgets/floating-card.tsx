import { Popover } from 'radix-ui';
import { useRef } from 'react';
import type { ReactNode } from 'react';
import type { PopoverAnchorProps } from './popover-button.tsx';

/** A popover card beside the button that opened it. On closing, the focus returns to that button, unless the user has moved it elsewhere. */
export function FloatingCard({
  anchor,
  label,
  side = 'top',
  align = 'center',
  gapPx = 6,
  className,
  onClose,
  children,
}: PopoverAnchorProps & {
  label: string;
  side?: 'top' | 'bottom' | 'left';
  align?: 'start' | 'center' | 'end';
  gapPx?: number;
  className: string;
  children: ReactNode;
}) {
  const hasLeftCard = useRef(false);
  return (
    <Popover.Root open onOpenChange={(open) => !open && onClose()}>
      <Popover.Anchor virtualRef={anchor} />
      <Popover.Portal>
        <Popover.Content
          className={`menu ${className}`}
          side={side}
          align={align}
          sideOffset={gapPx}
          collisionPadding={8}
          aria-label={label}
          onInteractOutside={(event) => {
            const onAnchor = event.target instanceof Node && anchor.current?.contains(event.target) === true;
            // A click on the card's own button is not an outside click: the button closes the card itself.
            if (onAnchor) event.preventDefault();
            else hasLeftCard.current = true;
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (!hasLeftCard.current) anchor.current?.focus();
          }}
        >
          {children}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
