// Shows stored pictures. They are drawn on a canvas: a blob: URL would give what users store the console's origin.

import { h, show } from './dom.js';
import { icon } from './icons.js';
import { send, valueOf } from './api.js';
import { HEAD_BYTES, embeddedPreview } from './exif.js';
import { kindOf } from './folder.js';

/** @import {Item} from './folder.js' */

const MAX_BYTES = 30 << 20;
const MAX_BYTES_WITHOUT_PREVIEW = 300_000;
const MAX_LOADING = 3;
const TILE_PIXELS = 400;

/** The matrix for each orientation of Exif. */
const TURNS = [
  [1, 0, 0, 1],
  [-1, 0, 0, 1],
  [-1, 0, 0, -1],
  [1, 0, 0, -1],
  [0, 1, 1, 0],
  [0, 1, -1, 0],
  [0, -1, -1, 0],
  [0, -1, 1, 0],
];

/** @param {Value} value */
export const isPicture = (value) =>
  kindOf({ key: value.key, value }) === 'image' &&
  /\/(png|jpeg|gif|webp|avif|bmp|octet-stream)/.test(value.content_type) &&
  value.size <= MAX_BYTES;

/** @param {Value} value */
const isJpeg = (value) =>
  /^image\/jpeg/.test(value.content_type) ||
  (/\.jpe?g$/i.test(value.key) && value.content_type.endsWith('/octet-stream'));

/** @type {(bytes: Blob, pixels: number, orientation?: number) => Promise<HTMLCanvasElement>} */
const draw = async (bytes, pixels, orientation = 1) => {
  const whole = await createImageBitmap(bytes);
  const scale = Math.min(1, pixels / Math.max(whole.width, whole.height));
  const [width, height] = [whole.width, whole.height].map((side) => Math.ceil(side * scale));
  const [a, b, c, d] = TURNS[orientation - 1] ?? TURNS[0];
  const canvas = h('canvas', a ? { width, height } : { width: height, height: width });
  const context = canvas.getContext('2d');
  if (context) {
    context.imageSmoothingQuality = 'high';
    context.setTransform(a, b, c, d, canvas.width / 2, canvas.height / 2);
    context.drawImage(whole, -width / 2, -height / 2, width, height);
  }
  whole.close();
  return canvas;
};

/** @type {(value: Value, pixels: number, signal?: AbortSignal) => Promise<HTMLCanvasElement>} */
export const picture = async (value, pixels, signal) =>
  draw(await (await send('GET', valueOf(value.key), { signal })).blob(), pixels);

/**
 * The preview inside a photo spares its download.
 * @type {(value: Value, signal: AbortSignal) => Promise<{bytes: Blob, orientation?: number}>}
 */
const sourceOfTile = async (value, signal) => {
  if (isJpeg(value) && value.size > MAX_BYTES_WITHOUT_PREVIEW) {
    const head = await (
      await send('GET', valueOf(value.key), { signal, headers: { Range: `bytes=0-${HEAD_BYTES - 1}` } })
    ).arrayBuffer();
    try {
      const { jpeg, orientation } = embeddedPreview(head);
      return { bytes: jpeg, orientation };
    } catch (failure) {
      if (!isPicture(value)) throw failure;
    }
  }
  return { bytes: await (await send('GET', valueOf(value.key), { signal })).blob() };
};

/** @param {Item} item */
const versionOf = (item) => `${item.value?.etag} ${item.key}`;

/** Loads the pictures of a grid while they are in view. To bound the memory, three are loaded at a time, one is decoded, and only tiles are kept. */
export class Thumbnails {
  /** @type {Map<string, HTMLElement>} */
  #places = new Map();
  /** @type {WeakMap<Element, Value>} */
  #values = new WeakMap();
  /** @type {Set<Element>} those in view that have no picture yet */
  #wanted = new Set();
  /** @type {Map<Element, AbortController>} */
  #loading = new Map();
  /** @type {Promise<unknown>} */
  #decoded = Promise.resolve();
  #observer;

  /** @param {AbortSignal} left */
  constructor(left) {
    this.#observer = new IntersectionObserver(
      (entries) => {
        entries.forEach(({ target, isIntersecting }) =>
          isIntersecting ? this.#wanted.add(target) : this.#drop(target),
        );
        this.#loadNext();
      },
      { rootMargin: '200px' },
    );
    left.addEventListener('abort', () => this.keepOnly([]));
  }

  /** @param {Element} place */
  #drop(place) {
    this.#wanted.delete(place);
    this.#loading.get(place)?.abort();
  }

  #loadNext() {
    for (const place of this.#wanted)
      if (this.#loading.size < MAX_LOADING && !this.#loading.has(place)) void this.#load(place);
  }

  /** @param {Element} place */
  async #load(place) {
    const stop = new AbortController();
    this.#loading.set(place, stop);
    try {
      const { bytes, orientation } = await sourceOfTile(/** @type {Value} */ (this.#values.get(place)), stop.signal);
      const drawn = this.#decoded.then(
        async () => stop.signal.aborted || show(place, await draw(bytes, TILE_PIXELS, orientation)),
      );
      this.#decoded = drawn.catch(() => {});
      await drawn;
    } catch {
      // One that cannot be read keeps its icon.
    }
    if (!stop.signal.aborted || place.querySelector('canvas')) {
      this.#observer.unobserve(place);
      this.#wanted.delete(place);
    }
    this.#loading.delete(place);
    this.#loadNext();
  }

  /** @param {Item} item */
  of(item) {
    let place = this.#places.get(versionOf(item));
    if (!place) {
      place = h('div.thumbnail', {}, icon(kindOf(item)));
      this.#places.set(versionOf(item), place);
      if (item.value && (isPicture(item.value) || isJpeg(item.value))) {
        this.#values.set(place, item.value);
        this.#observer.observe(place);
      }
    }
    return place;
  }

  /** @param {Item[]} items */
  keepOnly(items) {
    const wanted = new Set(items.map(versionOf));
    for (const [version, place] of this.#places) {
      if (wanted.has(version)) continue;
      this.#observer.unobserve(place);
      this.#drop(place);
      this.#places.delete(version);
    }
  }
}
