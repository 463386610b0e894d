import type { ReactNode } from 'react';

/** One section of the Share dialog. */
export function ShareSection({
  title,
  words,
  children,
}: {
  title: string;
  words: string;
  children: ReactNode;
}) {
  return (
    <section className="min-w-0 break-inside-avoid pb-6">
      <h3 className="text-sm font-semibold">{title}</h3>
      <p className="mt-[2px] mb-2 text-2xs text-ink-2">{words}</p>
      {children}
    </section>
  );
}
