import { Lightbulb } from 'lucide-react';
import { useMemo } from 'react';
import { withDisplayNames } from '../../model/log.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { actionStatement } from '../../model/actions/index.ts';
import { useCheckedOfferedActions } from '../actions/check-offered-actions.ts';
import { offerOneClickAction } from '../offers/offer.ts';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import { usePage } from '../state/context.ts';
import { say, tell } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

/** A button for the action that the story suggests trying next. It is shown only while the action is possible. */
export function SuggestedActionButton({ text }: { text: string }) {
  const { controller } = usePage();
  const offers = useMemo(() => {
    const action = parseAction(text);
    return action.ok ? [offerOneClickAction('data', action.value, text, [])] : [];
  }, [text]);
  const suggestedAction = useCheckedOfferedActions(offers)?.find(
    ({ words, impossible }) => words === text && impossible === '',
  );
  if (suggestedAction === undefined) return null;
  return (
    <Button
      className="max-w-full text-left whitespace-normal"
      title={text}
      onClick={() => void applyActionKeepingScript(controller, suggestedAction.action)}
    >
      <Lightbulb size={13} className="shrink-0 text-accent" aria-hidden="true" />
      <span className="text-ink-3">{say.timeline.tryNext}</span>
      {withDisplayNames(tell(actionStatement(suggestedAction.action)))}
    </Button>
  );
}
