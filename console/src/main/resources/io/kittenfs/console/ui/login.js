// The login page, and what the user who logged in may do.

import { h, show } from './dom.js';
import { button, field, form } from './controls.js';
import { ask, credentials, hasStatus } from './api.js';
import { message, reason } from './format.js';
import { finishLogin, isOffered, leaveForProvider } from './provider.js';
import { ROOT, session } from './root.js';

/** @type {Record<string, string>} */
const ACTION_OF_VERB = { list: 's3:ListBucket', get: 's3:GetObject', put: 's3:PutObject', delete: 's3:DeleteObject' };

/**
 * Whether the caller may do something with an object, or in a folder. Without either, whether they may do it anywhere.
 * @param {Caller} caller
 * @param {string} what list, get, put or delete; an action of a policy, such as s3:PutObjectTagging; or a right: read, write or admin
 * @param {string} [keyOrFolder]
 */
export function may(caller, what, keyOrFolder) {
  if (['read', 'write', 'admin'].includes(what))
    return caller.rights.some((own) => own === what || own === 'admin' || own === `safe_${what}`);
  /** @param {Actions} grant */
  const applies = ({ prefix, actions }) =>
    actions.includes(ACTION_OF_VERB[what] ?? what) && (keyOrFolder ?? prefix).startsWith(prefix);
  return caller.allowed.some(applies) && (keyOrFolder === undefined || !caller.denied.some(applies));
}

/** @type {(caller: Caller, keyOrFolder: string) => boolean} an object, or a folder with all that is in it */
export const mayDownload = (caller, key) =>
  may(caller, 'get', key) &&
  ((key !== '' && !key.endsWith('/')) ||
    (may(caller, 'list', key) &&
      !caller.denied.some(({ prefix, actions }) => prefix.startsWith(key) && actions.includes(ACTION_OF_VERB.get))));

/** @param {Caller} caller */
export const mayDestroy = (caller) => !caller.rights.includes('safe_write');

/** @type {(caller: Caller, prefix: string) => boolean} whether the caller may list all of a prefix */
export const covers = (caller, prefix) => may(caller, 'list', prefix);

/** @type {(caller: Caller, verb: string) => string[]} the prefixes that have a verb, except those inside others */
export const prefixesFor = (caller, verb) =>
  [...new Set(caller.allowed.map(({ prefix }) => prefix))]
    .filter((prefix) => may(caller, verb, prefix))
    .filter((own, _, all) => !all.some((other) => other !== own && own.startsWith(other)));

/** @type {(caller: Caller, prefix: string) => string[]} what the caller may list of a prefix, each key once */
export const prefixesWithin = (caller, prefix) =>
  covers(caller, prefix) ? [prefix] : prefixesFor(caller, 'list').filter((own) => own.startsWith(prefix));

/** Open tabs pass their login to a new one, so that nothing is kept once all are closed. Stored pages run no script that could listen. */
const tabs = new BroadcastChannel(`${ROOT}login`);

/** @param {string} [warning] for the login page */
function forget(warning) {
  session.clear();
  if (warning) session.set('warning', warning);
  location.replace(`${ROOT}/ui`);
}

tabs.addEventListener('message', ({ data }) => {
  const authorization = session.get('authorization');
  if (authorization && data === 'wanted') tabs.postMessage({ authorization });
  if (authorization && data === 'ended') forget('You have logged out in another tab.');
});

/** Ends the login at the store. The tabs forget it also if that fails, because the user may be leaving a shared computer. */
export async function logOut() {
  const headers = credentials();
  tabs.postMessage('ended');
  session.clear();
  forget(
    await ask('DELETE', '/ui/login/session', undefined, { headers, signal: AbortSignal.timeout(10_000) }).then(
      () => undefined,
      (failure) =>
        hasStatus(failure, 401)
          ? undefined
          : `This browser has forgotten your login, but the store may accept a copy of it for up to twelve hours. ${reason(failure)}`,
    ),
  );
}

/** @type {(user: string, password: string) => string} */
const basic = (user, password) =>
  `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`${user.trim()}:${password}`)))}`;

const WRONG_TOKEN = 'That is not valid here. It may be mistyped, expired or deleted.';

/** @type {(authorization: string, refusal?: string) => typeof ask} */
const askWith = (authorization, refusal) => (method, path, document) =>
  ask(method, path, document, { headers: { Authorization: authorization } }).catch((failure) => {
    throw refusal && hasStatus(failure, 401) ? new Error(refusal) : failure;
  });

/**
 * Spaces around a password are usually pasted by mistake, but they may be part of it.
 * @type {(name: string, password: string, refusal: string) => Promise<typeof ask>}
 */
const askAs = async (name, password, refusal) => {
  const exactly = askWith(basic(name, password), refusal);
  return password === password.trim()
    ? exactly
    : exactly('GET', '/whoami').then(
        () => exactly,
        () => askWith(basic(name, password.trim()), refusal),
      );
};

/** @param {Caller} caller */
export const isSignedOn = (caller) => caller.session?.kind === 'person';

export const newPassword = () =>
  h('input', { type: 'password', required: true, minLength: 8, maxLength: 256, autocomplete: 'new-password' });

/**
 * A session creates nothing that outlasts it. So such a form has this field, and sends its request with what is typed there.
 * @type {(caller: Caller) => {field: HTMLElement, ask: typeof ask}}
 */
export const ownPassword = (caller) => {
  const input = h('input', { type: 'password', autocomplete: 'current-password', required: true });
  return {
    field: field(
      isSignedOn(caller) ? 'A token from My keys' : 'Your password or token',
      input,
      'The console does not keep it.',
    ),
    ask: async (method, path, document) =>
      (await askAs(caller.session?.access_key ?? '', input.value, 'Your password or token is wrong.'))(
        method,
        path,
        document,
      ),
  };
};

/** @type {(caller: Caller) => {field?: HTMLElement, ask: typeof ask}} for a user's own keys and links. A user who has signed on has no password here */
export const asOwner = (caller) => (isSignedOn(caller) ? { ask } : ownPassword(caller));

/**
 * Forgets the login of this tab, if it has one, and asks the store why that has ended.
 * @param {() => unknown} then runs after the new login
 */
export function login(then) {
  const ended = session.get('authorization');
  session.clear();
  const password = h('input', { type: 'password', autocomplete: 'current-password', required: true });
  const user = h('input', { autocomplete: 'username', autocapitalize: 'none', required: true });
  /** @param {string} authorization */
  const enter = async (authorization) => {
    await askWith(authorization)('GET', '/whoami');
    if (!tabs.onmessage) return;
    tabs.onmessage = null;
    session.clear();
    session.set('authorization', authorization);
    await then();
  };
  const submit = async () => {
    const wrong = user.value ? 'The name or the password is wrong, or the user is disabled.' : WRONG_TOKEN;
    return enter(
      `Bearer ${(await (await askAs(user.value, password.value, wrong))('POST', '/ui/login/session')).token}`,
    );
  };
  const provider = h('div.stack');
  const refusal = h('p.bad', { role: 'alert' });
  /** @param {unknown} failure */
  const refuse = (failure) => show(refusal, reason(failure));
  isOffered().then(
    (offered) =>
      offered &&
      show(
        provider,
        button('Log in with single sign-on', () => leaveForProvider().catch(refuse), { className: 'primary' }),
        refusal,
      ),
  );
  finishLogin()
    .then((token) => (token ? enter(`Bearer ${token}`) : undefined))
    .catch(refuse);
  // If the other tab's login is no longer valid, the form stays.
  tabs.onmessage = ({ data }) => data.authorization && enter(data.authorization).catch(() => {});
  tabs.postMessage('wanted');
  const ways = h('div.stack');
  /** @param {boolean} isToken */
  const offer = (isToken) => {
    user.value = password.value = '';
    show(
      ways,
      h(
        'div.card',
        {},
        form(
          isToken
            ? field('Token', password, [
                h('code', {}, 'kittenfs serve'),
                ' printed one at its first start. The store’s secret works, too.',
              ])
            : [field('Name', user), field('Password', password)],
          h('button.primary', {}, 'Log in'),
          submit,
        ),
      ),
      button(isToken ? 'Use a name and a password' : 'Use a token', () => offer(!isToken), {
        className: 'text dotted',
      }),
    );
    ways.querySelector('input')?.focus();
  };
  offer(false);
  const warning = h('p.bad', { role: 'alert' }, session.get('warning'));
  session.clear('warning');
  if (ended) askWith(ended)('GET', '/whoami').catch((failure) => show(warning, message(reason(failure))));
  return h(
    'div.login.stack',
    {},
    h('img', { src: `${ROOT}/ui/kitten.svg`, alt: '', width: 56, height: 56 }),
    h('h1', {}, 'Log in to KittenFS'),
    warning,
    provider,
    ways,
  );
}
