// Sends the requests of uploads, and repeats those that get no answer.

import { pause } from './dom.js';
import { credentials, hasStatus } from './api.js';
import { ROOT } from './root.js';

/**
 * @typedef {object} Transfer
 * @property {Record<string, string>} headers
 * @property {Blob | string} [body]
 * @property {AbortSignal} signal
 * @property {number} [patience] the request ends after so many milliseconds without a byte in either direction
 * @property {XMLHttpRequestResponseType} [responseType]
 * @property {(bytes: number) => void} [progress] of the body
 * @property {(bytes: number) => void} [received] of the answer
 */

export const PATIENCE_MS = 30_000;

/** Outlasts a restart. */
const OUTAGE_MS = 120_000;
const MIN_ATTEMPTS = 3;
const PAUSE_MS = 2000;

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
export const transmit = async (method, path, { headers, body, signal, patience, responseType, progress, received }) => {
  const request = new XMLHttpRequest();
  request.open(method, ROOT + path);
  request.responseType = responseType ?? '';
  Object.entries({ ...credentials(), ...headers }).forEach(([name, text]) => request.setRequestHeader(name, text));
  const abort = () => request.abort();
  let silence = 0;
  const watch = () => {
    clearTimeout(silence);
    if (patience) silence = setTimeout(abort, patience);
  };
  request.upload.onprogress = ({ loaded }) => {
    watch();
    progress?.(loaded);
  };
  request.onprogress = ({ loaded }) => {
    watch();
    received?.(loaded);
  };
  const run = () =>
    new Promise((done) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', abort);
      request.onloadend = done;
      watch();
      request.send(body);
    });
  await (body instanceof Blob ? inLane(signal, run) : run());
  clearTimeout(silence);
  signal.removeEventListener('abort', abort);
  // A file that has changed cannot be read, which the request reports like an outage.
  if (!request.status && body instanceof Blob) await body.slice(0, 1).arrayBuffer();
  return request;
};

/**
 * Repeats a request for two minutes while it is refused with one of some statuses. Each attempt gets more patience,
 * because a slow connection is silent, too, while its buffers drain.
 * @type {<T>(statuses: number[], signal: AbortSignal, attempt: (patience: number) => Promise<T>) => Promise<T>}
 */
export const persist = async (statuses, signal, attempt) => {
  let end;
  for (let count = 1; ; count++) {
    try {
      return await attempt(PATIENCE_MS * Math.min(count, MIN_ATTEMPTS));
    } catch (failure) {
      signal.throwIfAborted();
      end ??= Date.now() + OUTAGE_MS;
      const isOver = count >= MIN_ATTEMPTS && Date.now() >= end;
      if (isOver || !statuses.some((status) => hasStatus(failure, status))) throw failure;
    }
    await pause(PAUSE_MS);
  }
};

/** @param {Uint8Array} bytes */
export const toHex = (bytes) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Browsers allow hashing only for pages from localhost or over TLS.
 * @param {Blob} blob
 */
export const sha256 = async (blob) =>
  globalThis.crypto?.subtle && new Uint8Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer()));
