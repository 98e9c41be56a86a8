// Shows stored pictures. They are drawn on a canvas: a blob: URL would give what users store the console's origin.

import {h, show} from './dom.js';
import {icon} from './icons.js';
import {send, valueOf} from './api.js';
import {HEAD_BYTES, embeddedPreview} from './exif.js';
import {kindOf} from './folder.js';

/** @import {Item} from './folder.js' */

const MAX_BYTES = 30 << 20;
const MAX_TILE_BYTES = 300_000;
const TILE_PIXELS = 400;

/** The matrix for each orientation of Exif. */
const TURNS = [[1, 0, 0, 1], [-1, 0, 0, 1], [-1, 0, 0, -1], [1, 0, 0, -1], [0, 1, 1, 0], [0, 1, -1, 0], [0, -1, -1, 0], [0, -1, 1, 0]];

/** @param {Value} value */
export const isPicture = value => /^image\/(png|jpeg|gif|webp|avif|bmp)/.test(value.content_type) && value.size <= MAX_BYTES;

/** @type {(bytes: Blob, pixels: number, orientation?: number) => Promise<HTMLCanvasElement>} */
const draw = async (bytes, pixels, orientation = 1) => {
  const whole = await createImageBitmap(bytes);
  const scale = Math.min(1, pixels / Math.max(whole.width, whole.height));
  const [width, height] = [whole.width, whole.height].map(side => Math.ceil(side * scale));
  const [a, b, c, d] = TURNS[orientation - 1] ?? TURNS[0];
  const canvas = h('canvas', a ? {width, height} : {width: height, height: width});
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
export const picture = async (value, pixels, signal) => draw(await (await send('GET', valueOf(value.key), {signal})).blob(), pixels);

/** @param {Value} value */
const hasTile = value => /^image\/jpeg/.test(value.content_type) || (isPicture(value) && value.size <= MAX_TILE_BYTES);

/** @type {(value: Value, signal: AbortSignal) => Promise<HTMLCanvasElement>} */
const tile = async (value, signal) => {
  if (value.size <= MAX_TILE_BYTES) return picture(value, TILE_PIXELS, signal);
  const head = await send('GET', valueOf(value.key), {signal, headers: {Range: `bytes=0-${HEAD_BYTES - 1}`}});
  const {jpeg, orientation} = embeddedPreview(await head.arrayBuffer());
  return draw(jpeg, TILE_PIXELS, orientation);
};

/** @param {Item} item */
const versionOf = item => `${item.value?.etag} ${item.key}`;

/** Loads the pictures of a grid when they come into view, three at a time. */
export class Thumbnails {
  /** @type {Map<string, HTMLElement>} */
  #places = new Map();
  /** @type {WeakMap<Element, Value>} */
  #values = new WeakMap();
  #observer;

  /** @param {AbortSignal} left */
  constructor(left) {
    const lanes = [0, 1, 2].map(() => Promise.resolve());
    let next = 0;
    this.#observer = new IntersectionObserver((entries, observer) => entries.filter(entry => entry.isIntersecting).forEach(({target}) => {
      const value = this.#values.get(target);
      const lane = next++ % lanes.length;
      observer.unobserve(target);
      lanes[lane] = lanes[lane].then(async () => {
        // One that cannot be read keeps its icon.
        if (value && target.isConnected) await tile(value, left).then(canvas => show(target, canvas), () => {});
      });
    }), {rootMargin: '200px'});
    left.addEventListener('abort', () => this.#observer.disconnect());
  }

  /** @param {Item} item */
  of(item) {
    let place = this.#places.get(versionOf(item));
    if (!place) {
      place = h('div.thumbnail', {}, icon(kindOf(item)));
      this.#places.set(versionOf(item), place);
      if (item.value && hasTile(item.value)) {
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
      this.#places.delete(version);
    }
  }
}
