// Draws figures of the last hour over time.

import { h } from './dom.js';
import { legend } from './controls.js';
import { number } from './format.js';

const HEIGHT = 170;
const SHORTEST_SECONDS = 300;
const CLOCK = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short' });

/** @param {string} name of a colour in console.css */
const colour = (name) => () => getComputedStyle(document.body).getPropertyValue(`--${name}`);

/** @typedef {{label: (value: number) => string, options: import('uplot').Scale}} Scale */

/** @type {Scale} */
export const PER_SECOND = {
  label: (value) => `${number(value)}/s`,
  options: { range: (_, __, most) => [0, Math.max(1, most * 1.1)] },
};

/** @type {Scale} logarithmic, so that one large upload does not flatten the rest */
export const MILLISECONDS = {
  label: (value) => (value < 1000 ? `${number(value)} ms` : `${number(value / 1000)} s`),
  options: { distr: 3, range: (_, __, most) => [0.1, 10 ** Math.ceil(Math.log10(Math.max(10, most)))] },
};

/**
 * Returns a chart, and a function that gives it new figures.
 * @param {string} title
 * @param {Scale} scale
 * @param {{label: string, colour: string, of: (step: Step) => number | null}[]} lines
 * @param {AbortSignal} left
 */
export async function chart(title, scale, lines, left) {
  const { default: Plot } = await import('./uplot.js');
  const place = h('div.plot', { role: 'img', 'aria-label': title });
  const axis = {
    stroke: colour('quiet'),
    font: `12px ${getComputedStyle(document.body).fontFamily}`,
    ticks: { show: false },
  };
  /** @type {import('uplot').Axis.Filter} */
  const major = (_, ticks) =>
    ticks.map((tick) => (!scale.options.distr || Number.isInteger(Math.log10(tick)) ? tick : null));
  const plot = new Plot(
    {
      width: 300,
      height: HEIGHT,
      padding: [8, 16, 0, 0],
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: {
          range: (_, first, last) =>
            last
              ? [Math.min(first, last - SHORTEST_SECONDS), last]
              : [Date.now() / 1000 - SHORTEST_SECONDS, Date.now() / 1000],
        },
        y: scale.options,
      },
      axes: [
        {
          ...axis,
          size: 24,
          space: 60,
          incrs: [60, 120, 300, 600, 1200, 3600, 86_400],
          grid: { show: false },
          values: (_, ticks) => ticks.map((tick) => CLOCK.format(tick * 1000)),
        },
        {
          ...axis,
          size: 64,
          filter: major,
          grid: { stroke: colour('line'), width: 1, filter: major },
          values: (_, ticks) => ticks.map((tick) => (tick === null ? '' : scale.label(tick))),
        },
      ],
      series: [
        {},
        ...lines.map((line) => ({
          stroke: colour(line.colour),
          width: 2,
          points: { size: 3, fill: colour(line.colour), show: true },
        })),
      ],
    },
    [[], ...lines.map(() => [])],
    place,
  );
  const resizing = new ResizeObserver(() => plot.setSize({ width: place.clientWidth, height: HEIGHT }));
  resizing.observe(place);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => plot.redraw(), { signal: left });
  left.addEventListener('abort', () => {
    resizing.disconnect();
    plot.destroy();
  });
  return {
    element: h(
      'section.card.stack',
      {},
      h('div.row.apart', {}, h('h2', {}, title), legend(lines.map((line) => [line.label, `var(--${line.colour})`]))),
      place,
    ),
    /** @param {Step[]} steps */
    update(steps) {
      plot.setData([steps.map((step) => Date.parse(step.time) / 1000), ...lines.map((line) => steps.map(line.of))]);
      place.ariaLabel = `${title}, at most: ${lines.map((line) => `${line.label} ${scale.label(Math.max(0, ...steps.map((step) => line.of(step) ?? 0)))}`).join(', ')}`;
    },
  };
}
