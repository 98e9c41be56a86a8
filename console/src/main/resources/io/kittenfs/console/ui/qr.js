// Draws a text as a QR code (ISO/IEC 18004): bytes, error correction L, versions 1 to 20.

import {h} from './dom.js';

/** For each version: error correction codewords per block, and the number of blocks. */
const BLOCKS = [[7, 1], [10, 1], [15, 1], [20, 1], [26, 1], [18, 2], [20, 2], [24, 2], [30, 2], [18, 4],
  [20, 4], [24, 4], [26, 4], [30, 4], [22, 6], [24, 6], [28, 6], [30, 6], [28, 7], [28, 8]];

/**
 * The capacity of a version in bytes: all modules that are not patterns.
 * @param {number} version
 */
function capacity(version) {
  let bits = (16 * version + 128) * version + 64;
  if (version >= 2) {
    const alignments = Math.floor(version / 7) + 2;
    bits -= (25 * alignments - 10) * alignments - 55;
    if (version >= 7) bits -= 36;
  }
  return Math.floor(bits / 8);
}

/** @param {number} version */
const dataBytes = version => capacity(version) - BLOCKS[version - 1][0] * BLOCKS[version - 1][1];

/**
 * The product of two elements of GF(256), the field that QR codes use.
 * @param {number} x
 * @param {number} y
 */
function times(x, y) {
  let product = 0;
  for (let bit = 7; bit >= 0; bit--) {
    product = (product << 1) ^ ((product >>> 7) * 0x11d);
    product ^= ((y >>> bit) & 1) * x;
  }
  return product;
}

/**
 * The error correction bytes of a block (Reed-Solomon).
 * @param {number[]} data
 * @param {number} length
 */
function correction(data, length) {
  const divisor = new Array(length - 1).fill(0).concat(1);
  for (let i = 0, root = 1; i < length; i++, root = times(root, 2)) {
    for (let j = 0; j < length; j++) {
      divisor[j] = times(divisor[j], root) ^ (j + 1 < length ? divisor[j + 1] : 0);
    }
  }
  const rest = new Array(length).fill(0);
  for (const byte of data) {
    const factor = byte ^ rest.shift();
    rest.push(0);
    divisor.forEach((value, i) => { rest[i] ^= times(value, factor); });
  }
  return rest;
}

/**
 * All bytes of a code, with interleaved blocks.
 * @param {number[]} bytes
 * @param {number} version
 */
function codewords(bytes, version) {
  const room = dataBytes(version);
  /** @type {number[]} */
  const bits = [];
  /** @type {(value: number, length: number) => void} */
  const add = (value, length) => {
    for (let i = length - 1; i >= 0; i--) bits.push((value >>> i) & 1);
  };
  add(4, 4);
  add(bytes.length, version < 10 ? 8 : 16);
  bytes.forEach(byte => add(byte, 8));
  add(0, Math.min(4, room * 8 - bits.length));
  add(0, (8 - (bits.length % 8)) % 8);
  for (let pad = 0xec; bits.length < room * 8; pad ^= 0xec ^ 0x11) add(pad, 8);
  const data = [];
  for (let i = 0; i < bits.length; i += 8) data.push(bits.slice(i, i + 8).reduce((all, bit) => all * 2 + bit, 0));
  const [errors, count] = BLOCKS[version - 1];
  const short = Math.floor(room / count);
  const blocks = [];
  for (let i = 0, begin = 0; i < count; i++) {
    const length = short + (i >= count - (room % count) ? 1 : 0);
    blocks.push(data.slice(begin, begin += length));
  }
  /** @type {number[]} */
  const out = [];
  for (let i = 0; i <= short; i++) blocks.forEach(block => { if (i < block.length) out.push(block[i]); });
  const corrections = blocks.map(block => correction(block, errors));
  for (let i = 0; i < errors; i++) corrections.forEach(block => out.push(block[i]));
  return out;
}

/**
 * The rows of modules; null when the text is too long.
 * @param {string} text
 */
function modules(text) {
  const bytes = [...new TextEncoder().encode(text)];
  const version = BLOCKS.findIndex((block, i) => bytes.length + (i < 9 ? 2 : 3) <= dataBytes(i + 1)) + 1;
  if (version === 0) return null;
  const width = version * 4 + 17;
  const dark = Array.from({length: width}, () => new Array(width).fill(false));
  const fixed = Array.from({length: width}, () => new Array(width).fill(false));
  /** @type {(x: number, y: number, value: boolean) => void} */
  const set = (x, y, value) => {
    if (x < 0 || y < 0 || x >= width || y >= width) return;
    dark[y][x] = value;
    fixed[y][x] = true;
  };
  for (let i = 0; i < width; i++) {
    set(6, i, i % 2 === 0);
    set(i, 6, i % 2 === 0);
  }
  for (const [left, top] of [[3, 3], [width - 4, 3], [3, width - 4]]) {
    for (let dy = -4; dy <= 4; dy++) {
      for (let dx = -4; dx <= 4; dx++) {
        const ring = Math.max(Math.abs(dx), Math.abs(dy));
        set(left + dx, top + dy, ring !== 2 && ring !== 4);
      }
    }
  }
  if (version >= 2) {
    const count = Math.floor(version / 7) + 2;
    const step = Math.ceil((width - 13) / (count * 2 - 2)) * 2;
    const places = [6];
    for (let place = width - 7; places.length < count; place -= step) places.splice(1, 0, place);
    places.forEach((x, i) => places.forEach((y, j) => {
      const isFinder = (i === 0 && j === 0) || (i === 0 && j === count - 1) || (i === count - 1 && j === 0);
      if (isFinder) return;
      for (let dy = -2; dy <= 2; dy++) {
        for (let dx = -2; dx <= 2; dx++) set(x + dx, y + dy, Math.max(Math.abs(dx), Math.abs(dy)) !== 1);
      }
    }));
  }
  // Error correction L and mask 0, then the version.
  let rest = 8;
  for (let i = 0; i < 10; i++) rest = (rest << 1) ^ ((rest >>> 9) * 0x537);
  const format = ((8 << 10) | rest) ^ 0x5412;
  /** @type {(value: number, i: number) => boolean} */
  const bit = (value, i) => ((value >>> i) & 1) === 1;
  for (let i = 0; i <= 5; i++) set(8, i, bit(format, i));
  set(8, 7, bit(format, 6));
  set(8, 8, bit(format, 7));
  set(7, 8, bit(format, 8));
  for (let i = 9; i < 15; i++) set(14 - i, 8, bit(format, i));
  for (let i = 0; i < 8; i++) set(width - 1 - i, 8, bit(format, i));
  for (let i = 8; i < 15; i++) set(8, width - 15 + i, bit(format, i));
  set(8, width - 8, true);
  if (version >= 7) {
    let check = version;
    for (let i = 0; i < 12; i++) check = (check << 1) ^ ((check >>> 11) * 0x1f25);
    const number = (version << 12) | check;
    for (let i = 0; i < 18; i++) {
      const [x, y] = [width - 11 + (i % 3), Math.floor(i / 3)];
      set(x, y, bit(number, i));
      set(y, x, bit(number, i));
    }
  }
  const content = codewords(bytes, version);
  let next = 0;
  for (let right = width - 1; right >= 1; right -= 2) {
    if (right === 6) right = 5;
    for (let step = 0; step < width; step++) {
      for (const x of [right, right - 1]) {
        const y = ((right + 1) & 2) === 0 ? width - 1 - step : step;
        if (fixed[y][x]) continue;
        const value = next < content.length * 8 && bit(content[next >>> 3], 7 - (next & 7));
        next++;
        dark[y][x] = value !== ((x + y) % 2 === 0);
      }
    }
  }
  return dark;
}

/**
 * The code as an SVG image; null when the text is too long.
 * @param {string} text
 */
export function qr(text) {
  const dark = modules(text);
  if (!dark) return null;
  const path = dark.flatMap((row, y) => row.map((on, x) => (on ? `M${x + 4} ${y + 4}h1v1h-1z` : ''))).join('');
  const width = dark.length + 8;
  return h('svg.qr', {viewBox: `0 0 ${width} ${width}`, role: 'img', 'aria-label': 'The link as a QR code'},
    h('path', {d: path, fill: '#000'}));
}
