// Follows the changes of a folder, without letting the cluster store anything for that.

import { isInUse, pause } from './dom.js';
import { ask, url } from './api.js';
import { refresh, shortly } from './health.js';

/** @type {() => Promise<void>} */
let redraw = async () => {};

/** Shows a change that the user has made, on whichever page is open by now. */
export const changed = () => redraw();

/** @type {(left: AbortSignal, draw: () => Promise<void>) => void} */
export const drawOnChange = (left, draw) => {
  redraw = async () =>
    left.aborted ? undefined : draw().catch((failure) => (left.aborted ? undefined : Promise.reject(failure)));
};

/**
 * Draws a folder now, and again after changes. A large or busy one takes at most a tenth of the time.
 * @type {(prefix: string, left: AbortSignal, draw: () => Promise<void>) => Promise<void>}
 */
export const follow = async (prefix, left, draw) => {
  /**
   * Returns at once. Long polls would use up the six connections that a browser opens for all tabs together.
   * @type {(since: string, signal: AbortSignal) => Promise<{changes: unknown[], cursor: string} | null>}
   */
  const next = (since, signal) =>
    ask('GET', url('/kv:changes', { prefix, since, wait: '0s', durable: false }), undefined, { signal }).catch(
      () => null,
    );
  const timedDraw = async () => {
    // Before the list, so that nothing falls between the two.
    const page = await next('now', AbortSignal.timeout(1000));
    const began = performance.now();
    await draw();
    return { cursor: page?.cursor, rest: Math.max(page ? 1000 : 10_000, 10 * (performance.now() - began)) };
  };
  /** @type {{cursor?: string, rest: number}} */
  let last = await timedDraw();
  const check = async () => {
    const page = last.cursor ? await next(last.cursor, AbortSignal.any([left, shortly()])) : null;
    if (page?.changes.length === 0) last = { cursor: page.cursor, rest: 1000 };
    else if (!left.aborted && !isInUse()) {
      last = { cursor: undefined, rest: Math.max(5000, last.rest) };
      last = await timedDraw();
    }
  };
  (async () => {
    while (!left.aborted) {
      await pause(last.rest);
      if (!left.aborted && !document.hidden && !isInUse()) await refresh(left, check, 10_000 + last.rest);
    }
  })();
};
