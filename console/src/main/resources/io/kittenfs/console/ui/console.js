// Shows the frame, and the page that the URL's fragment names.

import {h, byId, show, every} from './dom.js';
import {badge, button, empty, heading, iconButton} from './controls.js';
import {message, reason} from './format.js';
import {icon} from './icons.js';
import {ask, hasStatus} from './api.js';
import {ROOT, session} from './root.js';
import {isSignedOn, login, logOut, may} from './login.js';
import {verdict} from './health.js';
import {address} from './address.js';
import {files, deletedFiles, dropBox} from './files.js';
import {past} from './past.js';
import {buckets} from './buckets.js';
import {overview} from './overview.js';
import {workers} from './workers.js';
import {access, changePassword, ownKeys} from './access.js';

/**
 * @typedef {object} Visit
 * @property {HTMLElement} page
 * @property {Caller} caller
 * @property {string} path what follows the name of the page
 * @property {AbortSignal} left
 */

/** @type {{name: string, label?: string, icon: import('./icons.js').Icon, right: string, draw: (visit: Visit) => Promise<void>}[]} */
const PAGES = [
  {name: 'keys', label: 'Objects', icon: 'folder', right: 'read', draw: files},
  {name: 'past', icon: 'folder', right: 'read', draw: past},
  {name: 'deleted', label: 'Deleted', icon: 'trash', right: 'read', draw: deletedFiles},
  {name: 'buckets', label: 'Buckets', icon: 'archive', right: 'read', draw: buckets},
  {name: 'overview', label: 'Overview', icon: 'overview', right: 'read', draw: overview},
  {name: 'workers', label: 'Disks', icon: 'machine', right: 'admin', draw: workers},
  {name: 'access', label: 'Access', icon: 'key', right: 'admin', draw: access},
];

/** @type {(caller: Caller) => boolean} whoever has only some buckets can do nothing about machines */
const seesHealth = caller => may(caller, 'read') && caller.prefixes.length === 0;

/** @type {(caller: Caller) => typeof PAGES} */
const pagesOf = caller => [
  ...(may(caller, 'read') ? PAGES.filter(page => page.draw !== overview || seesHealth(caller))
    : /** @type {typeof PAGES} */ ([{name: 'send', label: 'Send files', icon: 'upload', right: 'write', draw: dropBox}])),
  ...(caller.user || isSignedOn(caller)
    ? /** @type {typeof PAGES} */ ([{name: 'my-keys', label: 'My keys', icon: 'key', right: may(caller, 'read') ? 'read' : 'write', draw: ownKeys}]) : []),
];

const main = byId('page');
const health = h('span');
let leaving = new AbortController();
let shown = '';

/** @type {Caller | null} */
let known = null;

async function checkHealth() {
  const {tone, label} = await ask('GET', '/').then(status => verdict(status.problems), () => ({tone: 'bad', label: 'No answer'}));
  show(health, h('a', {href: '#/overview'}, badge(`${tone}.dot`, label)));
}

/** @type {(caller: Caller, current: string) => void} */
const drawFrame = (caller, current) => show(byId('frame'),
  h('a.brand', {href: '#/'}, h('img', {src: `${ROOT}/ui/kitten.svg`, alt: '', width: 28, height: 28}), 'KittenFS'),
  h('nav', {'aria-label': 'Pages'}, pagesOf(caller).filter(page => page.label && may(caller, page.right)).map(page =>
    h('a', {href: `#/${page.name}`, 'aria-current': page.name === current && 'page'}, icon(page.icon), page.label))),
  h('div.account', {}, seesHealth(caller) && health,
    h('div.row', {}, h('a', {href: `${ROOT}/ui/manual`, target: '_blank'}, 'Manual'), h('small', {}, `Version ${caller.version}`)), session.get('authorization')
    && h('div.row.apart.top', {}, h('small', {}, caller.session?.kind === 'secret' ? 'Store secret' : caller.name), caller.user && iconButton('key', 'Change password', () => changePassword(caller.id ?? '', caller)), iconButton('logout', 'Log out', logOut))));

async function open() {
  leaving.abort();
  leaving = new AbortController();
  const left = leaving.signal;
  const {page: name, path, withoutFile} = address();
  shown = withoutFile;
  const page = h('div.page');
  document.querySelectorAll('dialog').forEach(box => box.close());
  show(main, page);
  try {
    /** @type {Caller} */
    const caller = known ??= await ask('GET', '/whoami');
    if (left.aborted) return;
    const wanted = pagesOf(caller).find(each => each.name === name) ?? pagesOf(caller)[0];
    drawFrame(caller, wanted.name);
    if (!may(caller, wanted.right)) throw new Error(`It needs a token with the permission ${wanted.right}. Log in with another one.`);
    if (seesHealth(caller)) {
      checkHealth();
      every(5, left, checkHealth);
    }
    await wanted.draw({page, caller, path: decodeURIComponent(path), left});
  } catch (failure) {
    if (hasStatus(failure, 401)) return;
    show(page, heading('KittenFS'), empty('bad', 'This page cannot be shown', h('p', {}, message(reason(failure))), button('Try again', open)));
  }
}

addEventListener('unauthenticated', () => {
  if (main.querySelector('.login')) return;
  known = null;
  leaving.abort();
  session.clear();
  document.querySelectorAll('dialog').forEach(box => box.close());
  show(byId('frame'));
  show(main, login(open));
  main.querySelector('input')?.focus();
});
addEventListener('hashchange', () => {
  if (address().withoutFile === shown) return;
  open();
  main.focus();
});
addEventListener('keydown', event => {
  const isTyping = event.target instanceof HTMLInputElement && event.target.type !== 'checkbox';
  if (event.key !== 'z' || !(event.ctrlKey || event.metaKey) || isTyping || document.querySelector('dialog')) return;
  event.preventDefault();
  [...byId('notices').querySelectorAll('button')].findLast(control => control.ariaKeyShortcuts)?.click();
});
// The page leaves room for the tray, so that it hides no control.
new ResizeObserver(([{target}]) => document.documentElement.style.setProperty('--tray', `${target.clientHeight}px`)).observe(byId('tray'));
open();
