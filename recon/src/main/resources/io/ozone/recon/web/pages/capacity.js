import { day, duration, now, power, size } from '../format.js';
import { api, contentWidth, h, table, tiles } from '../view.js';
import { rewrites } from './rewrites.js';

const HEIGHT = 300;
const MARGIN = { left: 64, right: 20, top: 22, bottom: 26 };
const DAY_MILLIS = 86_400_000;

export async function capacity() {
  const [{ now: space, allReported, forecast, samples }, rewriting] = await Promise.all([api('capacity'), rewrites()]);
  const points = [...samples, { time: now(), ...space }];
  const days = d3.rollups(points, ofDay => ofDay.at(-1).used, point => day(point.time));
  return [
    !allReported && h('p.faint', 'These figures lack datanodes that have not reported since SCM started.'),
    tiles(
      ['Used', size(space.used), `of ${size(space.capacity)}`],
      ['Free', size(space.remaining)],
      ['Other files', size(space.otherUsed)],
      ['Growth a day', forecast ? size(forecast.bytesPerDay) : '–', 'trend of 14 days'],
      ['Full on', ...(allReported ? whenFull(forecast) : ['–'])]),
    h('div.card', chart(points, forecast)),
    h('p.faint', 'Used space is the size of the blocks with all copies. The trend includes other files.'),
    rewriting,
    h('h2', 'By day (UTC)'),
    table(d3.pairs(days).reverse().slice(0, 14), 'Recon has not seen a whole day yet.', {
      Day: ([, [name]]) => name,
      '#Used': ([, [, used]]) => size(used),
      '#Growth': ([[, before], [, used]]) => size(used - before),
    })];
}

function whenFull(forecast) {
  if (!forecast) {
    return ['–', 'known after six hours'];
  }
  const at = forecast.fullAtMillis;
  return at ? [day(at), `in ${duration(at - now())}`] : ['–', 'not within ten years'];
}

/** The forecast reaches at most as far ahead as the samples reach back. */
function chart(points, forecast) {
  const width = contentWidth() - 40;
  const last = points.at(-1);
  const end = Math.min(forecast?.fullAtMillis ?? last.time, 2 * last.time - points[0].time);
  const ahead = { ...last, time: end, used: last.used + (forecast?.bytesPerDay ?? 0) * (end - last.time) / DAY_MILLIS };
  const top = d3.max(points, point => point.capacity) || 1;
  const unit = 1024 ** power(top);
  const x = d3.scaleUtc([Math.min(points[0].time, end - DAY_MILLIS / 24), end], [MARGIN.left, width - MARGIN.right]);
  const y = d3.scaleLinear([0, top], [HEIGHT - MARGIN.bottom, MARGIN.top]);

  const svg = d3.create('svg').attr('viewBox', [0, 0, width, HEIGHT]).attr('role', 'img')
    .attr('aria-label', 'Used space and capacity over time');
  const draw = (style, shape) => svg.append('path').attr('class', style).attr('d', shape);
  const line = field => d3.line(point => x(point.time), point => y(point[field]));
  draw('area', d3.area(point => x(point.time), y(0), point => y(point.used))(points));
  draw('line limit', line('capacity')([...points, ahead]));
  draw('line', line('used')(points));
  draw('line forecast', line('used')([last, ahead]));
  for (const field of ['capacity', 'used']) {
    const below = field === 'used' && y(points[0].used) + 20 < y(0);
    svg.append('text').attr('x', MARGIN.left + 8).attr('y', y(points[0][field]) + (below ? 16 : -6)).text(field);
  }
  const timeFormat = d3.utcFormat(end - points[0].time > 7 * DAY_MILLIS ? '%b %d' : '%a %H:%M');
  svg.append('g').attr('transform', `translate(0,${y(0)})`).call(d3.axisBottom(x).ticks(width / 160).tickFormat(timeFormat));
  svg.append('g').attr('transform', `translate(${MARGIN.left},0)`)
    .call(d3.axisLeft(y).tickValues(d3.ticks(0, top / unit, 5).map(tick => tick * unit))
      .tickFormat(bytes => size(bytes, power(top))));
  return svg.node();
}
