// The login page, and what the user who logged in may do.

import {h} from './dom.js';
import {field, form} from './controls.js';
import {ask, hasStatus} from './api.js';

/** @type {(caller: Caller, right: string) => boolean} */
export const may = (caller, right) => caller.rights.some(own => own === right || own === 'admin' || own === `safe_${right}`);

/** @type {(caller: Caller, prefix: string) => boolean} */
export const covers = (caller, prefix) => !caller.prefixes.length || caller.prefixes.some(own => prefix.startsWith(own));

export function logOut() {
  sessionStorage.clear();
  location.replace('/ui');
}

/** @param {() => unknown} then runs after the login */
export function login(then) {
  const password = h('input', {type: 'password', autocomplete: 'current-password', required: true, autofocus: true});
  const user = h('input', {autocomplete: 'username', autocapitalize: 'none'});
  const submit = async () => {
    const pair = new TextEncoder().encode(`${user.value.trim()}:${password.value.trim()}`);
    const authorization = `Basic ${btoa(String.fromCharCode(...pair))}`;
    await ask('GET', '/whoami', undefined, {headers: {Authorization: authorization}}).catch(failure => {
      throw hasStatus(failure, 401) ? new Error('That is not valid here. It may be mistyped, expired or deleted.') : failure;
    });
    sessionStorage.clear();
    sessionStorage.setItem('authorization', authorization);
    await then();
  };
  return h('div.login.stack', {},
    h('img', {src: '/ui/kitten.svg', alt: '', width: 56, height: 56}),
    h('h1', {}, 'Log in to KittenFS'),
    h('div.card', {}, form([
      field('Token or password', password, [h('code', {}, 'kittenfs serve'), ' printed a token at its first start. The cluster’s secret works, too.']),
      field('User name', user, 'Only with a password.'),
    ], h('button.primary', {}, 'Log in'), submit)));
}
