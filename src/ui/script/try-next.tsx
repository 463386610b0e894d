import { Lightbulb } from 'lucide-react';
import { useMemo } from 'react';
import { withStageNames } from '../../model/log.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { statementOf } from '../../model/actions/index.ts';
import { isPossible } from '../offers/possible.ts';
import { actInScript } from '../state/act-alone.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tell } from '../strings/index.ts';

/** What a story suggests to do, in words, as long as it can be done. */
export function TryNext({ text }: { text: string }) {
  const { controller } = usePage();
  const action = useMemo(() => parseAction(text), [text]);
  const frame = useUi((state) => state.shown);
  if (!action.ok || frame === null || !isPossible(frame, action.value)) return null;
  return (
    <button
      type="button"
      className="btn max-w-full text-left whitespace-normal"
      title={text}
      onClick={() => void actInScript(controller, action.value)}
    >
      <Lightbulb size={13} className="shrink-0 text-accent" aria-hidden="true" />
      <span className="text-ink-3">{say.timeline.tryNext}</span>
      {withStageNames(tell(statementOf(action.value)))}
    </button>
  );
}
