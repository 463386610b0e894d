import type { ReactNode } from 'react';
import { copyText } from '../base/clipboard.ts';
import type { Page } from '../state/page.ts';
import { say } from '../strings/index.ts';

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

/** Copies `text`, and says in a toast whether that worked. */
export async function copyAndTell(
  controller: Page['controller'],
  text: string,
  copied: string,
): Promise<void> {
  if (await copyText(text)) controller.toast('info', copied);
  else controller.toast('problem', say.sharing.clipboard);
}
