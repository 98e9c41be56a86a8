// Shows a stored file without running it. Text becomes a text node, and SVG an image, which has no scripts.
// The frame of a PDF loads the stored value itself, whose Content-Security-Policy forbids scripts.

import { h, show } from './dom.js';
import { size } from './format.js';
import { send, valueOf } from './api.js';
import { kindOf } from './folder.js';
import { linkToFile } from './links.js';
import { isPicture, picture } from './pictures.js';

const MAX_TEXT_BYTES = 256_000;

/** @param {string} why */
export const noPreview = (why) => h('p.well.quiet', {}, `No preview. ${why}`);

/**
 * The bytes decide what is text, since browsers and S3 programs store much of it under other types.
 * @param {Value} value
 */
async function text(value) {
  const response = await send(
    'GET',
    valueOf(value.key),
    value.size > MAX_TEXT_BYTES ? { headers: { Range: `bytes=0-${MAX_TEXT_BYTES - 1}` } } : {},
  );
  const bytes = new Uint8Array(await response.arrayBuffer());
  const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[String(bytes.slice(0, 2))] ?? 'utf-8';
  const start = new TextDecoder(encoding).decode(bytes.slice(0, MAX_TEXT_BYTES), { stream: true });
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

/** @type {(value: Value, caller: Caller) => Promise<import('./dom.js').Child>} */
export const preview = async (value, caller) => {
  const kind = kindOf({ key: value.key, value });
  const place = h('div.preview');
  const link = () => linkToFile(caller, value.key, '12h');
  const onerror = () => show(place, noPreview('This browser cannot read the format. Download the object.'));
  if (value.size === 0) return noPreview('The object is empty.');
  if (isPicture(value)) show(place, await picture(value, 1400));
  else if (kind === 'image') show(place, h('img', { alt: 'The picture', onerror, src: await link() }));
  else if (kind === 'video' || kind === 'audio')
    show(place, h(kind, { controls: true, preload: 'metadata', onerror, src: await link() }));
  else if (!/^application\/pdf(;|$)/i.test(value.content_type)) return text(value);
  else if (navigator.pdfViewerEnabled)
    show(place, h('iframe', { title: 'The document', referrerPolicy: 'no-referrer', src: await link() }));
  else onerror();
  return place;
};
