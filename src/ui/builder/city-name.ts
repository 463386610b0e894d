import { sentenceCase } from '../strings/format.ts';
import { sayLong } from '../strings/long.ts';

/** "City A" for a letter. Any other name is its author's choice. */
export function cityName(id: string): string {
  return id.length === 1 ? sayLong().layouts.city(id.toUpperCase()) : sentenceCase(id);
}
