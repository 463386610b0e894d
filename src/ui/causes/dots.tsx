import { Check, X } from 'lucide-react';
import './causes.css';

export type Dot = 'yes' | 'no' | 'none';

/** The circles of a Count, one for each voter: yes, no, or empty for no answer. Whoever shows them also says them in words. */
export function Dots({ dots }: { dots: readonly Dot[] }) {
  return (
    <span className="cause-dots" aria-hidden="true">
      {dots.map((dot, voter) => (
        <i key={voter} data-dot={dot}>
          {dot === 'yes' && <Check />}
          {dot === 'no' && <X />}
        </i>
      ))}
    </span>
  );
}
