// Shows items as a table or a grid, a page at a time, and lets the user sort, filter and select them.

import { h, show } from './dom.js';
import { attempt, badge, button, empty, iconButton } from './controls.js';
import { counted, number, size, time, visible } from './format.js';
import { icon } from './icons.js';
import { isMarker, kindOf, parentOf, sorted, timeOf } from './folder.js';
import { matcher } from './match.js';
import { Thumbnails } from './pictures.js';

/** @import {Child} from './dom.js' */
/** @import {Item, Order} from './folder.js' */

/**
 * @typedef {object} Behaviour
 * @property {string} folder what names leave out
 * @property {boolean} isDeleted
 * @property {(item: Item, content: Child) => HTMLElement} opener
 * @property {(item: Item) => boolean} isPublic
 * @property {(key: string) => Promise<Item['usage']>} measure a folder
 * @property {((items: Item[], areAll: boolean) => Child) | false} actions for a selection
 * @property {Record<string, (items: Item[]) => unknown>} shortcuts by key, for the selection or the item with the focus
 * @property {(text: string) => void} [search] below the folder
 * @property {(value: Value) => Child} [author] is shown beside the time
 * @property {() => Child} nothing is shown without items
 */

const PAGE_ITEMS = 100;

export class Listing {
  /** @type {Item[]} */
  #items = [];
  /** @type {Item[]} those that pass the filter */
  #matches = [];
  /** @type {Set<string>} */
  #chosen = new Set();
  /** @type {Order} */
  #order;
  #first = 0;
  /** The key from which Shift-click selects. */
  #anchor = '';
  /** The position on the page of the item that last had the focus. */
  #cursor = 0;
  #isComplete = false;
  #behaviour;
  #thumbnails;
  #tools = h('div.row');
  #body = h('div.stack');
  filter = h('input', { type: 'search', placeholder: 'Filter by name', 'aria-label': 'Filter by name' });
  element = h('div.stack', {}, h('div.row.apart.toolbar', {}, this.filter, this.#tools), this.#body);

  /**
   * @param {Behaviour} behaviour
   * @param {AbortSignal} left
   */
  constructor(behaviour, left) {
    this.#behaviour = behaviour;
    this.#thumbnails = new Thumbnails(left);
    this.#order = { column: behaviour.isDeleted ? 'time' : 'name', isDescending: behaviour.isDeleted };
    this.filter.addEventListener('input', () => this.#match(0));
    this.filter.addEventListener(
      'keydown',
      ({ key }) => key === 'Enter' && this.filter.value && behaviour.search?.(this.filter.value),
    );
    this.#body.addEventListener('focusin', () => {
      this.#cursor = Math.max(0, this.#focused());
    });
    addEventListener('keydown', (event) => this.#press(event), { signal: left });
  }

  /** The files that pass the filter, in their order. */
  files() {
    return this.#matches.flatMap((item) => item.value ?? []);
  }

  #rows() {
    return [...this.#body.querySelectorAll('tbody tr, .grid li')];
  }

  #focused() {
    return this.#rows().findIndex((row) => row.contains(document.activeElement));
  }

  /** @param {number} position on the page; the nearest item gets the focus */
  #focus(position) {
    const rows = this.#rows();
    const opener = rows[Math.max(0, Math.min(position, rows.length - 1))]?.querySelector('.item');
    if (opener instanceof HTMLElement) opener.focus();
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    if (
      event.altKey ||
      event.ctrlKey ||
      event.metaKey ||
      document.querySelector('dialog') ||
      (event.target === this.filter && event.key !== 'ArrowDown')
    )
      return;
    const [rows, position] = [this.#rows(), this.#focused()];
    const columns = rows.filter(
      (row) => row.getBoundingClientRect().top === rows[0].getBoundingClientRect().top,
    ).length;
    const step = {
      ArrowDown: columns,
      ArrowUp: -columns,
      ArrowRight: 1,
      ArrowLeft: -1,
      Home: -PAGE_ITEMS,
      End: PAGE_ITEMS,
    }[event.key];
    const items = this.#chosen.size || position < 0 ? this.#targets() : [this.#matches[this.#first + position]];
    const shortcut = this.#behaviour.shortcuts[event.key];
    if (step && (position >= 0 || event.key === 'ArrowDown')) this.#focus(position < 0 ? 0 : position + step);
    else if (shortcut && items.length && !event.repeat) attempt(this.#body, () => shortcut(items));
    else return;
    event.preventDefault();
  }

  /**
   * @param {Item[]} items
   * @param {boolean} isComplete false while more are being read; until then, not all can be selected
   */
  set(items, isComplete) {
    const measured = new Map(this.#items.filter((item) => item.usage).map((item) => [item.key, item.usage]));
    if (measured.size) items.forEach((item) => Object.assign(item, { usage: item.usage ?? measured.get(item.key) }));
    this.#items = sorted(items, this.#order);
    this.#isComplete = isComplete;
    this.#match(this.#first);
  }

  /** @param {number} first the position of the page to show */
  #match(first) {
    const text = this.filter.value;
    this.#matches = text ? this.#find(matcher(text)) : this.#items;
    // What the user cannot see must not be deleted.
    this.#chosen = new Set(this.#selection().map((item) => item.key));
    this.#first = first < this.#matches.length ? first : 0;
    this.#draw();
  }

  /** @param {(name: string) => boolean} matches a deleted folder that does not match gives way to its files that do */
  #find(matches) {
    /** @param {Item} item */
    const isWanted = (item) => matches(this.#name(item));
    /** @param {Item} item */
    const filesOf = ({ deleted = [] }) =>
      deleted.filter((value) => !isMarker(value)).map((value) => ({ key: value.key, value }));
    const found = this.#items.flatMap((item) => (isWanted(item) ? [item] : filesOf(item).filter(isWanted)));
    return this.#behaviour.isDeleted ? sorted(found, this.#order) : found;
  }

  #selection() {
    return this.#chosen.size ? this.#matches.filter((item) => this.#chosen.has(item.key)) : [];
  }

  /** The selection, without what is in a selected folder. A search can find both, and each must be changed once. */
  #targets() {
    const items = this.#selection();
    if (this.#behaviour.isDeleted) return items;
    const folders = new Set(items.filter((item) => !item.value).map((item) => item.key));
    /** @type {(key: string) => boolean} */
    const isInside = (key) => key !== '' && (folders.has(parentOf(key)) || isInside(parentOf(key)));
    return folders.size ? items.filter((item) => !isInside(item.key)) : items;
  }

  /** @param {Item} item */
  #name(item) {
    const name = item.key.slice(this.#behaviour.folder.length);
    return (item.value ? name : name.replace(/(?<=.)\/$/s, '')) || '(no name)';
  }

  #draw() {
    const { actions, isDeleted, nothing, search } = this.#behaviour;
    const hadFocus = this.element.contains(document.activeElement);
    const isGrid = !isDeleted && localStorage.getItem('view') === 'grid';
    const shown = this.#matches.slice(this.#first, this.#first + PAGE_ITEMS);
    /** @type {(view: 'list' | 'grid', label: string) => HTMLElement} */
    const choice = (view, label) =>
      iconButton(
        view,
        label,
        () => {
          localStorage.setItem('view', view);
          this.#draw();
        },
        { 'aria-pressed': String(isGrid === (view === 'grid')) },
      );
    show(
      this.#tools,
      actions && this.#chosen.size > 0
        ? [
            h('strong', {}, `${number(this.#chosen.size)} selected`),
            actions(this.#targets(), this.#isComplete && this.#chosen.size === this.#items.length),
          ]
        : [
            search && this.filter.value && button('Search all folders below', () => search(this.filter.value)),
            !isDeleted && h('div.switch', {}, choice('list', 'Show as list'), choice('grid', 'Show as grid')),
          ],
    );
    this.element.classList.toggle('bare', this.#items.length === 0);
    this.#thumbnails.keepOnly(isGrid ? shown : []);
    if (this.#items.length === 0) show(this.#body, nothing());
    else if (shown.length === 0)
      show(
        this.#body,
        empty(
          'file',
          'No name contains that',
          h('p', {}, search ? 'Press Enter to search all folders below this one.' : 'Change the filter.'),
        ),
      );
    else show(this.#body, isGrid ? this.#grid(shown) : this.#table(shown), this.#pager(shown.length));
    if (hadFocus && !this.element.contains(document.activeElement)) this.#focus(this.#cursor);
  }

  /** @type {(label: string, items: Item[], count: number, disabled?: boolean) => Child} */
  #checkbox = (label, items, count, disabled) =>
    this.#behaviour.actions &&
    h('input', {
      type: 'checkbox',
      'aria-label': label,
      disabled,
      checked: count === items.length,
      indeterminate: count > 0 && count < items.length,
      onclick: (/** @type {MouseEvent} */ event) => {
        const ends = [this.#anchor, items[0].key].map((key) => this.#matches.findIndex((item) => item.key === key));
        const range =
          event.shiftKey && items.length === 1 && ends[0] >= 0
            ? this.#matches.slice(Math.min(...ends), Math.max(...ends) + 1)
            : items;
        this.#anchor = items[0].key;
        range.forEach(({ key }) => (count === items.length ? this.#chosen.delete(key) : this.#chosen.add(key)));
        this.#draw();
      },
    });

  #selectAll() {
    return this.#checkbox('Select all', this.#matches, this.#chosen.size, !this.#isComplete);
  }

  /** @param {Item} item */
  #select(item) {
    return this.#checkbox(`Select ${this.#name(item)}`, [item], Number(this.#chosen.has(item.key)));
  }

  /** @type {(column: Order['column'], label: string) => HTMLElement} */
  #header = (column, label) => {
    const isActive = column === this.#order.column;
    return h(
      `th.${column}`,
      { 'aria-sort': isActive && (this.#order.isDescending ? 'descending' : 'ascending') },
      button(
        label,
        () => {
          this.#order = { column, isDescending: isActive ? !this.#order.isDescending : column !== 'name' };
          this.#first = 0;
          this.set(this.#items, this.#isComplete);
        },
        { className: 'text' },
      ),
    );
  };

  /** @param {string} key of a folder, whose item may be replaced meanwhile */
  async #measure(key) {
    const usage = await this.#behaviour.measure(key);
    const present = this.#items.find((item) => item.key === key);
    if (present) present.usage = usage;
    this.#draw();
  }

  /** @param {Item} item */
  #size(item) {
    if (item.value) return size(item.value.size);
    if (item.deleted) return size(item.usage?.bytes ?? 0);
    const label = item.usage ? size(item.usage.bytes) : 'Measure';
    return button(label, () => this.#measure(item.key), {
      className: item.usage ? 'text' : 'text dotted',
      title: item.usage && counted(item.usage.keys, 'object'),
      'aria-label': `Measure ${this.#name(item)}`,
      'aria-description': item.usage && label,
    });
  }

  /** @param {Item} item */
  #author(item) {
    const value = item.value ?? item.deleted?.[0];
    return value && this.#behaviour.author?.(value);
  }

  /** @param {Item[]} shown */
  #table(shown) {
    const { actions, opener, isPublic, isDeleted } = this.#behaviour;
    return h(
      'div.card.flush',
      {},
      h(
        'table.files',
        {},
        h(
          'thead',
          {},
          h(
            'tr',
            {},
            actions && h('td.check', {}, this.#selectAll()),
            this.#header('name', 'Name'),
            this.#header('size', 'Size'),
            this.#header('time', isDeleted ? 'Deleted' : 'Modified'),
          ),
        ),
        h(
          'tbody',
          {},
          shown.map((item) =>
            h(
              'tr',
              {},
              actions && h('td.check', {}, this.#select(item)),
              h(
                'td.name',
                {},
                opener(item, [
                  icon(kindOf(item)),
                  h('span', {}, visible(this.#name(item))),
                  isPublic(item) && badge('info', 'public'),
                  item.deleted && badge('neutral', counted(item.usage?.keys ?? 0, 'object')),
                ]),
              ),
              h('td.size', {}, this.#size(item)),
              h('td.time', {}, time(timeOf(item)), this.#author(item)),
            ),
          ),
        ),
      ),
    );
  }

  /** @param {Item[]} shown */
  #grid(shown) {
    return [
      this.#behaviour.actions && h('label.row.quiet', {}, this.#selectAll(), 'Select all'),
      h(
        'ul.grid',
        {},
        shown.map((item) =>
          h(
            'li.card.flush',
            {},
            this.#select(item),
            this.#behaviour.opener(item, [this.#thumbnails.of(item), h('span', {}, visible(this.#name(item)))]),
          ),
        ),
      ),
    ];
  }

  /** @param {number} count of the items on this page */
  #pager(count) {
    const all = this.#matches.length;
    /** @type {(label: string, first: number) => HTMLElement} */
    const turn = (label, first) =>
      button(
        label,
        () => {
          this.#first = first;
          this.#draw();
          scrollTo(0, 0);
        },
        { disabled: first < 0 || first >= all },
      );
    return h(
      'div.row.apart',
      {},
      h(
        'small',
        {},
        count < all && `${number(this.#first + 1)}–${number(this.#first + count)} of `,
        counted(all, 'item'),
        !this.#isComplete && ' so far',
      ),
      count < all &&
        h('div.row', {}, turn('Previous', this.#first - PAGE_ITEMS), turn('Next', this.#first + PAGE_ITEMS)),
    );
  }
}
