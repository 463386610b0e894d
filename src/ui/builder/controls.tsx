import { Minus, Plus, X } from 'lucide-react';
import { type ComponentProps, useEffect, useRef, useState } from 'react';
import { type ScenarioEdit, editRefusalOf } from '../../scenario/builder/edits.ts';
import { say } from '../strings/index.ts';
import { nextStepFrom, nearestStepIndex } from './value-steps.ts';
import { useBuilder } from './context.ts';

/** A button that makes one edit of the scenario. If the edit is impossible, the button stays visible and gives the reason on hover or click. */
export function EditButton({ edit, children, ...rest }: { edit: ScenarioEdit } & ComponentProps<'button'>) {
  const { scenario, session } = useBuilder();
  const isChosen = rest['aria-pressed'] === true;
  const refusal = isChosen ? null : editRefusalOf(scenario, edit);
  return (
    <button
      type="button"
      {...rest}
      aria-disabled={refusal !== null}
      title={refusal === null ? (rest.title ?? rest['aria-label']) : say.builder.why[refusal]}
      onClick={() => isChosen || session.edit(edit)}
    >
      {children}
    </button>
  );
}

export function RemoveButton({ edit, name }: { edit: ScenarioEdit; name: string }) {
  return (
    <EditButton edit={edit} className="builder-remove" aria-label={say.builder.remove(name)}>
      <X aria-hidden="true" />
    </EditButton>
  );
}

export function Toggle({ name, isOn, edit }: { name: string; isOn: boolean; edit: ScenarioEdit }) {
  return (
    <EditButton edit={edit} role="switch" aria-checked={isOn} className="builder-row builder-toggle">
      {name}
      <i />
    </EditButton>
  );
}

/** A number between a minus and a plus button. Without `steps` it counts by one. `label` distinguishes steppers with the same name. */
export function Stepper({
  name,
  label = name,
  value,
  steps,
  edit,
}: {
  name: string;
  label?: string;
  value: number;
  steps?: readonly number[];
  edit: (value: number) => ScenarioEdit;
}) {
  const next = (way: 1 | -1): ScenarioEdit =>
    edit((steps === undefined ? undefined : nextStepFrom(steps, value, way)) ?? value + way);
  return (
    <div className="builder-row">
      {name}
      <span className="builder-stepper" data-repeats="">
        <EditButton edit={next(-1)} aria-label={say.builder.fewer(label)}>
          <Minus aria-hidden="true" />
        </EditButton>
        <output className="num" aria-label={label}>
          {value}
        </output>
        <EditButton edit={next(1)} aria-label={say.builder.more(label)}>
          <Plus aria-hidden="true" />
        </EditButton>
      </span>
    </div>
  );
}

interface Sliding {
  readonly steps: readonly number[];
  readonly value: number;
  readonly edit: (value: number) => ScenarioEdit;
  readonly words: (value: number) => string;
}

/**
 * Returns the props of a range input over `steps`, and its formatted value. A drag makes one edit, when it ends. That takes the browser's
 * native `change` event, which React does not pass on.
 */
export function useSlider({ steps, value, edit, words }: Sliding) {
  const { session } = useBuilder();
  const ref = useRef<HTMLInputElement>(null);
  const [dragged, setDragged] = useState<number | null>(null);
  useEffect(() => {
    const input = ref.current;
    const commit = () => {
      const chosenValue = steps[Number(input?.value)] ?? value;
      if (chosenValue !== value) session.edit(edit(chosenValue));
      setDragged(null);
    };
    input?.addEventListener('change', commit);
    return () => input?.removeEventListener('change', commit);
  });
  const shownValue = dragged ?? value;
  const step = nearestStepIndex(steps, shownValue);
  const input: ComponentProps<'input'> = {
    ref,
    type: 'range',
    min: 0,
    max: steps.length - 1,
    value: step,
    'aria-valuetext': words(shownValue),
    onChange: ({ target, nativeEvent }) => {
      if (nativeEvent.type === 'input') setDragged(steps[Number(target.value)] ?? null);
    },
    // A drag that ends where it began fires no `change` event, so the dragged value is also cleared on blur.
    onBlur: () => setDragged(null),
  };
  return { input, shown: words(shownValue), share: step / (steps.length - 1) };
}

export function Slider({ name, ...sliding }: { name: string } & Sliding) {
  const { input, shown } = useSlider(sliding);
  return (
    <div className="builder-row builder-slider">
      {name}
      <b className="num">{shown}</b>
      <input {...input} aria-label={name} />
    </div>
  );
}
