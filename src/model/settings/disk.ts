import { bytesSetting, durationSetting } from './setting.ts';

/** The disk of each server. */
export const DISK_SETTINGS = {
  /** The minimum time that an fsync takes. Modeled: with the default of `fsyncJitterUs`, the median is 0.5 ms and p99 is 2.2 ms. */
  fsyncUs: durationSetting(200),
  /** The mean of a random time that is added to each fsync. Modeled: an exponential tail. */
  fsyncJitterUs: durationSetting(430),
  /** How fast a disk writes. Modeled: an NVMe volume of a cloud machine. */
  bytesPerS: bytesSetting(500_000_000),
};
