import { useUi } from '../../state/context.ts';

/** The document, the shown frame and its census; null while no imported cluster is shown. */
export function useCensus() {
  const { doc, frame } = useUi((state) => ({ doc: state.doc, frame: state.shown }));
  return doc === null || frame === null || frame.census === null
    ? null
    : { doc, frame, census: frame.census };
}
