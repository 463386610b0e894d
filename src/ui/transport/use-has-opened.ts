import { useState } from 'react';
import { useUi } from '../state/context.ts';

/** True from the moment when a run has been shown. What is fetched only then does not compete with the engine's start. */
export function useHasOpened(): boolean {
  const isOpen = useUi(({ phase, opening }) => phase !== 'loading' && opening === null);
  const [wasOpen, setWasOpen] = useState(isOpen);
  if (isOpen && !wasOpen) setWasOpen(true);
  return isOpen || wasOpen;
}
