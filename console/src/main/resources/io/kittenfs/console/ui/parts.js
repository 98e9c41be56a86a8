// Uploads a large file in parts, so that each request fits through a proxy, and a failure costs only one part.

import { Refusal, credentials, hasStatus, url } from './api.js';
import { ROOT } from './root.js';
import { persist, sha256, toHex, transmit } from './transmit.js';

/** @import {Transfer} from './transmit.js' */

export const PART_BYTES = 8 << 20;

/** Fits through nginx with its defaults. */
export const MIN_PART_BYTES = 512 << 10;
const MAX_PARTS = 10_000;

/** A request is repeated after these statuses. */
const OUTAGES = [0, 408, 502, 503, 504];

/** @type {Record<string, number>} a completion that takes long reports its failure with the status 200 */
const LATE_FAILURES = { PreconditionFailed: 412, SlowDown: 503, InsufficientStorage: 507 };

/** @type {(answer: XMLHttpRequest, selector: string) => string} */
const textOf = (answer, selector) => answer.responseXML?.querySelector(selector)?.textContent ?? '';

/**
 * The answers are those of S3, except for the check of the token.
 * @param {XMLHttpRequest} answer
 */
function refusalOf(answer) {
  const code = textOf(answer, 'Error > Code');
  const problem = { detail: textOf(answer, 'Error > Message'), reason: code === 'QuotaExceeded' && 'quota-exceeded' };
  return new Refusal(
    answer.status === 200 ? (LATE_FAILURES[code] ?? 500) : answer.status,
    code ? JSON.stringify(problem) : answer.responseText,
  );
}

/**
 * The browser names no charset for text.
 * @param {File} file
 */
async function typeOf(file) {
  const start = new TextDecoder().decode(await file.slice(0, 512).arrayBuffer(), { stream: true });
  return file.type.startsWith('text/') && !start.includes('\ufffd')
    ? `${file.type}; charset=utf-8`
    : file.type || 'application/octet-stream';
}

export class UploadInParts {
  #file;
  #key;
  #partBytes = PART_BYTES;

  /** @type {string | null} */
  #id = null;

  /** @type {string[]} of the stored parts */
  #etags = [];
  #storedBytes = 0;

  /**
   * @param {File} file
   * @param {string} key
   */
  constructor(file, key) {
    this.#file = file;
    this.#key = key;
  }

  /**
   * Stores the file. After a failure, another call goes on with the first part that is missing.
   * @param {Transfer} transfer with the conditions for the whole file
   */
  async store(transfer) {
    const { headers, signal } = transfer;
    const size = { 'X-Amz-Mp-Object-Size': String(this.#file.size) };
    try {
      this.#id ??= await this.#send(
        'POST',
        { headers: { 'Content-Type': await typeOf(this.#file), ...size }, signal },
        (answer) => textOf(answer, 'UploadId'),
      );
      addEventListener('pagehide', this.discard);
      while (this.#storedBytes < this.#file.size) await this.#storePart(transfer);
      const parts = this.#etags.map(
        (etag, index) => `<Part><PartNumber>${index + 1}</PartNumber><ETag>${etag}</ETag></Part>`,
      );
      const body = `<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`;
      await this.#send(
        'PUT',
        { headers: { ...headers, 'Amz-Sdk-Invocation-Id': this.#id, ...size }, body, signal },
        (answer) => textOf(answer, 'CompleteMultipartUploadResult > ETag'),
      );
      this.#forget();
    } catch (failure) {
      if (!hasStatus(failure, 404)) throw failure;
      this.#forget();
      throw new Error('the store no longer has its first parts', { cause: failure });
    }
  }

  /** @param {Transfer} transfer */
  async #storePart({ signal, progress }) {
    const start = this.#storedBytes;
    const least = Math.max(MIN_PART_BYTES, Math.ceil((this.#file.size - start) / (MAX_PARTS - this.#etags.length)));
    const body = this.#file.slice(start, start + Math.max(least, this.#partBytes));
    const hash = await sha256(body);
    const headers = { 'X-Amz-Content-Sha256': hash ? toHex(hash) : 'UNSIGNED-PAYLOAD' };
    try {
      this.#etags.push(
        await this.#send(
          'PUT',
          { headers, body, signal, progress: (bytes) => progress?.(start + bytes) },
          (answer) => answer.getResponseHeader('ETag'),
          this.#etags.length + 1,
        ),
      );
      this.#storedBytes += body.size;
    } catch (failure) {
      if (!hasStatus(failure, 413) || body.size <= least) throw failure;
      this.#partBytes = Math.floor(body.size / 4);
    }
  }

  /**
   * @param {string} method
   * @param {Transfer} transfer
   * @param {(answer: XMLHttpRequest) => string | null} resultOf finds what only a success has
   * @param {number} [partNumber]
   */
  #send(method, transfer, resultOf, partNumber) {
    return persist(OUTAGES, transfer.signal, async (patience) => {
      const answer = await transmit(method, this.#path(partNumber), { ...transfer, patience });
      const result = answer.status === 200 && resultOf(answer);
      if (!result) throw refusalOf(answer);
      return result;
    });
  }

  /** @param {number} [partNumber] */
  #path(partNumber) {
    return url('/ui/uploads', { key: this.#key, uploadId: this.#id, partNumber });
  }

  #forget() {
    removeEventListener('pagehide', this.discard);
    [this.#id, this.#etags, this.#storedBytes] = [null, [], 0];
  }

  /** Frees the space of the stored parts. If that fails, they expire. */
  discard = () => {
    if (this.#id)
      fetch(ROOT + this.#path(), { method: 'DELETE', headers: credentials(), keepalive: true }).catch(() => {});
    this.#forget();
  };
}
