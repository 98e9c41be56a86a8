// Shows a stored file without running it. Text becomes a text node, and SVG an image, which has no scripts.
// The frame of a PDF loads the stored value itself, whose Content-Security-Policy forbids scripts.

import { h, show } from './dom.js';
import { reason, size } from './format.js';
import { send, valueOf } from './api.js';
import { kindOf } from './folder.js';
import { linkToFile } from './links.js';
import { isPicture, picture } from './pictures.js';

const MAX_TEXT_BYTES = 256_000;

/** The browsers of phones draw no larger canvas. */
const MAX_PIXELS = 4096;

const UNREADABLE = 'This browser cannot read the format. Download the object.';

/** @param {string} why */
export const noPreview = (why) => h('p.well.quiet', {}, `No preview. ${why}`);

/** @type {(value: Value, caller: Caller) => Promise<HTMLElement>} */
const pdf = async (value, caller) =>
  navigator.pdfViewerEnabled
    ? h(
        'div.preview.stage',
        {},
        h('iframe', {
          title: 'The document',
          referrerPolicy: 'no-referrer',
          src: await linkToFile(caller, value.key, '12h', 'pdf'),
        }),
      )
    : noPreview(UNREADABLE);

/**
 * The bytes decide what is text or a PDF, since browsers and S3 programs store many under other types.
 * @param {Value} value
 * @param {Caller} caller
 */
async function byContent(value, caller) {
  const response = await send(
    'GET',
    valueOf(value.key),
    value.size > MAX_TEXT_BYTES ? { headers: { Range: `bytes=0-${MAX_TEXT_BYTES - 1}` } } : {},
  );
  const bytes = new Uint8Array(await response.arrayBuffer());
  const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[String(bytes.slice(0, 2))] ?? 'utf-8';
  const start = new TextDecoder(encoding).decode(bytes.slice(0, MAX_TEXT_BYTES), { stream: true });
  if (start.startsWith('%PDF-')) return pdf(value, caller);
  if (start.includes('\0') || (start.includes('\ufffd') && kindOf({ key: value.key, value }) !== 'text'))
    return noPreview('Browsers cannot show this kind of file. Download it.');
  // Text without any valid sequence of UTF-8 is most likely Latin-1.
  const isLatin = encoding === 'utf-8' && start.includes('\ufffd') && !/[\u0080-\ufffc]/.test(start);
  const shown = isLatin ? new TextDecoder('windows-1252').decode(bytes.slice(0, MAX_TEXT_BYTES)) : start;
  return [
    h('pre.preview', { tabIndex: 0 }, shown),
    Math.max(value.size, bytes.length) > MAX_TEXT_BYTES &&
      h('small', {}, `These are the first ${size(MAX_TEXT_BYTES)}.`),
  ];
}

/**
 * Shows a picture as large as the stage. A click enlarges it around that point, at least to its own size.
 * @type {(stage: HTMLElement, image: HTMLCanvasElement | HTMLImageElement) => void}
 */
const showPicture = (stage, image) => {
  const zoom = h('button', { type: 'button', 'aria-label': 'Enlarge the picture', 'aria-pressed': 'false' }, image);
  zoom.addEventListener('click', ({ detail, clientX, clientY }) => {
    const { left, top, width, height } = stage.getBoundingClientRect();
    const [wide, high] =
      image instanceof HTMLImageElement ? [image.naturalWidth, image.naturalHeight] : [image.width, image.height];
    const fit = Math.min(width / wide, height / high);
    const scale = Math.max(1, 2 * fit);
    const enlarges = zoom.ariaPressed === 'false';
    zoom.ariaPressed = String(enlarges);
    zoom.style.width = enlarges ? `${wide * scale}px` : '';
    zoom.style.height = enlarges ? `${high * scale}px` : '';
    // The keyboard names no point.
    const [x, y] = detail ? [clientX - left - width / 2, clientY - top - height / 2] : [0, 0];
    stage.scrollTo(
      (stage.scrollWidth - width) / 2 + x * (scale / fit - 1),
      (stage.scrollHeight - height) / 2 + y * (scale / fit - 1),
    );
  });
  show(stage, zoom);
};

/** @type {(value: Value, caller: Caller) => Promise<import('./dom.js').Child>} */
export const preview = async (value, caller) => {
  const kind = kindOf({ key: value.key, value });
  const place = h(kind === 'audio' ? 'div.preview' : 'div.preview.stage');
  const link = () => linkToFile(caller, value.key, '12h');
  const onerror = () => place.replaceWith(noPreview(UNREADABLE));
  if (value.size === 0) return noPreview('The object is empty.');
  // The stage does not wait for its picture, so that the buttons below it stay where they are.
  if (isPicture(value))
    picture(value, MAX_PIXELS).then(
      (canvas) => showPicture(place, canvas),
      (failure) => place.replaceWith(noPreview(reason(failure))),
    );
  else if (kind === 'image') showPicture(place, h('img', { alt: 'The picture', onerror, src: await link() }));
  else if (kind === 'video' || kind === 'audio')
    show(place, h(kind, { controls: true, preload: 'metadata', onerror, src: await link() }));
  else return /^application\/pdf(;|$)/i.test(value.content_type) ? pdf(value, caller) : byContent(value, caller);
  return place;
};
