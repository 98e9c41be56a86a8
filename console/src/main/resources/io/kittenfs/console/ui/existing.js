// Compares a file with the object that has its name.

import { url, valueOf } from './api.js';
import { PATIENCE_MS, sha256, toHex, transmit } from './transmit.js';

/** @import {Transfer} from './transmit.js' */

/**
 * @typedef {object} Existing an object; what cannot be found out about it is undefined
 * @property {Value} value
 * @property {boolean} [isSame] whether it has the bytes of the file
 * @property {boolean} [isBare] whether it has neither tags nor an expiry
 */

/** Browsers hash only what fits into memory. */
const MAX_HASHED_BYTES = 64 << 20;
const PIECE_BYTES = 8 << 20;

/** @type {(file: File, value: Value, transfer: Transfer) => Promise<boolean | undefined>} */
const hasSameBytes = async (file, value, { signal, progress }) => {
  if (file.size !== value.size) return false;
  const hash = file.size <= MAX_HASHED_BYTES && (await sha256(file));
  if (hash) return value.digest === `sha-256:${toHex(hash)}`;
  for (let start = 0; start < file.size; start += PIECE_BYTES) {
    const own = new Uint8Array(await file.slice(start, start + PIECE_BYTES).arrayBuffer());
    const { status, response } = await transmit('GET', valueOf(value.key), {
      headers: { 'If-Match': value.etag, Range: `bytes=${start}-${start + own.length - 1}` },
      signal,
      patience: PATIENCE_MS,
      responseType: 'arraybuffer',
      received: (bytes) => progress?.(start + bytes),
    });
    if ((status !== 206 && status !== 200) || response.byteLength !== own.length) return undefined;
    const stored = new Uint8Array(response);
    for (let index = 0; index < own.length; index++) if (own[index] !== stored[index]) return false;
  }
  return true;
};

/**
 * Returns undefined if there is no such object, or if the store does not say. A token that may only write cannot ask.
 * @type {(file: File, key: string, transfer: Transfer) => Promise<Existing | undefined>}
 */
export const findExisting = async (file, key, transfer) => {
  const asking = { headers: { Accept: 'application/json' }, signal: transfer.signal, patience: PATIENCE_MS };
  const list = await transmit('GET', url('/kv', { prefix: key, limit: 1 }), { ...asking, responseType: 'json' });
  /** @type {Value | undefined} */
  const value = list.response?.keys?.[0];
  if (value?.key !== key) return undefined;
  const isSame = await hasSameBytes(file, value, transfer);
  if (isSame) return { value, isSame };
  const head = await transmit('HEAD', valueOf(key), asking);
  const hasTags = ['Kitten-Tags', 'Kitten-Tags-Withheld'].some((name) => head.getResponseHeader(name));
  return { value, isSame, isBare: head.status === 200 && !hasTags && !value.expires_at };
};
