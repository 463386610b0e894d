/**
 * Converts RGBA pixels to I420 planes in the limited range of BT.601. That is the only colour space that VP8 defines: a player such as
 * ffmpeg reads full-range values as limited too, and turns pale colours white. `width` and `height` must be even.
 */
export function limitedRangeI420(rgba: Uint8ClampedArray, width: number, height: number): Uint8ClampedArray {
  const pixelCount = width * height;
  const planes = new Uint8ClampedArray(1.5 * pixelCount);
  const chroma = new Float32Array(pixelCount / 2).fill(128);
  for (let i = 0; i < pixelCount; i++) {
    const [red, green, blue] = [
      (rgba[4 * i] ?? 0) / 255,
      (rgba[4 * i + 1] ?? 0) / 255,
      (rgba[4 * i + 2] ?? 0) / 255,
    ];
    const luma = 0.299 * red + 0.587 * green + 0.114 * blue;
    planes[i] = 16 + 219 * luma;
    // Each chroma sample is the mean of four pixels.
    const cbIndex = (Math.floor(i / width) >> 1) * (width / 2) + ((i % width) >> 1);
    const crIndex = cbIndex + pixelCount / 4;
    chroma[cbIndex] = (chroma[cbIndex] ?? 0) + (224 * (blue - luma)) / 1.772 / 4;
    chroma[crIndex] = (chroma[crIndex] ?? 0) + (224 * (red - luma)) / 1.402 / 4;
  }
  planes.set(chroma, pixelCount);
  return planes;
}
