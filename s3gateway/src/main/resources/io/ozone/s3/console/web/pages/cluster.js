// The status of the cluster, and the traffic of the gateway that serves this page.

import { fill, h } from '../lib/dom.js';
import { count, duration, number, size } from '../lib/format.js';
import { call, session } from '../lib/http.js';
import { chart } from '../parts/chart.js';
import { badge, bar, heading, note, sentence, tiles } from '../parts/controls.js';
import { table } from '../parts/table.js';
import { icon } from '../shared/icons.js';

const SHOWN_PROBLEMS = 5;
const TONES = { DATA_LOSS: 'bad', OUTAGE: 'bad', AT_RISK: 'risk', WARNING: 'warn' };

const notice = (tone, title, ...text) => h(`div.card.notice.${tone}`, h('h2', title), h('p.faint', text));
const load = () => call('GET', '/', 'GetClusterState');

export async function cluster(_, signal) {
  const first = await load();
  const stale = h('div');
  const health = h('div');
  const graphs = charts(first.stepSeconds);
  const figures = h('div');
  let shownProblems;
  const show = ({ status, recon, traffic }) => {
    fill(stale);
    // Unchanged problems keep their links, and with them the keyboard's focus.
    const problems = JSON.stringify([status.problems, status.failure]);
    if (problems !== shownProblems) {
      shownProblems = problems;
      fill(health, status.failure ? notice('warn', 'This gateway can\'t observe the cluster', sentence(status.failure)) : problemList(status.problems));
    }
    fill(figures, !status.failure && report(status, recon));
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
    stale, health, figures,
    h('h2', 'Traffic of this gateway ', badge('Live', 'good')),
    h('div.pair', graphs.map(graph => graph.element)),
    h('p.faint', 'The last ten minutes. A request counts when it finishes. Latency is the time until the response begins.')];
}

function problemList(problems) {
  if (problems.length === 0) {
    return notice('good', 'Nothing is wrong', 'Nodes, disks, containers, OM, SCM, space and backups were checked.');
  }
  const { recon } = session.user;
  return [
    h('ol.problems', problems.slice(0, SHOWN_PROBLEMS).map(({ severity, title, detail, nextStep, page }) =>
      h(`li.card.notice.${TONES[severity]}`,
        h('h2', badge(severity.toLowerCase().replace('_', ' '), TONES[severity]), ' ',
          recon ? h('a', { href: `${recon}#/${page}` }, title) : title),
        h('p.faint', sentence(detail)),
        h('p', h('strong', 'Next: '), sentence(nextStep))))),
    problems.length > SHOWN_PROBLEMS &&
      h('p.faint', h('code', 'ozone status'), ` shows ${count(problems.length - SHOWN_PROBLEMS, 'more problem')}.`)];
}

function report({ survivesFailures, limitedBy, space, repair, backups, nodes, remarks }, { state, failure }) {
  const up = nodes.filter(node => node.state === 'up').length;
  return [
    tiles([
      ['Survives', survivesFailures === null ? '–' : count(survivesFailures, 'failure'), limitedBy ? `limited by ${limitedBy}` : 'not known'],
      ['Nodes', number(nodes.length), `${number(up)} up`],
      space ? ['Used', size(space.used), [`of ${size(space.capacity)}`, bar(space.used / (space.capacity || 1), space.used > 0.9 * space.capacity ? 'risk' : '')]] : ['Used', '–', 'not known'],
      state && ['Objects', number(state.keys), state.buckets === null ? '' : `in ${count(state.buckets, 'bucket')}, with versions`],
      repair?.containers > 0 && ['Repair', count(repair.containers, 'container'), repair.secondsLeft ? `about ${duration(repair.secondsLeft)} left` : ''],
      backups && backup(backups)].filter(Boolean)),
    h('div.card', table(nodes, [
      ['Node', node => node.host],
      ['State', node => badge(node.state, node.state === 'up' ? 'good' : 'risk')],
      ['Roles', node => node.roles.join(', ')],
      ['Version', node => node.version],
      ['Disks', node => node.disks ? number(node.disks) + (node.failedDisks ? ` (${number(node.failedDisks)} failed)` : '') : ''],
      ['Free', node => node.disks ? size(node.remaining) : '']])),
    [...remarks, failure && `Recon does not answer: ${failure}`].filter(Boolean).map(text => h('p.faint', sentence(`${text}.`)))];
}

function backup(backups) {
  const ages = backups.map(one => one.ageSeconds).filter(age => age !== undefined);
  return ages.length ? ['Backup', duration(Math.min(...ages)), 'since its newest state'] : ['Backup', 'None', backups.length ? 'not complete yet' : ''];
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
