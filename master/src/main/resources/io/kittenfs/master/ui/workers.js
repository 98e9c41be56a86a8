// The workers page: workers, rebalances and the number of copies.

import {h, show, table, button, confirm, notice, size, number, time} from './dom.js';
import {ask, curl} from './api.js';

const PAUSE_MS = 3000;

function actions(worker, draw) {
  const path = `/workers/${worker.index}`;
  const done = text => {
    notice(text);
    return draw();
  };
  return h('div.actions', {},
    worker.draining
      ? button('Cancel draining', async () => {
        await ask('DELETE', `${path}/drain`);
        await done(`Worker ${worker.index} keeps its slots.`);
      })
      : button('Drain', async () => {
        await ask('POST', `${path}/drain`);
        await done(`The slots of worker ${worker.index} are moving to the other workers.`);
      }, {title: curl('POST', `${path}/drain`)}),
    worker.keys > 0
      ? button('Adopt node-local keys', async () => {
        const answer = await ask('POST', `${path}/adopt`);
        await done(`${answer.adopted} keys were adopted. ${answer.conflicts} stayed, because the cluster has another value for them.`);
      }, {title: curl('POST', `${path}/adopt`)})
      : null,
    button('Remove…', () => remove(worker, path, draw), {className: 'danger'}));
}

async function remove(worker, path, draw) {
  const groups = (await ask('GET', '/groups')).filter(group =>
    group.kind === 'replicated' && group.members.some(member => member.worker === worker.index));
  if (groups.some(group => group.slots > 0)) {
    notice(`Worker ${worker.index} has copies of values. Drain it first, so that other workers get them.`);
    return;
  }
  const holds = worker.slots > 0 || worker.keys > 0 || worker.cluster_keys > 0;
  const target = holds ? `${path}?discard=true` : path;
  const isDone = await confirm({
    title: `Remove worker ${worker.index}`,
    text: holds
      ? `It owns ${worker.slots} slots and has ${number(worker.cluster_keys + worker.keys)} keys, ${size(worker.cluster_bytes + worker.bytes)}. Data without another copy will be lost. To keep everything, drain it first.`
      : 'It holds no data. It will stop, and its index is never used again.',
    word: holds ? String(worker.index) : undefined,
    label: holds ? 'Remove it and lose its data' : 'Remove',
    command: curl('DELETE', target),
    action: () => ask('DELETE', target),
  });
  if (isDone) await draw();
}

function row(worker, draw) {
  const isUp = worker.state === 'up' || worker.state === 'draining';
  return h('tr', {},
    h('td', {}, String(worker.index)),
    h(isUp ? 'td.good' : 'td.bad', {}, worker.state),
    h('td.number', {}, String(worker.slots)),
    h('td.number', {}, number(worker.cluster_keys)),
    h('td.number', {}, size(worker.space?.values ?? worker.cluster_bytes)),
    h('td.number', {}, worker.disk_total ? `${size(worker.disk_free)} of ${size(worker.disk_total)}` : ''),
    h('td', {}, time(worker.since)),
    h('td.name', {}, worker.url, actions(worker, draw)));
}

function rebalancing(rebalance, draw) {
  const plan = async () => {
    const moves = await ask('POST', '/rebalance?dry_run=true');
    if (moves.slots === 0) {
      notice('All workers have the same share. Nothing would move.');
      return;
    }
    await confirm({
      title: 'Rebalance',
      text: `${moves.slots} slots would move${moves.bytes === null ? '' : `, with ${size(moves.bytes)}`}. Clients can keep working.`,
      label: 'Start',
      command: curl('POST', '/rebalance'),
      action: () => ask('POST', '/rebalance'),
    });
    await draw();
  };
  return [
    h('h2', {}, 'Rebalance'),
    rebalance.state === 'running'
      ? h('progress', {max: rebalance.slots_total, value: rebalance.slots_done})
      : null,
    h('p', {}, rebalance.state === 'running'
      ? `${rebalance.slots_done} of ${rebalance.slots_total} slots have moved.`
      : 'No slots are moving.'),
    rebalance.waiting_for ? h('p.bad', {}, rebalance.waiting_for) : null,
    h('div.actions', {}, rebalance.state === 'running'
      ? button('Stop', async () => {
        await ask('DELETE', '/rebalance');
        await draw();
      })
      : button('Plan…', plan)),
  ];
}

function copies(cluster, rebalance, workers, draw) {
  const now = cluster.replicas ?? 1;
  const wanted = now === 1 ? 3 : 1;
  const lacking = wanted - workers.length;
  return [
    h('h2', {}, 'Copies'),
    h('p', {}, now === 1
      ? 'Each value has one copy. A lost disk loses its keys.'
      : rebalance.short || cluster.problems.length > 0
        ? 'Each value should have three copies on three workers.'
        : 'Each value has three copies on three workers. Any one of them may fail.'),
    rebalance.short ? h('p.bad', {}, rebalance.short) : null,
    lacking > 0
      ? h('p.quiet', {}, `For three copies, start ${lacking === 1 ? 'another worker' : `${lacking} more workers`} first.`)
      : h('div.actions', {}, button(`Keep ${wanted === 1 ? 'one copy' : 'three copies'}…`, async () => {
      const isDone = await confirm({
        title: wanted === 1 ? 'Keep one copy' : 'Keep three copies',
        text: `All values are copied once while clients keep working.${wanted === 1 ? ' After that, a lost disk loses its keys.' : ''}`,
        label: 'Start',
        command: curl('PUT', `/replicas?n=${wanted}`),
        action: () => ask('PUT', `/replicas?n=${wanted}`),
      });
      if (isDone) await draw();
    })),
  ];
}

export async function workers(page, path, left) {
  const draw = async () => {
    const [all, rebalance, cluster] = await Promise.all(
      ['/workers', '/rebalance', '/'].map(route => ask('GET', route)));
    if (left.aborted) return;
    show(page,
      h('h1', {}, 'Workers'),
      table([['Worker'], ['State'], ['Slots', 'number'], ['Keys', 'number'], ['Data', 'number'], ['Disk free', 'number'], ['Since'], ['Address', 'name']],
        all.map(worker => row(worker, draw))),
      h('p.quiet', {}, 'Add one on this machine with ', h('code', {}, `kittenfs serve --join ${location.host} DIRECTORY`), '.'),
      rebalancing(rebalance, draw),
      copies(cluster, rebalance, all, draw));
  };
  await draw();
  if (left.aborted) return;
  const timer = setInterval(() => {
    if (!document.hidden && !document.querySelector('dialog, button:disabled')) draw().catch(() => {});
  }, PAUSE_MS);
  left.addEventListener('abort', () => clearInterval(timer));
}
