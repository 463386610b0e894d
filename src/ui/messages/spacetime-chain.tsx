import type { SpaceTimeDiagramData, SpaceTimeItem } from '../../model/spacetime.ts';
import { processName } from '../base/server-name.ts';
import { say } from '../strings/index.ts';
import type { CausalRelations } from './causality.ts';
import { messageName } from './message-filter.ts';

/** The chain of causes from the root to the selected message. Each message in the chain is a button that goes to that message. */
export function CausalChainRow({
  diagram,
  causality,
  choose,
}: {
  diagram: SpaceTimeDiagramData;
  causality: CausalRelations;
  choose: (seq: number) => void;
}) {
  const items = new Map(diagram.items.map((item) => [item.seq, item]));
  const pendingBySeq = new Map(diagram.pending.map((message) => [message.seq, message]));
  const steps = causality.causes.map((seq) => {
    const item = items.get(seq);
    const message = item?.message ?? pendingBySeq.get(seq) ?? null;
    const work = item === undefined ? '' : workWords(item);
    const stepLabel =
      message === null
        ? work
        : say.spacetime.message(messageName(message), processName(message.from), processName(message.to));
    return { seq, words: stepLabel, isMessage: message !== null };
  });
  return (
    <div
      className="flex max-h-[44px] shrink-0 flex-wrap items-center gap-x-1 gap-y-[2px] overflow-y-auto border-t border-hairline px-[14px] py-[3px] text-2xs"
      aria-live="polite"
    >
      <span className="text-ink-3">{say.spacetime.causes}</span>
      {steps.map(({ seq, words, isMessage }, index) => (
        <span key={seq} className="flex items-center gap-1">
          {index > 0 && (
            <span aria-hidden="true" className="text-ink-3">
              →
            </span>
          )}
          {isMessage ? (
            <button
              type="button"
              className={`rounded-md px-[4px] py-[1px] hover:bg-shade ${index === steps.length - 1 ? 'font-semibold text-accent' : ''}`}
              onClick={() => choose(seq)}
            >
              {words}
            </button>
          ) : (
            <span className="px-[4px] text-ink-2">{words}</span>
          )}
        </span>
      ))}
      <span className="pl-2 text-ink-3">{say.spacetime.effects(causality.effects.size)}</span>
    </div>
  );
}

function workWords(item: SpaceTimeItem): string {
  if (item.type === 'message') return '';
  const workLabel = say.spacetime.work[item.type];
  return [processName(item.process), workLabel, item.label].filter((part) => part !== '').join(' · ');
}
