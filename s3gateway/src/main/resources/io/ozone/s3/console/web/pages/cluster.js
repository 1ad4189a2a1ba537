// Recon's problems and capacity, and the traffic of the gateway that serves this page.

import { fill, h } from '../lib/dom.js';
import { count, number, size } from '../lib/format.js';
import { call, session } from '../lib/http.js';
import { chart } from '../parts/chart.js';
import { badge, bar, heading, note, tiles } from '../parts/controls.js';
import { icon } from '../shared/icons.js';

const SHOWN_PROBLEMS = 5;
const TONES = { DATA_LOSS: 'bad', OUTAGE: 'bad', AT_RISK: 'risk', WARNING: 'warn' };

/** In Recon's texts, commands stand in single quotes. */
const sentence = text => text.split(/'(ozone [^']*)'/).map((part, i) => i % 2 ? h('code', part) : part);
const notice = (tone, title, ...text) => h(`div.card.notice.${tone}`, h('h2', title), h('p.faint', text));
const load = () => call('GET', '/', 'GetClusterState');

export async function cluster(_, signal) {
  const first = await load();
  const stale = h('div');
  const health = h('div');
  const graphs = charts(first.stepSeconds);
  let shownRecon;
  const show = ({ recon, traffic }) => {
    fill(stale);
    // An unchanged report keeps its links, and with them the keyboard's focus.
    if (JSON.stringify(recon) !== shownRecon) {
      shownRecon = JSON.stringify(recon);
      fill(health, report(recon));
    }
    for (const graph of graphs) {
      graph.update(traffic);
    }
  };
  const poll = () => setTimeout(async () => {
    if (signal.aborted) {
      return;
    }
    if (!document.hidden) {
      await load().then(show, error => fill(stale, note('bad', `These figures are out of date. ${error.message}`)));
    }
    poll();
  }, 1000 * first.stepSeconds);
  show(first);
  poll();
  const { recon: href } = session.user;
  return [
    heading({ title: 'Cluster', actions: href && h('a.button', { href }, icon('external'), 'Open Recon') }),
    stale, health,
    h('h2', 'Traffic of this gateway ', badge('Live', 'good')),
    h('div.pair', graphs.map(graph => graph.element)),
    h('p.faint', 'The last ten minutes. A request counts when it finishes. Latency is the time until the response begins.')];
}

function report({ configured, problems, state, failure }) {
  if (!configured) {
    return notice('info', 'This cluster has no Recon', 'Recon finds problems and tracks capacity. Start it with ',
      h('code', '--recon'), ', or set ', h('code', 'ozone.recon.address'), ' at this gateway.');
  }
  return [
    problems && problemList(problems),
    failure && notice('warn', problems ? 'Recon does not know the capacity' : 'Recon does not answer',
      sentence(failure), !problems && [h('br'), 'Problems and capacity come from Recon. It runs only if it was started, for example with ', h('code', '--recon'), '.']),
    state && capacity(state)];
}

function problemList({ totalCount, problems }) {
  if (totalCount === 0) {
    return notice('good', 'Nothing is wrong', 'Recon has looked at containers, datanodes, disks, OM, SCM, space, quotas and deletions.');
  }
  const { recon } = session.user;
  return [
    h('ol.problems', problems.slice(0, SHOWN_PROBLEMS).map(({ severity, title, detail, nextStep, page }) =>
      h(`li.card.notice.${TONES[severity]}`,
        h('h2', badge(severity.toLowerCase().replace('_', ' '), TONES[severity]), ' ',
          recon ? h('a', { href: `${recon}#/${page}` }, title) : title),
        h('p.faint', sentence(detail)),
        h('p', h('strong', 'Next: '), sentence(nextStep))))),
    totalCount > SHOWN_PROBLEMS && h('p.faint', `Recon shows ${count(totalCount - SHOWN_PROBLEMS, 'more problem')}.`)];
}

function capacity({ storageReport: { used, remaining, capacity: total }, allReported, healthyDatanodes, totalDatanodes, buckets, keys }) {
  return tiles([
    ['Used', size(used), [`of ${size(total)}`, bar(used / (total || 1), used > 0.9 * total ? 'risk' : '')]],
    ['Free', size(remaining), allReported === false ? 'some datanodes have not reported' : ''],
    ['Datanodes', number(totalDatanodes), `${number(healthyDatanodes)} healthy`],
    ['Buckets', number(buckets), 'in all volumes'],
    ['Objects', number(keys), 'with versions']]);
}

function charts(seconds) {
  const rate = (label, tone, name) => ({ label, tone, value: point => point[name] / seconds });
  const perSecond = value => `${number(value)}/s`;
  return [
    { title: 'Requests', format: perSecond, series: [rate('All', 'info', 'requests')] },
    {
      title: 'Throughput', format: value => `${size(value)}/s`, base: 1024, least: 1024,
      series: [rate('Received', 'info', 'received'), rate('Sent', 'good', 'sent')],
    },
    {
      title: 'Latency', format: value => `${number(value)} ms`, least: 10,
      series: [
        { label: 'Median', tone: 'info', value: point => point.medianMillis },
        { label: '99th percentile', tone: 'risk', value: point => point.p99Millis }],
    },
    { title: 'Errors', format: perSecond, series: [rate('Server (5xx)', 'bad', 'serverErrors'), rate('Client (4xx)', 'info', 'clientErrors')] },
  ].map(chart);
}
