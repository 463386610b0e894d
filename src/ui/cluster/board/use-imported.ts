import { useUiFields } from '../../state/context.ts';

/** Returns the scenario, the shown frame and that frame's counts of real Regions; null while no imported cluster is shown. */
export function useImportedCluster() {
  const { scenario, shown: frame } = useUiFields('scenario', 'shown');
  return scenario === null || frame === null || frame.census === null
    ? null
    : { scenario, frame, counts: frame.census };
}
