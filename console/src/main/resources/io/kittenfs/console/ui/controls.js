// The controls and blocks that all pages share.

import { h, byId, show } from './dom.js';
import { message, number, reason, visible } from './format.js';
import { icon } from './icons.js';

/** @import {Child, Children, Properties} from './dom.js' */
/** @import {Icon} from './icons.js' */

const NAMES_SHOWN = 8;

/** Ctrl+Z undoes the last change or nothing. An earlier change keeps only its button. */
const endUndoShortcut = () => {
  for (const control of byId('notices').querySelectorAll('[aria-keyshortcuts]')) {
    control.removeAttribute('aria-keyshortcuts');
    control.removeAttribute('title');
  }
};

/**
 * Shows a message for a few seconds, or for a minute if it can be undone. One change has one message.
 * @param {string} text names what was changed
 * @param {() => Promise<unknown>} [undo] of the whole change; it stays on offer if it fails, so it must be repeatable
 * @param {string} [trouble] what has failed, or is left half done; then the message stays until it is dismissed
 */
export function notice(text, undo, trouble) {
  if (text || undo) endUndoShortcut();
  const failed = h('span.bad');
  /** @type {HTMLElement} */
  const line = h(
    'div.notice',
    {},
    h('p', {}, trouble && h('span.bad', {}, message(trouble), ' '), message(text)),
    undo &&
      button(
        'Undo',
        () => {
          clearTimeout(timer);
          failed.remove();
          return undo().then(
            () => line.remove(),
            (failure) => {
              show(failed, message(reason(failure)), ' ');
              line.querySelector('p')?.prepend(failed);
            },
          );
        },
        { title: 'Ctrl+Z', 'aria-keyshortcuts': 'Control+Z' },
      ),
    iconButton('close', 'Dismiss', () => line.remove()),
  );
  byId('notices').append(line);
  const timer = trouble ? undefined : setTimeout(() => line.remove(), undo ? 60_000 : 10_000);
}

/**
 * Shows a message until it is dismissed.
 * @param {string} text
 */
export const showFailure = (text) => notice('', undefined, text);

/**
 * Runs the action of a control, unless it is running, and shows a failure where the user looks.
 * @param {HTMLElement} control
 * @param {() => unknown} action
 */
export async function attempt(control, action) {
  if (control.ariaBusy === 'true') return;
  const alert = control.closest('form, dialog')?.querySelector('[role=alert]');
  control.ariaBusy = 'true';
  if (alert) show(alert);
  try {
    await action();
  } catch (failure) {
    if (alert?.isConnected && !alert.closest('dialog:not([open])')) show(alert, message(reason(failure)));
    else showFailure(reason(failure));
  } finally {
    control.ariaBusy = null;
  }
}

/** @type {(label: Child, action: () => unknown, properties?: Properties) => HTMLButtonElement} */
export const button = (label, action, properties = {}) => {
  const control = h('button', { type: 'button', ...properties }, label);
  control.addEventListener('click', () => attempt(control, action));
  return control;
};

/** @type {(name: Icon, label: string, action: () => unknown, properties?: Properties) => HTMLButtonElement} */
export const iconButton = (name, label, action, properties = {}) =>
  button(icon(name), action, { className: 'plain', 'aria-label': label, title: label, ...properties });

/** @type {(fields: Child, buttons: Child, action: () => unknown) => HTMLFormElement} */
export const form = (fields, buttons, action) => {
  const element = h('form.stack', {}, fields, h('p.bad', { role: 'alert' }), h('div.row.end', {}, buttons));
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    attempt(element, action);
  });
  return element;
};

/** @type {(label: string, control: Node, hint?: Child) => HTMLElement} */
export const field = (label, control, hint) =>
  h('label.field', {}, h('span', {}, label), control, hint && h('small', {}, hint));

/** @type {(label: string, control: Node) => HTMLElement} */
export const checkbox = (label, control) => h('label.row', {}, control, h('span', {}, label));

/** @type {(options: Record<string, string>, value?: string) => HTMLSelectElement} */
export const select = (options, value) =>
  h(
    'select',
    { value },
    Object.entries(options).map(([key, label]) => h('option', { value: key }, label)),
  );

/** @type {(box: HTMLDialogElement, mayClose: boolean) => void} also for Escape */
const setClosable = (box, mayClose) => box.setAttribute('closedby', mayClose ? 'closerequest' : 'none');

/** @param {HTMLDialogElement} box */
const isClosable = (box) => box.getAttribute('closedby') !== 'none';

/** @param {HTMLDialogElement} box */
const closeIfAllowed = (box) => isClosable(box) && box.close();

/** @type {(title: string, ...content: Children) => HTMLDialogElement} */
export const dialog = (title, ...content) => {
  const box = h('dialog', { 'aria-label': title });
  box.addEventListener('close', () => box.remove());
  // Not every browser knows the attribute.
  box.addEventListener('cancel', (event) => isClosable(box) || event.preventDefault());
  show(
    box,
    h(
      'div.stack',
      {},
      h(
        'div.row.apart.top',
        {},
        h('h2', {}, title),
        iconButton('close', 'Close', () => closeIfAllowed(box)),
      ),
      content,
      h('p.bad', { role: 'alert' }),
    ),
  );
  document.body.append(box);
  box.showModal();
  return box;
};

/**
 * Names what a question is about: a heading with the count, and the first keys. Nothing if there are none.
 * @type {(title: string, keys: string[], folder?: string, count?: number) => Child} the folder is left out of each key
 */
export const nameList = (title, keys, folder = '', count = keys.length) =>
  count > 0 &&
  h(
    'div',
    {},
    h('h3', {}, `${title}: ${number(count)}`),
    h(
      'ul.quiet',
      {},
      keys.slice(0, NAMES_SHOWN).map((key) => h('li', {}, visible(key.slice(folder.length) || '(the folder)'))),
      count > Math.min(keys.length, NAMES_SHOWN) && h('li', {}, '…'),
    ),
  );

/**
 * A question can open while the user types or clicks elsewhere. So a held key and the second click of a double click
 * press no button, and neither does a space before the user has moved to a button with Tab.
 * @type {(box: HTMLDialogElement, first: HTMLElement) => void}
 */
const ignoreStrayInput = (box, first) => {
  let hasMoved = false;
  box.addEventListener('keydown', (event) => {
    const isOnButton = event.target instanceof HTMLButtonElement;
    if (event.key === 'Tab') hasMoved = true;
    else if (event.key === 'Enter' && event.repeat) event.preventDefault();
    else if (isOnButton && event.key === ' ' && (event.repeat || !hasMoved)) event.preventDefault();
    else if (isOnButton && /^\S$/u.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) {
      hasMoved = false;
      first.focus();
    }
  });
  // Browsers press a button when the space is released.
  box.addEventListener('keyup', (event) => {
    if (event.key === ' ' && !hasMoved && event.target instanceof HTMLButtonElement) event.preventDefault();
  });
  box.querySelector('button.danger')?.addEventListener('click', (event) => {
    if (event instanceof MouseEvent && event.detail > 1) event.preventDefault();
  });
};

/**
 * Asks in a dialog, which stays open if the action fails. The default of a dangerous question is Cancel, and its title
 * or content names what it is about.
 * @param {{title: string, content: Child, label: string, isDangerous?: boolean, word?: string | false, action: (allowCancel: () => void) => unknown}} question
 *     with a word to type, if the action cannot be undone; then the content says so. While the action runs, the dialog
 *     cannot be cancelled, because the action would go on. An action that then stops calls allowCancel
 */
export function confirm({ title, content, label, isDangerous, word, action }) {
  const go = h(isDangerous ? 'button.danger' : 'button.primary', {}, label);
  const cancel = button('Cancel', () => closeIfAllowed(box));
  /** @type {HTMLDialogElement} */
  const box = dialog(
    title,
    form(
      [
        typeof content === 'string' ? h('p', {}, content) : content,
        word && field(`Type ${word} to continue`, h('input', { autocomplete: 'off', required: true, pattern: word })),
      ],
      [cancel, go],
      async () => {
        endUndoShortcut();
        setClosable(box, false);
        try {
          await action(() => setClosable(box, true));
        } finally {
          setClosable(box, true);
        }
        box.close();
      },
    ),
  );
  // Enter in a field sends the form, so a dangerous question begins in a field only if that must be filled first.
  const first = isDangerous
    ? ([...box.querySelectorAll('input')].find((input) => input.required && !input.value) ?? cancel)
    : (box.querySelector('input') ?? box.querySelector('select') ?? go);
  ignoreStrayInput(box, first);
  first.focus();
  return box;
}

/** @type {(text: string, name: string) => HTMLElement} */
export const copyable = (text, name) => {
  const block = h('pre', {}, text);
  /** @type {HTMLElement} */
  const copy = iconButton('copy', `Copy ${name}`, async () => {
    getSelection()?.selectAllChildren(block);
    // Pages without TLS have no navigator.clipboard.
    if (navigator.clipboard) await navigator.clipboard.writeText(text);
    else if (!document.execCommand('copy')) throw new Error('The text is selected. Copy it with Ctrl-C.');
    show(copy, icon('good'));
  });
  return h('div.copyable', {}, block, copy);
};

/** @type {(title: Child, ...actions: Children) => HTMLElement} */
export const heading = (title, ...actions) =>
  h('div.row.apart.heading', {}, h('h1', {}, title), h('div.row', {}, actions));

/** @type {(title: string, ...content: Children) => HTMLElement} */
export const card = (title, ...content) => h('section.card.stack', {}, h('h2', {}, title), content);

/** @type {(name: Icon, title: string, ...advice: Children) => HTMLElement} */
export const empty = (name, title, ...advice) => h('div.card.stack.empty', {}, icon(name), h('h2', {}, title), advice);

/** @type {(tone: string, ...label: Children) => HTMLElement} */
export const badge = (tone, ...label) => h(`span.badge.${tone}`, {}, label);

/** @type {(parts: [share: number, colour: string][]) => HTMLElement} */
export const bar = (parts) =>
  h(
    'div.bar',
    {},
    parts
      .filter(([share]) => share > 0)
      .map(([share, background]) => h('i', { style: { width: `${100 * share}%`, background } })),
  );

/** @type {(entries: [label: string, colour: string][]) => HTMLElement} */
export const legend = (entries) =>
  h(
    'div.legend',
    {},
    entries.map(([label, background]) => h('span', {}, h('i', { style: { background } }), label)),
  );

/**
 * A table whose rows become blocks on phones, in which each cell names its column.
 * @param {[label: string, kind?: 'name' | 'number' | 'actions'][]} columns
 * @param {Child[][]} rows
 */
export const table = (columns, rows) =>
  h(
    'div.card.flush',
    {},
    h(
      'table.blocks',
      {},
      h(
        'thead',
        {},
        h(
          'tr',
          {},
          columns.map(([label, kind]) =>
            h('th', { className: kind }, kind === 'actions' ? h('span.unseen', {}, label) : label),
          ),
        ),
      ),
      h(
        'tbody',
        {},
        rows.map((cells) =>
          h(
            'tr',
            {},
            cells.map((cell, index) =>
              h('td', { className: columns[index][1], 'data-label': columns[index][0] }, cell),
            ),
          ),
        ),
      ),
    ),
  );
