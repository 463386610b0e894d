import type { EntityRef } from '../../model/inspection.ts';

/**
 * Returns the visible elements that a caption points at: entities by their `data-ref`, and parts of a picture by one of their `data-parts`.
 * If two runs are side by side, only the run without the rule is searched.
 */
export function elementsNamed(screen: Element, refs: readonly EntityRef[]): Element[] {
  const picture = screen.querySelector('[data-side=broken]') ?? screen;
  const drawn = [...picture.querySelectorAll('[data-ref], [data-parts]')];
  const named = (ref: EntityRef) =>
    drawn.filter(
      (each) =>
        (each.getAttribute('data-ref') === ref ||
          each.getAttribute('data-parts')?.split(' ').includes(ref) === true) &&
        each.getBoundingClientRect().width > 0,
    );
  const elements = refs.flatMap(named);
  return elements.length > 0 ? elements : refs.flatMap(standInsOf).flatMap(named);
}

/** Returns the parts that represent a store in the pictures that have no row for it. */
function standInsOf(ref: EntityRef): EntityRef[] {
  const id = /^store:(\d+)$/.exec(ref)?.[1];
  if (id === undefined) return [];
  return [`clock:store-${id}`, `log:${id}`, `relay:${id}`, `write:store-${id}`, `process:store-${id}`];
}
