// Shows stored pictures. They are drawn on a canvas: a blob: URL would give what users store the console's origin.

import {h, show} from './dom.js';
import {icon} from './icons.js';
import {send, valueOf} from './api.js';
import {kindOf} from './folder.js';

/** @import {Item} from './folder.js' */

const MAX_BYTES = 30 << 20;

/** @param {Value} value */
export const isPicture = value => /^image\/(png|jpeg|gif|webp|avif|bmp)/.test(value.content_type) && value.size <= MAX_BYTES;

/** @type {(value: Value, pixels: number, signal?: AbortSignal) => Promise<HTMLCanvasElement>} */
export const picture = async (value, pixels, signal) => {
  const whole = await createImageBitmap(await (await send('GET', valueOf(value.key), {signal})).blob());
  const scale = Math.min(1, pixels / Math.max(whole.width, whole.height));
  const canvas = h('canvas', {width: Math.ceil(whole.width * scale), height: Math.ceil(whole.height * scale)});
  const context = canvas.getContext('2d');
  if (context) {
    context.imageSmoothingQuality = 'high';
    context.drawImage(whole, 0, 0, canvas.width, canvas.height);
  }
  whole.close();
  return canvas;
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
        if (value && target.isConnected) await picture(value, 400, left).then(canvas => show(target, canvas), () => {});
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
      if (item.value && isPicture(item.value)) {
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
