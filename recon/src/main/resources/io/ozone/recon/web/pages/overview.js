import { ago, number, size } from '../format.js';
import { api, badge, failure, h, sentence, tiles, tone } from '../view.js';

/** A dead rack must not push everything else off the screen. */
const SHOWN_OF_KIND = 3;
const TERMS = `A key is an object or file. Its data lies in containers, of which datanodes keep copies on their disks.
  OM knows the keys, and SCM the containers. Run commands as the user of the daemons.`;

export async function overview() {
  const [{ problems }, figures] =
    await Promise.all([api('problems', { limit: 4096 }), api('clusterState').then(cluster, failure)]);
  const list = problems.length === 0
    ? h('div.card.notice.good', h('h2', 'Nothing is wrong'),
      h('p.faint', 'Recon has looked at containers, datanodes, disks, OM, SCM, space, quotas, mirrors and deletions.'))
    : h('ol.problems', d3.groups(problems, one => one.kind).map(([, same]) =>
      same.slice(0, SHOWN_OF_KIND).map((one, i) => problem(one, i === SHOWN_OF_KIND - 1 ? same.length - i - 1 : 0))));
  return [list, h('h2', 'Cluster'), figures, h('p.faint', TERMS)];
}

function problem({ severity, title, detail, nextStep, since, page }, more) {
  return h(`li.card.notice.${tone(severity)}`,
    h('h2', badge(severity), ' ', h('a', { href: `#/${page}` }, title)),
    h('p.faint', sentence(detail), ` · noticed ${ago(since)}`),
    h('p', h('strong', 'Next: '), sentence(nextStep)),
    more > 0 && h('p', h('a', { href: 'api/v1/problems?limit=4096' }, `${number(more)} more of this kind`)));
}

function cluster(state) {
  const { remaining, capacity } = state.storageReport;
  return tiles(
    ['Free space', size(remaining), state.allReported ? `of ${size(capacity)}` : 'some datanodes have not reported', 'capacity'],
    ['Datanodes', number(state.totalDatanodes), `${number(state.healthyDatanodes)} answer`, 'datanodes'],
    ['Containers', number(state.containers), '', 'containers'],
    ['Pipelines', number(state.pipelines), '', 'pipelines'],
    ['Buckets', number(state.buckets), '', 'buckets'],
    ['Keys', number(state.keys), 'with versions and directories', 'usage'],
    ...(state.snapshotUsedBytes > 0
      ? [['Only in snapshots', size(state.snapshotUsedBytes), 'with copies', 'buckets']] : []));
}
