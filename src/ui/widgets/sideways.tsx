import type { ReactNode } from 'react';

/** Holds a table that may be wider than its place. It takes the focus, so that arrow keys scroll it. */
export function Sideways({ className = '', children }: { className?: string; children: ReactNode }) {
  return (
    <section tabIndex={0} data-scrolls className={`overflow-x-auto ${className}`}>
      {children}
    </section>
  );
}
