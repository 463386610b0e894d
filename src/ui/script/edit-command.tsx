import { useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Action } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';
import { formatAction } from '../../scenario/actions/index.ts';
import { ActionForm } from '../actions/form/action-form.tsx';
import { formStrings } from '../actions/form/fields.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { editCommand, removeCommand } from '../state/command-edits.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

/** The form that changes the action and the time of one of the run's commands. */
export function EditCommand() {
  const page = usePage();
  const { store, controller } = page;
  const [{ editing, commands, frame, screen }] = useState(() => store.getState());
  const command = commands[editing ?? -1];
  if (editing === null || command === undefined || frame === null) return null;
  const { at: formerAt, ...former } = command;
  const close = () => {
    store.setState({ editing: null });
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`[data-command="${editing}"]`)?.focus());
  };
  const withClose = (act: () => Promise<unknown>) => () => {
    close();
    void act();
  };
  const save = (action: Action, at: SimTime) =>
    controller.intend(async (turn) => {
      // Do not check a command that moves to a later time: the unedited command would have run by then, and could cause a false refusal.
      const refusal =
        at > formerAt ? null : await newRefusal({ ...page, controller: turn }, action, former, at);
      if (refusal !== null) return refusal;
      const editResult = await editCommand(turn, editing, at, formatAction(action));
      return editResult.ok ? null : editResult.error;
    });
  const activeFault = frame.faults.find(
    ({ id, since }) => former.do === 'fault' && id === former.id && since === formerAt,
  );
  return (
    <ActionForm question={{ action: former }} at={formerAt} onSubmit={save} onClose={close}>
      {activeFault !== undefined && screen.kind !== 'builder' && (
        <Button onClick={withClose(() => applyClickedAction(controller, { do: 'heal', id: activeFault.id }))}>
          {formStrings().healNow}
        </Button>
      )}
      <Button onClick={withClose(() => removeCommand(controller, editing))}>
        {say.timeline.edit.remove}
      </Button>
    </ActionForm>
  );
}

/**
 * Returns why the engine would refuse the edited `action` just before `at`, or null. A refusal that the unedited action `former` also gets
 * is ignored, since another command at the same time may resolve it.
 */
async function newRefusal({ controller, engine, store }: Page, action: Action, former: Action, at: SimTime) {
  if (isDeepEqual(action, former)) return null;
  const { cursor } = store.getState();
  await controller.seek(Math.max(0, at - 1));
  const [refusal = null, before] = await engine.impossible([action, former]);
  await controller.seek(cursor);
  return isDeepEqual(refusal, before) ? null : refusal;
}
