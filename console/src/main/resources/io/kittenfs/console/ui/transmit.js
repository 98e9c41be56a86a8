// Sends the requests of uploads.

import { credentials } from './api.js';
import { ROOT } from './root.js';

/** @typedef {{headers: Record<string, string>, body?: Blob | string, signal: AbortSignal, progress?: (bytes: number) => void}} Transfer */

/** The uploads of this tab that hold or await each of the four connections for uploads. */
const lanes = [0, 0, 0, 0];

/**
 * Runs an upload on one of four connections, which all tabs share. That leaves two of the browser's six for pages.
 * Browsers offer locks only to pages from localhost or over TLS.
 * @type {(signal: AbortSignal, upload: () => Promise<unknown>) => Promise<unknown>}
 */
const inLane = (signal, upload) => {
  if (!navigator.locks) return upload();
  const lane = lanes.indexOf(Math.min(...lanes));
  lanes[lane]++;
  return navigator.locks.request(`kittenfs-upload-${lane}`, { signal }, upload).finally(() => lanes[lane]--);
};

/**
 * Sends a body and reports the progress, which fetch cannot. The status of the result is 0 without an answer.
 * @type {(method: string, path: string, transfer: Transfer) => Promise<XMLHttpRequest>}
 */
export const transmit = async (method, path, { headers, body, signal, progress }) => {
  const request = new XMLHttpRequest();
  request.open(method, ROOT + path);
  Object.entries({ ...credentials(), ...headers }).forEach(([name, text]) => request.setRequestHeader(name, text));
  const abort = () => request.abort();
  request.upload.onprogress = (event) => progress?.(event.loaded);
  const run = () =>
    new Promise((done) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', abort);
      request.onloadend = done;
      request.send(body);
    });
  await (body instanceof Blob ? inLane(signal, run) : run());
  signal.removeEventListener('abort', abort);
  return request;
};

/**
 * Browsers allow hashing only for pages from localhost or over TLS.
 * @param {Blob} blob
 */
export const sha256 = async (blob) =>
  globalThis.crypto?.subtle && new Uint8Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer()));
