// The overview page: problems, figures, slots and events.

import {h, show, table, size, number, time} from './dom.js';
import {ask} from './api.js';

const PAUSE_MS = 10_000;
const SLOTS = 1024;
const STEP_SECONDS = 10;
const SHORTEST_CHART_SECONDS = 120;

/** The colour of a worker. Neighbours differ, whatever the number of workers. */
export const colour = worker => `hsl(${(worker * 137.5 + 25) % 360} 65% 50%)`;

function health(problems) {
  return problems.length === 0
    ? h('div.health', {}, h('b.good', {}, 'All is well. '), 'All keys can be read and written.')
    : h('div.health.ill', {}, problems.map(problem =>
      h('p', {}, h('b.bad', {}, problem.text), ' ', problem.remedy)));
}

// With as many disks as copies, each value is on the fullest one.
function room(disks, copies) {
  const free = [...disks.values()];
  return Math.floor(free.length === copies ? Math.min(...free) : free.reduce((all, one) => all + one, 0) / copies);
}

function figures(workers, cluster) {
  const sum = name => workers.reduce((all, worker) => all + (worker[name] ?? 0), 0);
  const up = workers.filter(worker => worker.state === 'up' || worker.state === 'draining').length;
  const copies = cluster.replicas ?? 1;
  // Workers on one machine usually share a disk.
  const disks = new Map(workers.map(worker => [`${new URL(worker.url).hostname} ${worker.disk_total}`, worker.disk_free ?? 0]));
  const free = [...disks.values()].reduce((all, one) => all + one, 0);
  return h('div.figures', {}, [
    [number(sum('cluster_keys')), 'keys'],
    [size(sum('cluster_bytes')), 'of values'],
    copies === 1 ? [size(free), 'free on disks'] : [size(room(disks, copies)), 'of room for values'],
    [`${up} of ${workers.length}`, 'workers up'],
    [copies, copies === 1 ? 'copy of each value' : 'copies of each value'],
  ].map(([value, name]) => h('div', {}, h('b', {}, String(value)), h('span.quiet', {}, name))));
}

function slots(map, workers) {
  const owners = map.slots.length ? map.slots : new Array(SLOTS).fill(null);
  const cells = owners.map((owner, slot) => {
    const cell = h('i', {title: owner === null ? `slot ${slot}: no owner` : `slot ${slot}: worker ${owner}`});
    if (owner !== null) cell.style.background = colour(owner);
    return cell;
  });
  const legend = workers.map(worker => {
    const mark = h('i');
    mark.style.background = colour(worker.index);
    return h('span', {}, mark, `worker ${worker.index}: ${worker.slots}`);
  });
  return [h('div.slots', {role: 'img', 'aria-label': 'The worker that owns each slot'}, cells), h('div.legend', {}, legend)];
}

function moves(rebalance) {
  if (rebalance.state !== 'running') return null;
  const left = rebalance.eta_seconds === null ? '' : `, about ${rebalance.eta_seconds} s left`;
  return [
    h('h2', {}, 'Moving slots'),
    h('progress', {max: rebalance.slots_total, value: rebalance.slots_done}),
    h('p', {}, `${rebalance.slots_done} of ${rebalance.slots_total} slots, ${size(rebalance.bytes_per_second)} a second${left}`),
    rebalance.waiting_for ? h('p.bad', {}, rebalance.waiting_for) : null,
  ];
}

/** A line of the values over time, with the latest and the highest one. The top of the chart is the highest value, unless it is given. */
function chart(title, steps, valueOf, format, top) {
  const values = steps.map(valueOf);
  const highest = Math.max(...values);
  const end = new Date(steps.at(-1).time);
  const age = step => (end - new Date(step.time)) / 1000;
  const width = Math.max(age(steps[0]), SHORTEST_CHART_SECONDS);
  const line = steps.map((step, index) => `${width - age(step)} ${60 - 58 * values[index] / (top || highest || 1)}`);
  const figures = `${format(values.at(-1))}, at most ${format(highest)}`;
  return h('figure', {},
    h('figcaption', {}, h('span.quiet', {}, title), ` ${figures}`),
    h('svg', {viewBox: `0 0 ${width} 60`, preserveAspectRatio: 'none', role: 'img', 'aria-label': `${title}: ${figures}`},
      h('path', {d: `M${line.join('L')}`})));
}

function lastHour(steps) {
  // The latest step is not over yet.
  const ended = steps.slice(0, -1);
  if (ended.length < 2) return null;
  const perSecond = count => `${number(Math.round(count * 10) / 10)}/s`;
  return [h('h2', {}, 'Last hour'), h('div.charts', {},
    chart('Reads', ended, step => step.reads / STEP_SECONDS, perSecond),
    chart('Writes', ended, step => step.writes / STEP_SECONDS, perSecond),
    chart('Failed requests', ended, step => step.failures / STEP_SECONDS, perSecond),
    chart('99 % take up to', ended, step => step.p99_ms, value => `${number(value)} ms`),
    chart('Fullest disk', ended, step => step.fullest_disk, value => `${Math.round(value * 100)} %`, 1))];
}

function events(list) {
  return table([['Time'], ['Event', 'name']], list.slice(-12).reverse().map(event =>
    h('tr', {}, h('td', {}, time(event.time)), h(event.level === 'warn' ? 'td.name.bad' : 'td.name', {}, event.text))));
}

export async function overview(page, path, left) {
  const draw = async () => {
    const [problems, workers, cluster, map, rebalance, happened, history] = await Promise.all(
      ['/problems', '/workers', '/stats', '/map', '/rebalance', '/events', '/history'].map(route => ask('GET', route)));
    if (left.aborted) return;
    show(page,
      h('h1', {}, 'Overview'),
      health(problems),
      figures(workers, cluster.status),
      moves(rebalance),
      lastHour(history),
      h('h2', {}, 'Slots'),
      h('p.quiet', {}, 'The keys are spread over 1,024 slots. The colour shows the worker that has them.'),
      slots(map, workers),
      h('h2', {}, 'Latest events'),
      events(happened));
  };
  await draw();
  if (left.aborted) return;
  const timer = setInterval(() => {
    if (!document.hidden) draw().catch(problem => show(page, h('p.bad', {}, problem.message)));
  }, PAUSE_MS);
  left.addEventListener('abort', () => clearInterval(timer));
}
