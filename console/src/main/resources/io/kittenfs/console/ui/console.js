// Shows the frame, and the page that the URL's fragment names.

import { h, byId, show, every, update } from './dom.js';
import { badge, button, empty, heading, iconButton } from './controls.js';
import { message, reason, visible } from './format.js';
import { icon } from './icons.js';
import { ask, hasStatus } from './api.js';
import { ROOT, session } from './root.js';
import { isSignedOn, login, logOut, may, prefixesWithin } from './login.js';
import { shortly, verdict } from './health.js';
import { address, linkTo } from './address.js';
import { files, deletedFiles } from './files.js';
import { dropBox, uploadOnly } from './send.js';
import { past } from './past.js';
import { buckets } from './buckets.js';
import { overview } from './overview.js';
import { workers } from './workers.js';
import { access } from './access.js';
import { sharedLinks } from './shares.js';
import { ownKeys } from './tokens.js';
import { changePassword } from './user.js';

/**
 * @typedef {object} Visit
 * @property {HTMLElement} page
 * @property {Caller} caller
 * @property {string} path what follows the name of the page
 * @property {AbortSignal} left
 */

/** @type {(caller: Caller) => boolean} a user with only some buckets can do nothing about disks */
const seesHealth = (caller) => may(caller, 'read') && caller.prefixes.length === 0;

/** @type {(right: string) => (caller: Caller) => boolean} */
const holders = (right) => (caller) => may(caller, right);

/** @param {Visit} visit */
const noBuckets = async ({ page }) =>
  show(
    page,
    heading('Objects'),
    empty('folder', 'You may not list any bucket', h('p', {}, 'Ask an admin of this store to give you one.')),
  );

/** @type {(draw: (visit: Visit) => Promise<void>) => typeof draw} a folder that the user may not list is not empty */
const ifListable = (draw) => async (visit) => {
  const { page, caller, path } = visit;
  if (prefixesWithin(caller, path).length) return draw(visit);
  if (draw === files && may(caller, 'put', path)) return location.replace(linkTo(path, 'send'));
  return show(
    page,
    heading(visible(path) || 'Objects'),
    empty('key', 'You may not see what is here', h('p', {}, 'Ask an admin of this store for access.')),
  );
};

/** @type {{name: string, label?: string, icon: import('./icons.js').Icon, isFor: (caller: Caller) => boolean, draw: (visit: Visit) => Promise<void>}[]} */
const PAGES = [
  { name: 'keys', label: 'Objects', icon: 'folder', isFor: holders('list'), draw: ifListable(files) },
  {
    name: 'send',
    label: 'Send files',
    icon: 'upload',
    isFor: (caller) => uploadOnly(caller).length > 0,
    draw: dropBox,
  },
  {
    name: 'nothing',
    label: 'Objects',
    icon: 'folder',
    isFor: (caller) => !may(caller, 'list') && !may(caller, 'put'),
    draw: noBuckets,
  },
  { name: 'past', icon: 'folder', isFor: holders('read'), draw: ifListable(past) },
  {
    name: 'deleted',
    label: 'Deleted',
    icon: 'trash',
    isFor: holders('s3:ListBucketVersions'),
    draw: ifListable(deletedFiles),
  },
  {
    name: 'links',
    label: 'Links',
    icon: 'link',
    isFor: (caller) => caller.kind !== 'anybody' && may(caller, 'get'),
    draw: sharedLinks,
  },
  { name: 'buckets', label: 'Buckets', icon: 'archive', isFor: holders('list'), draw: buckets },
  { name: 'overview', label: 'Overview', icon: 'overview', isFor: seesHealth, draw: overview },
  { name: 'workers', label: 'Disks', icon: 'machine', isFor: holders('admin'), draw: workers },
  { name: 'access', label: 'Access', icon: 'key', isFor: holders('admin'), draw: access },
  {
    name: 'my-keys',
    label: 'My keys',
    icon: 'key',
    isFor: (caller) => Boolean(caller.user) || isSignedOn(caller),
    draw: ownKeys,
  },
];

/** @param {Caller} caller */
const pagesOf = (caller) => PAGES.filter((page) => page.isFor(caller));

const main = byId('page');
const health = h('span');
let leaving = new AbortController();
let shown = '';

async function checkHealth() {
  const { tone, label } = await ask('GET', '/', undefined, { signal: shortly() }).then(
    (status) => verdict(status.problems),
    () => ({ tone: 'bad', label: 'No answer' }),
  );
  update(health, h('a', { href: '#/overview' }, badge(`${tone}.dot`, label)));
}

/** @type {(caller: Caller, current: string) => void} */
const drawFrame = (caller, current) =>
  show(
    byId('frame'),
    h(
      'a.brand',
      { href: '#/' },
      h('img', { src: `${ROOT}/ui/kitten.svg`, alt: '', width: 28, height: 28 }),
      'KittenFS',
    ),
    h(
      'nav',
      { 'aria-label': 'Pages' },
      pagesOf(caller)
        .filter((page) => page.label)
        .map((page) =>
          h(
            'a',
            { href: `#/${page.name}`, 'aria-current': page.name === current && 'page' },
            icon(page.icon),
            page.label,
          ),
        ),
    ),
    h(
      'div.account',
      {},
      seesHealth(caller) && health,
      h(
        'div.row',
        {},
        h('a', { href: `${ROOT}/ui/manual`, target: '_blank' }, 'Manual'),
        h('small', {}, `Version ${caller.version}`),
      ),
      session.get('authorization') &&
        h(
          'div.row.apart.top',
          {},
          h('small', {}, caller.session?.kind === 'secret' ? 'Store secret' : caller.name),
          caller.user && iconButton('key', 'Change password', () => changePassword(caller.id ?? '', caller)),
          iconButton('logout', 'Log out', logOut),
        ),
    ),
  );

async function open() {
  leaving.abort();
  leaving = new AbortController();
  const left = leaving.signal;
  const { page: name, path, withoutFile } = address();
  shown = withoutFile;
  const page = h('div.page');
  document.querySelectorAll('dialog').forEach((box) => box.close());
  show(main, page);
  try {
    /** @type {Caller} an admin may have changed the rights since the last page */
    const caller = await ask('GET', '/whoami');
    if (left.aborted) return;
    const wanted = pagesOf(caller).find((each) => each.name === name) ?? pagesOf(caller)[0];
    drawFrame(caller, wanted.name);
    if (seesHealth(caller)) checkHealth();
    await wanted.draw({ page, caller, path: decodeURIComponent(path), left });
  } catch (failure) {
    if (hasStatus(failure, 401)) return;
    show(
      page,
      heading('KittenFS'),
      empty('bad', 'This page cannot be shown', h('p', {}, message(reason(failure))), button('Try again', open)),
    );
  }
}

addEventListener('unauthenticated', () => {
  if (main.querySelector('.login')) return;
  leaving.abort();
  document.querySelectorAll('dialog').forEach((box) => box.close());
  // An undo is only for the user who has made the change.
  document.querySelectorAll('.notice:has(button:not(.plain))').forEach((line) => line.remove());
  show(byId('frame'));
  show(main, login(open));
  main.querySelector('input')?.focus();
});
addEventListener('hashchange', () => {
  if (address().withoutFile === shown) return;
  open();
  main.focus();
});
addEventListener('keydown', (event) => {
  const isTyping = event.target instanceof HTMLInputElement && event.target.type !== 'checkbox';
  if (event.key !== 'z' || !(event.ctrlKey || event.metaKey) || isTyping || document.querySelector('dialog')) return;
  event.preventDefault();
  [...byId('notices').querySelectorAll('button')].findLast((control) => control.ariaKeyShortcuts)?.click();
});
// The page leaves room for the tray, so that it hides no control.
new ResizeObserver(([{ target }]) =>
  document.documentElement.style.setProperty('--tray', `${target.clientHeight}px`),
).observe(byId('tray'));
// The frame outlasts a page that fails to open.
every(5, new AbortController().signal, async () => health.isConnected && checkHealth());
open();
