// The page of disks: their state, the number of copies, and the share of each.

import { h, released, show, update } from './dom.js';
import { button, card, confirm, copyable, dialog, heading, legend, notice, table } from './controls.js';
import { counted, size, time, visible } from './format.js';
import { icon } from './icons.js';
import { withoutCommands } from './advice.js';
import { ask } from './api.js';
import { ROOT } from './root.js';
import { directoryOf, disk, health, isUp, keepDrawing, label, progress, shortly, state } from './health.js';

/** @typedef {(method: string, path: string) => Promise<void>} Change sends a request, and draws the page again */

const SLOTS = 1024;

/** @param {number} slots */
const percent = (slots) => `${Math.max(1, Math.round((100 * slots) / SLOTS))} %`;

/** @param {number} worker neighbours differ, whatever the number of workers */
const colour = (worker) => `hsl(${(worker * 137.5 + 25) % 360} 60% 58%)`;

/** @type {(index: number, change: Change) => Promise<unknown>} */
const remove = async (index, change) => {
  const path = `/workers/${index}`;
  /** @type {WorkerStatus} */
  const worker = await ask('GET', path);
  const { next, obstacle, lost } = worker.removal ?? { obstacle: 'Upgrade all machines first.' };
  if (obstacle) throw new Error(withoutCommands(obstacle) || obstacle);
  if (next === 'drain') {
    if (worker.draining) throw new Error(`The data of disk ${index} is still moving. Remove the disk after that.`);
    return confirm({
      title: `Drain disk ${index} first`,
      content: 'The other disks take over its data. When that has finished, press Remove again.',
      label: 'Drain',
      action: () => change('POST', `${path}/drain`),
    });
  }
  const loses = lost && (lost.slots > 0 || lost.keys !== 0);
  const amount = lost?.keys ? `about ${counted(lost.keys, 'object')} with ${size(lost.bytes ?? 0)}` : 'its objects';
  const afterwards = `Take ${visible(directoryOf(worker) ?? 'its directory')} out of the command that starts KittenFS, or an empty directory there joins as a new disk.`;
  return confirm({
    title: `Remove disk ${index}`,
    content: [
      h('p', {}, loses ? `The store loses ${amount}.` : 'Nothing is lost.', ' The disk cannot come back.'),
      h('p', {}, afterwards),
    ],
    word: loses && String(index),
    label: loses ? 'Remove it and lose its data' : 'Remove',
    isDangerous: true,
    action: async () => {
      await change('DELETE', `${path}?discard=${next === 'discard'}`);
      notice(`Removed disk ${index}.`, undefined, afterwards);
    },
  });
};

/** @type {(worker: WorkerStatus, isAlone: boolean, change: Change) => HTMLElement} */
const actions = (worker, isAlone, change) => {
  const path = `/workers/${worker.index}`;
  /** @type {(name: string, action: () => unknown) => HTMLElement} */
  const control = (name, action) => button(name, action, { 'aria-label': `${name}: disk ${worker.index}` });
  return h(
    'div.row.end',
    {},
    worker.keys > 0 &&
      control('Adopt its local objects', async () => {
        const { adopted, conflicts } = await ask('POST', `${path}/adopt`);
        notice(
          `Adopted ${counted(adopted, 'object')}. ${conflicts} stayed, because the store has other objects of their names.`,
        );
      }),
    ((!isAlone && isUp(worker)) || worker.draining) &&
      control(worker.draining ? 'Cancel draining' : 'Drain', () =>
        change(worker.draining ? 'DELETE' : 'POST', `${path}/drain`),
      ),
    !isAlone && control('Remove', () => remove(worker.index, change)),
  );
};

/** @type {(status: ClusterStatus, all: WorkerStatus[], change: Change) => HTMLElement} */
const copies = (status, all, change) => {
  const hasOne = status.replicas === 1;
  const lacking = 3 - all.filter(isUp).length;
  const title = hasOne ? 'Keep three copies' : 'Keep one copy';
  return card(
    'Copies',
    h(
      'p',
      {},
      hasOne
        ? 'The store keeps one copy of each object. With three, any one disk may fail.'
        : 'The store keeps three copies of each object, on different disks.',
    ),
    hasOne && lacking > 0
      ? h(
          'p.quiet',
          {},
          `For three copies, ${all.every(isUp) ? 'add' : 'bring back or add'} ${counted(lacking, 'disk')} first.`,
        )
      : h(
          'div',
          {},
          button(title, () =>
            confirm({
              title,
              content: `All objects are copied once, while clients keep working. ${hasOne ? 'They need three times the space.' : 'After that, a lost disk loses objects.'}`,
              label: 'Start',
              isDangerous: !hasOne,
              action: () => change('PUT', `/replicas?n=${hasOne ? 3 : 1}`),
            }),
          ),
        ),
  );
};

/** @param {Change} change */
async function planRebalance(change) {
  const { slots, bytes } = await ask('POST', '/rebalance?dry_run=true');
  if (slots === 0) return notice('Each disk has its share. Nothing would move.');
  confirm({
    title: 'Rebalance',
    content: `About ${percent(slots)} of the objects would move${bytes === null ? '' : `, with ${size(bytes)}`}. Clients can keep working.`,
    label: 'Start',
    action: () => change('POST', '/rebalance'),
  });
}

/** @type {(owners: (number | null)[], rebalance: Rebalance, change: Change) => HTMLElement} */
const slots = (owners, rebalance, change) =>
  card(
    'Shares',
    h('p', {}, 'Each disk answers for a share of the objects.'),
    h(
      'div.slots',
      { role: 'img', 'aria-label': 'The share of each disk' },
      owners.map((owner) => h('i', { style: owner !== null && { background: colour(owner) } })),
    ),
    h(
      'div.row.apart',
      {},
      legend(
        [...new Set(owners)]
          .filter((owner) => owner !== null)
          .sort((one, other) => one - other)
          .map((worker) => [
            `Disk ${worker}: ${percent(owners.filter((owner) => owner === worker).length)}`,
            colour(worker),
          ]),
      ),
      rebalance.state === 'running'
        ? button('Stop moving', () => change('DELETE', '/rebalance'))
        : button('Rebalance', () => planRebalance(change)),
    ),
  );

/** @param {Caller} caller */
const explainJoining = (caller) =>
  dialog(
    'Add a disk',
    h('h3', {}, 'On the same machine'),
    h(
      'p',
      {},
      'Restart KittenFS with the directory of the new disk after those that it has. Its share of the objects then moves there.',
    ),
    h('h3', {}, 'On another machine'),
    caller.kind === 'anybody'
      ? [
          h(
            'p',
            {},
            'First restart KittenFS with an address that other machines reach. It prints the command for them.',
          ),
          copyable('kittenfs serve --host ADDRESS', 'the command'),
        ]
      : [
          h(
            'p',
            {},
            'Run this on the new machine. The secret is in the file cluster-secret, in the data directory of this one.',
          ),
          copyable(
            `KITTEN_CLUSTER_SECRET=… kittenfs serve --join ${ROOT ? 'HOST:PORT' : location.host}${location.protocol === 'http:' ? ' --plain-http' : ''}`,
            'the command',
          ),
        ],
  );

/** @param {import('./console.js').Visit} visit */
export async function workers({ page, caller, left }) {
  const [verdict, body] = [h('div.stack'), h('div.stack')];
  /** @type {Change} */
  const change = (method, path) => ask(method, path).then(draw);
  /** @param {string} route */
  const read = (route) => ask('GET', route, undefined, { signal: shortly() });
  async function draw() {
    /** @type {[WorkerStatus[], Rebalance, ClusterStatus, {slots: (number | null)[]}]} */
    const [all, rebalance, status, map] = await Promise.all([
      read('/workers'),
      read('/rebalance'),
      read('/'),
      read('/map'),
    ]);
    await released();
    update(verdict, status.problems.length > 0 && health(status));
    update(
      body,
      progress(rebalance),
      table(
        [['Disk', 'name'], ['State'], ['Since'], ['Data', 'number'], ['Space'], ['Actions', 'actions']],
        all.map((worker) => [
          h('div', {}, label(worker, all)),
          state(worker),
          time(worker.since),
          size(worker.space?.values ?? worker.cluster_bytes),
          disk(worker),
          actions(worker, all.length === 1, change),
        ]),
      ),
      h('div.columns', {}, copies(status, all, change), all.length > 1 && slots(map.slots, rebalance, change)),
    );
  }
  await keepDrawing(left, draw);
  show(
    page,
    heading(
      'Disks',
      button([icon('plus'), 'Add a disk'], () => explainJoining(caller), { className: 'primary' }),
    ),
    verdict,
    body,
  );
}
