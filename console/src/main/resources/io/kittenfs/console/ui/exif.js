// Finds the small preview that cameras store near the start of a JPEG file, as Exif describes it.

/** A segment has at most 64 KiB, and only a short one precedes that of Exif. */
export const HEAD_BYTES = 66_000;

const [START, APP1, EXIF] = [0xffd8, 0xffe1, 0x45786966];
const [ORIENTATION, PREVIEW_OFFSET, PREVIEW_LENGTH] = [0x112, 0x201, 0x202];

/**
 * Throws if there is none.
 * @param {ArrayBuffer} head
 */
export function embeddedPreview(head) {
  const file = new DataView(head);
  if (file.getUint16(0) !== START) throw new Error('No JPEG');
  let segment = 2;
  while (file.getUint16(segment) !== APP1 || file.getUint32(segment + 4) !== EXIF)
    segment += 2 + file.getUint16(segment + 2);
  const tiff = new DataView(head, segment + 10);
  const isLittleEndian = tiff.getUint8(0) === 0x49;
  /** @param {number} pointer where the offset of a directory is */
  const directory = (pointer) => {
    const start = tiff.getUint32(pointer, isLittleEndian);
    const entries = Array.from(
      { length: start && tiff.getUint16(start, isLittleEndian) },
      (_, index) => start + 2 + 12 * index,
    );
    return {
      values: new Map(entries.map((entry) => [tiff.getUint16(entry, isLittleEndian), entry + 8])),
      end: start + 2 + 12 * entries.length,
    };
  };
  const ofPhoto = directory(4);
  const [offset, length] = [PREVIEW_OFFSET, PREVIEW_LENGTH].map((tag) =>
    tiff.getUint32(directory(ofPhoto.end).values.get(tag) ?? -1, isLittleEndian),
  );
  const orientation = ofPhoto.values.get(ORIENTATION);
  return {
    jpeg: new Blob([new Uint8Array(head, tiff.byteOffset + offset, length)]),
    orientation: orientation ? tiff.getUint16(orientation, isLittleEndian) : 1,
  };
}
