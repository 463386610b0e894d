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
  /** The playhead's moment. */
  readonly moment: Offer;
  readonly events: readonly Offer[];
  /** Why there are no events; null if there are some. */
  readonly whyNot: NoAnchor | null;
}

/** What a caption can be bound to at the playhead. Events are looked up while the run rests. */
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
