// Counts writes and kills workers. Only the demo has this page.

import { h, byId, show } from '../ui/dom.js';
import { button } from '../ui/controls.js';
import { number } from '../ui/format.js';
import { ask } from '../ui/api.js';

/** @typedef {{acknowledged: number, compared: number, lost: number, longest_pause_ms: number}} Writes */
/** @typedef {{console: string, writes: Writes, workers: {port: number, running: boolean}[]}} State */

const PAUSE_MS = 500;
const page = byId('page');

/**
 * Builds the page and returns a function that updates it. Buttons stay, so that no click is missed.
 * @param {State} first
 * @returns {(now: State) => void}
 */
function build(first) {
  /** @type {(name: string, text: (writes: Writes) => string) => {name: string, text: typeof text, value: HTMLElement}} */
  const figure = (name, text) => ({ name, text, value: h('div.figure') });
  const figures = [
    figure('acknowledged writes', (writes) => number(writes.acknowledged)),
    figure('read back', (writes) => number(writes.compared)),
    figure('lost', (writes) => number(writes.lost)),
    figure('longest pause', (writes) => `${number(writes.longest_pause_ms)} ms`),
  ];
  const rows = first.workers.map(({ port }) => ({
    state: h('td'),
    kill: button('Kill it', () => ask('POST', `/kill/${port}`), { className: 'danger' }),
    port,
  }));
  show(
    page,
    h('h1', {}, 'Kill a worker'),
    h(
      'p',
      {},
      'This cluster keeps three copies of each value. It is written to all the time, and each acknowledged write is read back a few seconds later.',
    ),
    h(
      'div.figures',
      {},
      figures.map(({ name, value }) => h('div.card', {}, value, h('span.quiet', {}, name))),
    ),
    h(
      'div.card.flush',
      {},
      h(
        'table',
        {},
        h(
          'tbody',
          {},
          rows.map(({ state, kill, port }) =>
            h('tr', {}, h('td', {}, `Worker on port ${port}`), state, h('td.actions', {}, kill)),
          ),
        ),
      ),
    ),
    h('p', {}, h('a', { href: `${first.console}#/overview`, target: '_blank' }, 'Console of the cluster')),
  );
  return ({ writes, workers }) => {
    for (const { value, text } of figures) value.textContent = text(writes);
    const isWhole = workers.every(({ running }) => running);
    rows.forEach(({ state, kill }, index) => {
      const { running } = workers[index];
      state.textContent = running ? 'runs' : 'killed; starts again in a few seconds';
      state.className = running ? 'good' : 'bad';
      kill.disabled = !isWhole;
    });
  };
}

async function run() {
  const first = await ask('GET', '/state');
  const update = build(first);
  for (let now = first; ; now = await ask('GET', '/state')) {
    update(now);
    await new Promise((done) => setTimeout(done, PAUSE_MS));
  }
}

run().catch(() => show(page, h('p.bad', {}, 'The demo has ended.')));
