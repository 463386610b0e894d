import { must } from '../../base/assert.ts';
import type { ReaderService } from './reader-service.ts';

/** Only a run with readers loads `reader-service.ts`. Whoever does hands its class over here. */
let provided: typeof ReaderService | undefined;

export function provideReaderService(service: typeof ReaderService): void {
  provided = service;
}

export function newReaderService(gcNoticeUs: number): ReaderService {
  return new (must(provided, 'the code for readers'))(gcNoticeUs);
}
