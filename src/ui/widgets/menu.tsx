import { DropdownMenu } from 'radix-ui';
import { useEffect, useRef, useState } from 'react';
import type { CSSProperties, ReactNode, ComponentProps } from 'react';
import { horizontalArrowKeyStep } from '../base/arrow-keys.ts';

const ITEMS = '[role="menuitem"]:not([data-disabled])';

/**
 * An open dropdown menu. `place` positions its invisible anchor: the point that was clicked, or by default the box of its parent. On
 * closing, the focus returns to where it was. If opened by keyboard, its first item has the focus.
 */
export function Menu({
  label,
  place = { position: 'absolute', inset: 0 },
  byKeyboard = false,
  side = 'bottom',
  className = '',
  onClose,
  children,
}: {
  label: string;
  place?: CSSProperties;
  byKeyboard?: boolean;
  side?: 'bottom' | 'top' | 'right';
  className?: string;
  onClose: () => void;
  children: ReactNode;
}) {
  const opener = useRef<Element | null>(document.activeElement);
  const hasEnteredMenu = useRef(!byKeyboard);
  // The mouse closes the menu by `mousedown`, which the second half of a double click does not send (`shell/double-clicks.ts`).
  useEffect(() => {
    const closeIfOutside = ({ target }: MouseEvent) => {
      if (target instanceof Element && target.closest('[role="menu"]') === null) onClose();
    };
    document.addEventListener('mousedown', closeIfOutside);
    return () => document.removeEventListener('mousedown', closeIfOutside);
  }, [onClose]);
  return (
    <DropdownMenu.Root open onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span aria-hidden="true" className="pointer-events-none" style={place} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={`menu ${className}`}
          side={side}
          align="start"
          sideOffset={side === 'top' ? 6 : 2}
          collisionPadding={8}
          aria-label={label}
          aria-labelledby={undefined}
          onPointerDownOutside={(event) => {
            if (event.detail.originalEvent.pointerType === 'mouse') event.preventDefault();
          }}
          onFocus={({ target, currentTarget }) => {
            // The menu itself gets the focus when it opens. If it was opened by keyboard, pass the focus to the first item.
            if (hasEnteredMenu.current || target !== currentTarget) return;
            hasEnteredMenu.current = true;
            currentTarget.querySelector<HTMLElement>(ITEMS)?.focus();
          }}
          onKeyDown={({ key, target, currentTarget }) => {
            // Menu items may be side by side, so the left and right arrow keys move between them too.
            if (horizontalArrowKeyStep(key) === 0) return;
            const items = [...currentTarget.querySelectorAll<HTMLElement>(ITEMS)];
            items[items.findIndex((item) => item === target) + horizontalArrowKeyStep(key)]?.focus();
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (opener.current instanceof HTMLElement) opener.current.focus();
          }}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

interface MenuButtonProps extends Omit<ComponentProps<typeof Menu>, 'onClose'> {
  readonly button: ComponentProps<'button'>;
  /** What the button shows. The children are the menu's items. */
  readonly face: ReactNode;
}

/** A button that opens a menu. Its parent must be positioned, since the menu is placed at the parent's box. */
export function MenuButton({ button, face, ...menu }: MenuButtonProps) {
  const [opened, setOpened] = useState<{ byKeyboard: boolean } | null>(null);
  return (
    <>
      <button
        type="button"
        aria-haspopup="menu"
        aria-expanded={opened !== null}
        {...button}
        onClick={({ detail }) => setOpened({ byKeyboard: detail === 0 })}
      >
        {face}
      </button>
      {opened !== null && <Menu {...menu} {...opened} onClose={() => setOpened(null)} />}
    </>
  );
}

export const MenuItem = (props: DropdownMenu.DropdownMenuItemProps) => (
  <DropdownMenu.Item className="menu-item" {...props} />
);
export const MenuLabel = DropdownMenu.Label;
export const MenuSeparator = () => <DropdownMenu.Separator className="menu-separator" />;
