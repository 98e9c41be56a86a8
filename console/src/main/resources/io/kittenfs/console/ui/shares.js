// Shared links: the dialog that creates one, and the page that lists and withdraws them.

import { h, show } from './dom.js';
import {
  badge,
  button,
  confirm,
  copyable,
  dialog,
  empty,
  field,
  form,
  heading,
  notice,
  select,
  table,
} from './controls.js';
import { day, time, visible } from './format.js';
import { ask, url } from './api.js';
import { ROOT } from './root.js';
import { pathOf } from './links.js';
import { asOwner, may, ownPassword } from './login.js';

const LINKS = '/tokens/links';

/** @type {(asker?: typeof ask) => Promise<SharedLink[]>} */
export const listLinks = (asker = ask) => asker('GET', LINKS);

/** @param {string} key */
const titleOf = (key) => `Share ${key.endsWith('/') ? 'the folder ' : ''}${visible(key) || 'all objects'}`;

/** @param {string} link */
async function qrCode(link) {
  if (['localhost', '127.0.0.1', '[::1]'].includes(location.hostname))
    return h('small', {}, 'It works on this machine only, because it names localhost.');
  // A long link has no code.
  const code = await ask('POST', '/ui/qr', undefined, { body: link }).catch(() => null);
  return (
    code &&
    h(
      'svg.qr',
      { viewBox: `0 0 ${code.size} ${code.size}`, role: 'img', 'aria-label': 'The link as a QR code' },
      h('path', { d: code.path, fill: '#000' }),
    )
  );
}

/** @type {(path: string, sentence: import('./dom.js').Child) => Promise<import('./dom.js').Child>} */
const present = async (path, sentence) => {
  const link = location.origin + ROOT + path;
  return [h('p', {}, sentence), copyable(link, 'the link'), await qrCode(link)];
};

/** @param {SharedLink} link with its URL */
const presentListed = ({ key, url: path = '', expires_at: end }) =>
  present(path, [
    `Anyone with this link can ${key.endsWith('/') ? 'download this folder, with all that is added,' : 'open it'} until `,
    time(end),
    '. You can withdraw it under Links.',
  ]);

/** @type {(caller: Caller, item: import('./folder.js').Item, isPublic: boolean) => Promise<unknown>} */
export const share = async (caller, { key, value }, isPublic) => {
  if (caller.kind === 'anybody' || isPublic) {
    return dialog(
      titleOf(key),
      await present(
        value ? pathOf(key) : url('/kv:zip', { prefix: key }),
        'Anyone who reaches this store can open this link.',
      ),
    );
  }
  const lifetime = select(
    { '1h': 'An hour', '12h': 'Up to twelve hours', '1d': 'A day', '7d': 'Seven days', '30d': '30 days' },
    '7d',
  );
  const own = asOwner(caller);
  const password = h('div', {}, own.field);
  const outlastsSession = () => lifetime.value.endsWith('d');
  lifetime.addEventListener('change', () => show(password, outlastsSession() && own.field));
  const place = h('div.stack');
  show(
    place,
    form([field('The link works for', lifetime), password], h('button.primary', {}, 'Create the link'), async () => {
      show(
        place,
        await presentListed(
          await (outlastsSession() ? own.ask : ask)('POST', LINKS, {
            key,
            method: value ? 'GET' : 'ZIP',
            ttl: lifetime.value,
          }),
        ),
      );
      place.querySelector('button')?.focus();
    }),
  );
  return dialog(titleOf(key), place);
};

/**
 * Shows a link again. A session learns no URL that outlasts it, so that needs the password.
 * @type {(link: SharedLink, caller: Caller) => Promise<unknown>}
 */
const showAgain = async (link, caller) => {
  if (link.suspended)
    return dialog(
      titleOf(link.key),
      h('p', {}, 'This link is suspended. It works again once the user who shared it is enabled and may read this.'),
    );
  if (link.url) return dialog(titleOf(link.key), await presentListed(link));
  const own = ownPassword(caller);
  const place = h('div.stack');
  show(
    place,
    form(own.field, h('button.primary', {}, 'Show the link'), async () => {
      const found = (await listLinks(own.ask)).find((other) => other.id === link.id);
      if (!found?.url) throw new Error('This link has ended.');
      show(place, await presentListed(found));
      place.querySelector('button')?.focus();
    }),
  );
  dialog(titleOf(link.key), place);
  return place.querySelector('input')?.focus();
};

/** @type {(link: SharedLink, draw: () => Promise<void>) => unknown} */
const withdraw = (link, draw) =>
  confirm({
    title: 'Withdraw the link',
    content: `This link to ${visible(link.key)} stops working for good. Other links keep working, and nothing is deleted.`,
    label: 'Withdraw',
    isDangerous: true,
    action: async () => {
      await ask('DELETE', `${LINKS}/${link.id}`);
      notice('Withdrew the link.');
      await draw();
    },
  });

/** @type {(links: SharedLink[], caller: Caller, draw: () => Promise<void>) => HTMLElement} */
export const linkTable = (links, caller, draw) =>
  table(
    [['Object or folder', 'name'], ['Shared by'], ['Created'], ['Last opened'], ['Expires'], ['Actions', 'actions']],
    links.map((link) => [
      h('div.row', {}, h('strong', {}, visible(link.key)), link.suspended && badge('warn', 'suspended')),
      link.shared_by ?? 'Store secret',
      time(link.created_at),
      day(link.last_used_on) ?? '–',
      time(link.expires_at),
      h(
        'div.row.end',
        {},
        button('Show', () => showAgain(link, caller), { 'aria-label': `Show the link to ${visible(link.key)}` }),
        button('Withdraw', () => withdraw(link, draw), { 'aria-label': `Withdraw the link to ${visible(link.key)}` }),
      ),
    ]),
  );

/** @param {import('./console.js').Visit} visit */
export async function sharedLinks({ page, caller }) {
  async function draw() {
    const links = await listLinks();
    show(
      page,
      heading('Shared links'),
      links.length
        ? linkTable(links, caller, draw)
        : empty(
            'link',
            'No shared links',
            h('p', {}, 'To make one, open an object or a folder under Objects, and press Share.'),
          ),
      h(
        'p.quiet',
        {},
        `URLs that a program has signed by itself are not listed. They end with the key that signed them.${may(caller, 'admin') ? ' Public folders are under Buckets.' : ''}`,
      ),
    );
  }
  await draw();
}
