// Fields for sizes and times. The store reads them, as it does for the commands, and the field repeats the result.

import { h, show } from './dom.js';
import { field } from './controls.js';
import { reason } from './format.js';
import { ask, url } from './api.js';

/**
 * @typedef {object} Typed
 * @property {HTMLElement} field
 * @property {() => Promise<string>} read the value for a request; empty text for none
 * @property {(none: string) => Promise<string | undefined>} change the same, but undefined if the user has left it as it was
 */

/** @type {(kind: 'size' | 'days' | 'duration' | 'time', label: string, hint: string, properties?: import('./dom.js').Properties) => Typed} */
export const typed = (kind, label, hint, properties = {}) => {
  const input = h('input', { autocapitalize: 'none', autocomplete: 'off', ...properties });
  const echo = h('span', { 'aria-live': 'polite' }, hint);
  const read = async () => {
    const text = input.value;
    show(echo, hint);
    if (kind !== 'time' && (kind === 'size' ? /^\s*(none)?\s*$/i : /^\s*(none|never|forever|0)?\s*$/i).test(text))
      return '';
    const { value, understood } = await ask(
      'GET',
      url('/ui/read', { kind, text, zone: Intl.DateTimeFormat().resolvedOptions().timeZone }),
    ).catch((failure) => Promise.reject(new Error(`${label}: ${reason(failure)}`)));
    if (text === input.value) show(echo, `That is ${understood}.`);
    return value;
  };
  // What is half typed keeps the hint.
  input.addEventListener('input', () => read().catch(() => {}));
  return {
    field: field(label, input, echo),
    read,
    change: async (none) => (input.value === input.defaultValue ? undefined : (await read()) || none),
  };
};
