import { useState } from 'react';
import { useUi } from '../state/context.ts';

/** True once a run has been shown. Code that is loaded only after that does not compete with the engine's start. */
export function useHasFirstRunOpened(): boolean {
  const isOpen = useUi(({ frame }) => frame !== null);
  const [wasOpen, setWasOpen] = useState(isOpen);
  if (isOpen && !wasOpen) setWasOpen(true);
  return isOpen || wasOpen;
}
