// The page Access, on which admins see all users and tokens, and the certificate that clients must trust.

import { h, show } from './dom.js';
import { button, card, copyable, empty, heading, table } from './controls.js';
import { day } from './format.js';
import { icon } from './icons.js';
import { ask } from './api.js';
import { linkTo } from './address.js';
import { badges, certificate, createToken, isSignedOnUser, rightsOf, tokenTable } from './tokens.js';
import { addUser } from './new-user.js';
import { userPage } from './user.js';

/** @param {Token} token */
const isUser = (token) => token.kind === 'user' || isSignedOnUser(token);

/** @type {(user: Token, all: Token[]) => string | undefined} the last day on which the user, or one of their keys, was used */
const lastUseOf = (user, all) =>
  all
    .filter((token) => token === user || token.account?.parent === user.id)
    .flatMap((token) => token.last_used_on ?? [])
    .sort()
    .at(-1);

/** @type {(users: Token[], all: Token[], caller: Caller) => HTMLElement} */
const userTable = (users, all, caller) =>
  table(
    [['User', 'name'], ['May'], ['Last used'], ['Actions', 'actions']],
    users.map((user) => [
      h('div.row', {}, h('strong', {}, user.name), badges(user, caller)),
      rightsOf(user),
      day(lastUseOf(user, all)) ?? '–',
      h('a.button', { href: linkTo(user.id, 'access'), 'aria-label': `Manage ${user.name}` }, 'Manage'),
    ]),
  );

/** @param {import('./console.js').Visit} visit */
export async function access(visit) {
  const { page, caller, path } = visit;
  if (caller.kind === 'anybody') {
    return show(
      page,
      heading('Access'),
      empty(
        'key',
        'This store needs no token',
        h(
          'p',
          {},
          'Anyone who reaches it has full access, and S3 programs may use any keys. For users and tokens, restart it with an admin’s name and password:',
        ),
        copyable('KITTEN_ROOT_USER=admin KITTEN_ROOT_PASSWORD=… kittenfs serve', 'the command'),
      ),
    );
  }
  if (path) return userPage(visit);
  async function draw() {
    /** @type {Token[]} */
    const all = await ask('GET', '/tokens');
    const users = all.filter(isUser);
    // A user's keys are on that user's page.
    const tokens = all.filter((token) => !isUser(token) && !users.some((user) => user.id === token.account?.parent));
    show(
      page,
      heading(
        'Access',
        button('Add a user', () => addUser(caller, draw)),
        button([icon('plus'), 'New token'], () => createToken(all, caller, draw), { className: 'primary' }),
      ),
      h('h2', {}, 'Users'),
      users.length
        ? userTable(users, all, caller)
        : h('p.quiet', {}, 'A user logs in here with a name and a password, and sees only their buckets.'),
      h('h2', {}, 'Tokens'),
      tokens.length
        ? tokenTable(tokens, caller, draw)
        : h('p.quiet', {}, 'Give each program a token of its own. It comes with keys for S3.'),
      caller.has_ca &&
        card(
          'Certificate',
          h('p', {}, 'This store has its own certificate authority. Programs need its certificate to connect.'),
          h('div', {}, certificate()),
        ),
    );
  }
  await draw();
}
