// A chart of a few series over time. Its legend has the values under the pointer, and otherwise the latest ones.

import { fill, h } from '../lib/dom.js';
import { svg } from '../shared/icons.js';

const WIDTH = 600;
const HEIGHT = 140;
const CLOCK = new Intl.DateTimeFormat('en', { timeStyle: 'short', hourCycle: 'h23' });

/** A round top for the axis, whose half is round too. */
function ceiling(value, base) {
  const unit = base ** Math.floor(Math.log(value) / Math.log(base));
  return unit * [1, 2, 4, 6, 10, 20, 40, 60, 100, 200, 400, 600, 1024].find(step => step * unit >= value);
}

/**
 * @param series each { label, tone, value }, where value gets a point
 * @param base of the units: 10, or 1024 for bytes
 * @param least the lowest top of the axis
 */
export function chart({ title, series, format, base = 10, least = 1 }) {
  const legend = h('div.legend');
  const scale = h('div.scale');
  const times = h('div.times');
  const plot = svg('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': title });
  const cursor = svg('path', { class: 'cursor' });
  let points = [];
  let pointed;

  const x = i => i * WIDTH / (points.length - 1);

  function drawLegend() {
    const point = points[pointed ?? points.length - 1];
    cursor.setAttribute('d', pointed === undefined ? '' : `M${x(pointed)} 0V${HEIGHT}`);
    fill(legend, series.map(({ label, tone, value }) => h(`span.${tone}`, `${label} `, h('strong', format(value(point))))));
  }

  function update(latest) {
    points = latest;
    const top = ceiling(Math.max(least, ...series.flatMap(({ value }) => points.map(value))), base);
    const shapes = series.map(({ tone, value }) => {
      const line = points.map((point, i) => `${x(i).toFixed(1)} ${(HEIGHT * (1 - value(point) / top)).toFixed(1)}`).join('L');
      return svg('g', { class: tone },
        svg('path', { class: 'area', d: `M0 ${HEIGHT}L${line}V${HEIGHT}z` }), svg('path', { class: 'line', d: `M${line}` }));
    });
    fill(plot, svg('path', { class: 'grid', d: [0, HEIGHT / 2, HEIGHT].map(y => `M0 ${y}H${WIDTH}`).join('') }), shapes.reverse(), cursor);
    fill(scale, [top, top / 2, 0].map(value => h('span', format(value))));
    fill(times, [0, points.length >> 1, points.length - 1].map(i => h('span', CLOCK.format(points[i].time))));
    drawLegend();
  }

  plot.addEventListener('pointermove', event => {
    const { left, width } = plot.getBoundingClientRect();
    pointed = Math.max(0, Math.min(points.length - 1, Math.round((event.clientX - left) / width * (points.length - 1))));
    drawLegend();
  });
  plot.addEventListener('pointerleave', () => {
    pointed = undefined;
    drawLegend();
  });
  return { element: h('section.card.chart', h('header', h('h2', title), legend), h('div.axes', scale, plot, times)), update };
}
