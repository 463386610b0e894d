import { useEffect, useState } from 'react';
import { fail, type Result } from '../../base/result.ts';
import { formatMoment } from '../../model/time.ts';
import { anchorsAt, type Anchor, type Binding, type NoAnchor } from '../state/authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellEvent } from '../strings/index.ts';

export interface Offer extends Binding {
  readonly words: string;
}

export interface Bindings {
  /** The option that binds a caption to the playhead's time. */
  readonly moment: Offer;
  readonly events: readonly Offer[];
  /** Why there is no event to bind a caption to; null if there are some. */
  readonly whyNot: NoAnchor | null;
}

/** Returns the time and the events to which a caption can be bound at the playhead. Events are looked up only while the run is paused. */
export function useBindings(): Bindings {
  const { engine, store } = usePage();
  const { at, isMoving, selection, commands } = useUi((state) => ({
    at: Math.floor(state.shownAt),
    isMoving: state.playing || state.opening !== null,
    selection: state.selection,
    commands: state.commands,
  }));
  const [anchors, setAnchors] = useState<Result<readonly Anchor[], NoAnchor>>(fail('unselected'));
  useEffect(() => {
    if (isMoving) return undefined;
    let open = true;
    void anchorsAt(engine, store.getState()).then((found) => {
      if (open) setAnchors(found);
    });
    return () => {
      open = false;
    };
  }, [engine, store, at, isMoving, selection, commands]);
  return {
    moment: { on: { at }, at, words: say.author.atMoment(formatMoment(at)) },
    events: (anchors.ok ? anchors.value : []).map(({ event, ...binding }) => ({
      ...binding,
      words: say.author.atEvent(tellEvent(event), formatMoment(binding.at)),
    })),
    whyNot: anchors.ok ? null : anchors.error,
  };
}
