import type { Action } from '../../../model/command.ts';
import type { ActionFormRequest } from '../../offers/offer.ts';
import { applyClickedAction } from '../../state/apply-click.ts';
import { usePage } from '../../state/context.ts';
import { fetchActionRefusals } from '../check-offered-actions.ts';
import { storyNeedsTestWrite } from '../action-button-verbs.ts';
import { ActionForm } from './action-form.tsx';

/** A form that asks for the values of a new action, and then applies the action to the run like a clicked action button. */
export function NewActionForm({ question }: { question: ActionFormRequest }) {
  const page = usePage();
  const { store, controller } = page;
  const submit = (action: Action) =>
    controller.intend(async (turn) => {
      // Check with the engine first, so that a refusal shows in the form and not in a toast.
      const [refusal] = await fetchActionRefusals(page, [action]);
      if (refusal) return refusal;
      const sendsTestWrite = storyNeedsTestWrite(store.getState());
      const applyResult = await applyClickedAction(turn, action, { sendsTestWrite });
      return applyResult.ok ? null : applyResult.error;
    });
  return (
    <ActionForm question={question} onSubmit={submit} onClose={() => store.setState({ asking: null })} />
  );
}
