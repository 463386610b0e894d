/**
 * Converts RGBA pixels to I420 planes in the limited range of BT.601. That is the only colour space that VP8 defines: a player such as
 * ffmpeg reads full-range values as limited too, and turns pale colours white. `width` and `height` must be even.
 */
export function limitedRangeI420(rgba: Uint8ClampedArray, width: number, height: number): Uint8ClampedArray {
  const pixels = width * height;
  const planes = new Uint8ClampedArray(1.5 * pixels);
  const chroma = new Float32Array(pixels / 2).fill(128);
  for (let i = 0; i < pixels; i++) {
    const [red, green, blue] = [
      (rgba[4 * i] ?? 0) / 255,
      (rgba[4 * i + 1] ?? 0) / 255,
      (rgba[4 * i + 2] ?? 0) / 255,
    ];
    const luma = 0.299 * red + 0.587 * green + 0.114 * blue;
    planes[i] = 16 + 219 * luma;
    // Each chroma sample is the mean of four pixels.
    const cb = (Math.floor(i / width) >> 1) * (width / 2) + ((i % width) >> 1);
    const cr = cb + pixels / 4;
    chroma[cb] = (chroma[cb] ?? 0) + (224 * (blue - luma)) / 1.772 / 4;
    chroma[cr] = (chroma[cr] ?? 0) + (224 * (red - luma)) / 1.402 / 4;
  }
  planes.set(chroma, pixels);
  return planes;
}
