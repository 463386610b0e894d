import { ClipboardPaste } from 'lucide-react';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** The way from any story to one's own cluster. `compact`: in a full header it has words only on a wide page. */
export function PasteButton({ compact = false }: { compact?: boolean }) {
  const { store } = usePage();
  return (
    <button
      type="button"
      className={compact ? 'btn max-sm:hidden' : 'btn'}
      title={say.header.inspect}
      aria-haspopup="dialog"
      onClick={() => store.setState({ dialog: 'inspect' })}
    >
      <ClipboardPaste size={13} aria-hidden="true" />
      <span className={compact ? 'max-xl:sr-only' : 'max-md:sr-only'}>{say.header.inspect}</span>
    </button>
  );
}
