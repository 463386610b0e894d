import type { ReactNode } from 'react';

/** A horizontally scrolling container for a wide table. It can take the focus, so that arrow keys scroll it. */
export function HorizontalScroll({ className = '', children }: { className?: string; children: ReactNode }) {
  return (
    <section tabIndex={0} data-scrolls className={`horizontal-scroll ${className}`}>
      {children}
    </section>
  );
}
