import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/** Returns a city's display name: "City A" for a one-letter id, or else the id that the author chose, capitalized. */
export function cityName(id: string): string {
  return id.length === 1 ? say.layouts.city(id.toUpperCase()) : sentenceCase(id);
}
