import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';

/** While `isOn`, its children follow one animation frame late, so that a large update is spread over two frames. */
export function NextFrame({ isOn, children }: { isOn: boolean; children: ReactNode }) {
  const [shown, show] = useState(children);
  if (!isOn && shown !== children) show(children);
  useEffect(() => {
    // It is never cancelled: children that change in every frame would never be shown.
    if (isOn) requestAnimationFrame(() => show(children));
  }, [isOn, children]);
  return isOn ? shown : children;
}
