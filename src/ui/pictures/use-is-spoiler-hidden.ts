import type { PictureDetail } from '../../model/picture.ts';
import { useUi } from '../state/context.ts';
import { pictureOnScreen } from '../state/picture-on-screen.ts';

/** True if the chosen picture conceals this detail, such as Raft terms or timestamps. It also applies to two pictures side by side. */
export function useIsSpoilerHidden(spoiler: PictureDetail): boolean {
  return useUi((state) => pictureOnScreen(state)?.conceals?.includes(spoiler) === true);
}
