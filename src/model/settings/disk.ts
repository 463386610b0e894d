import { bytes, time } from './setting.ts';

/** The disk of each server. */
export const DISK = {
  /**
   * The least time that an fsync takes. Modelled: with the default of `fsyncJitterUs`, the median is 0.5 ms and p99 is 2.2 ms.
   */
  fsyncUs: time(200),
  /** The mean of a random time that is added to each fsync. Modelled: an exponential tail. */
  fsyncJitterUs: time(430),
  /** How fast a disk writes. Modelled: an NVMe volume of a cloud machine. */
  bytesPerS: bytes(500_000_000),
};
