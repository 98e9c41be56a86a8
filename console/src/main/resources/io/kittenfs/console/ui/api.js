// Sends requests to the node that served this page, with the credentials of this tab.

import { UNKNOWN, explain } from './advice.js';
import { ROOT, session } from './root.js';

/** @typedef {Record<string, string | number | boolean | null | undefined>} Parameters */
/** @typedef {{headers?: Record<string, string>, body?: string, signal?: AbortSignal}} Options */

/** A refused request; the message says what to do. */
export class Refusal extends Error {
  /**
   * @param {number} status 0 without an answer
   * @param {string} body of the answer
   * @param {boolean} isAboutFiles
   */
  constructor(status, body, isAboutFiles = true) {
    super(
      status === 413
        ? 'The object is larger than the proxy allows.'
        : `KittenFS ${status ? 'has failed' : 'does not answer'}. ${UNKNOWN}`,
    );
    this.status = status;
    this.exceedsQuota = false;
    try {
      const problem = JSON.parse(body);
      this.exceedsQuota = problem.reason === 'quota-exceeded';
      this.message = explain(status, problem, isAboutFiles) || this.message;
    } catch {
      // The answer did not come from KittenFS.
    }
  }
}

/** @type {(failure: unknown, status: number) => boolean} */
export const hasStatus = (failure, status) => failure instanceof Refusal && failure.status === status;

/**
 * Not a cookie, which the browser would also send to other ports of this host.
 * @returns {Record<string, string>}
 */
export function credentials() {
  const authorization = session.get('authorization');
  return { 'Kitten-Console': 'true', ...(authorization && { Authorization: authorization }) };
}

/** @type {(path: string, parameters: Parameters) => string} */
export const url = (path, parameters) =>
  `${path}?${new URLSearchParams(
    Object.entries(parameters)
      .filter(([, value]) => value !== undefined && value !== null)
      .map(([name, value]) => [name, String(value)]),
  )}`;

/** @type {(key: string, parameters?: Parameters) => string} */
export const valueOf = (key, parameters = {}) => url('/kv', { key, ...parameters });

/** @type {(method: string, path: string, options?: Options) => Promise<Response>} */
export const send = async (method, path, { headers, body, signal } = {}) => {
  const response = await fetch(ROOT + path, {
    method,
    body,
    signal,
    cache: 'no-store',
    headers: { Accept: 'application/json', ...credentials(), ...headers },
  }).catch(() => {
    throw method === 'GET' || method === 'HEAD'
      ? new Error('KittenFS does not answer. Is it running?')
      : new Refusal(0, '');
  });
  if (response.status === 401 && !headers?.Authorization) dispatchEvent(new Event('unauthenticated'));
  if (!response.ok)
    throw new Refusal(
      response.status,
      (await response.text()) || (method === 'HEAD' ? '{}' : ''),
      /^\/kv(?!:buckets)/.test(path),
    );
  return response;
};

/**
 * Sends a request and returns the JSON of its answer.
 * @param {string} method
 * @param {string} path
 * @param {object} [document]
 * @param {Options} options
 */
export async function ask(method, path, document, options = {}) {
  const response = await send(
    method,
    path,
    document
      ? { headers: { 'Content-Type': 'application/json', ...options.headers }, body: JSON.stringify(document) }
      : options,
  );
  return response.status === 204 ? null : response.json();
}

/**
 * Changes the keys below a prefix, and returns the totals. The status of that answer comes before any failure.
 * @type {<D extends 'deleted' | 'restored' | 'newly_locked'>(method: string, path: string, done: D) => Promise<FolderTotals & Record<D, number>>}
 */
export const changeFolder = async (method, path, done) => {
  const lines = await (await send(method, path)).text().catch(() => '{}');
  const last = JSON.parse(lines.trim().split('\n').at(-1) || '{}');
  if (!(done in last))
    throw new Error(
      `Only some objects may have been ${done.replace('_', ' ')}. ${last.status ? new Refusal(last.status, JSON.stringify(last)).message : 'Try again.'}`,
    );
  return last;
};

/**
 * The pages of a list. The first one is small, so that it shows soon.
 * @param {Parameters} parameters
 * @param {AbortSignal} [signal]
 */
export async function* pages(parameters, signal) {
  let after = null;
  do {
    /** @type {KeyPage} */
    const page = await ask('GET', url('/kv', { ...parameters, after, limit: after ? 5000 : 500 }), undefined, {
      signal,
    });
    yield page;
    after = page.next;
  } while (after);
}

/**
 * Runs an action for each item, four at a time. After a failure, waits for those that run and starts no more.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => Promise<unknown>} action
 */
export async function inParallel(items, action) {
  const queue = items.values();
  /** @type {unknown[]} */
  const failures = [];
  await Promise.all(
    Array.from({ length: 4 }, async () => {
      for (const item of queue) if (!failures.length) await action(item).catch((failure) => failures.push(failure));
    }),
  );
  if (failures.length) throw failures[0];
}
