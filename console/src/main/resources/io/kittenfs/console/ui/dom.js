// Builds the elements of pages. Text from users is always a text node, never HTML.

/** @typedef {Node | string | null | undefined | false | Children} Child */
/** @typedef {Array<Child>} Children */
/** @typedef {Record<string, unknown>} Properties */

/**
 * @template {string} N
 * @typedef {N extends `${infer T}.${string}` ? Tag<T> : N extends keyof HTMLElementTagNameMap ? HTMLElementTagNameMap[N] : SVGElement} Tag
 */

const SVG = new Set(['svg', 'path']);

/** @type {(children: Children) => (Node | string)[]} */
const nodes = (children) => children.flatMap((child) => (Array.isArray(child) ? nodes(child) : child || []));

/**
 * Creates an element: h('td.number', {title: 'bytes'}, '12 kB'). What is null or false is left out.
 * @template {string} N
 * @param {N} name
 * @param {Properties} properties
 * @param {Children} children
 */
export function h(name, properties = {}, ...children) {
  const [tag, ...classes] = name.split('.');
  const element = SVG.has(tag)
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag);
  if (classes.length) element.setAttribute('class', classes.join(' '));
  element.append(...nodes(children));
  for (const [key, value] of Object.entries(properties)) {
    if (value === undefined || value === null || value === false) continue;
    if (key.startsWith('on')) element.addEventListener(key.slice(2), /** @type {EventListener} */ (value));
    else if (key === 'style') Object.assign(element.style, value);
    else if (key in element && !SVG.has(tag)) Object.assign(element, { [key]: value });
    else element.setAttribute(key, String(value));
  }
  return /** @type {Tag<N>} */ (element);
}

/** @param {string} id of an element of index.html */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {Element} control */
const nameOf = (control) => control.getAttribute('aria-label') ?? control.textContent;

/**
 * Replaces the content of an element. The focus goes to the new control with the same name, or to the page.
 * @param {Element} element
 * @param {Children} children
 */
export function show(element, ...children) {
  const focused = document.activeElement;
  const hadFocus = focused && focused !== element && element.contains(focused);
  element.replaceChildren(...nodes(children));
  if (!hadFocus) return;
  const same = [...element.querySelectorAll(`${focused.tagName}:not(:disabled)`)].find(
    (other) => nameOf(other) === nameOf(focused),
  );
  (same instanceof HTMLElement ? same : byId('page')).focus({ preventScroll: true });
}

/**
 * Shows new content, but keeps the elements that are the same, and with them a selection of text or a dialog's opener.
 * @param {Element} element
 * @param {Children} children
 */
export function update(element, ...children) {
  const next = nodes(children).map((node) => (typeof node === 'string' ? new Text(node) : node));
  const present = [...element.childNodes];
  /** @type {(old: Node, index: number) => boolean} a button with another label has another action */
  const fits = (old, index) =>
    old.isEqualNode(next[index]) ||
    (old instanceof Element && !old.matches('button') && old.cloneNode().isEqualNode(next[index].cloneNode()));
  if (present.length !== next.length || !present.every(fits)) return show(element, next);
  present.forEach((old, index) => old instanceof Element && update(old, [...next[index].childNodes]));
}

/** Whether new content would take a dialog's opener or a running action from the user. */
export const isInUse = () => Boolean(document.querySelector('dialog, [aria-busy=true]'));

/** @param {number} milliseconds */
export const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

/** Waits up to a second while a control is held down: replacing it would swallow the click. */
export async function released() {
  for (let waited = 0; waited < 1000 && document.querySelector('main :active'); waited += 50) {
    await pause(50);
  }
}

/**
 * Repeats a task until the user leaves a page, and while they see it.
 * @param {number} seconds
 * @param {AbortSignal} left
 * @param {() => Promise<unknown>} task
 */
export function every(seconds, left, task) {
  setTimeout(async () => {
    if (left.aborted) return;
    try {
      if (!document.hidden) await task();
    } finally {
      every(seconds, left, task);
    }
  }, seconds * 1000);
}
