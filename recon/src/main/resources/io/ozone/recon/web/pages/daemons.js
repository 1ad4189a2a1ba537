import { ago, duration, number } from '../format.js';
import { api, badge, h, link, pagedTable, search, table, usedOf } from '../view.js';

const space = ({ used, capacity }) => capacity > 0 ? usedOf(used, capacity) : '–';
const impaired = node => node.disks.filter(disk => disk.state !== 'HEALTHY');
const nameOf = node => `${node.hostname}:${node.port}`;

export async function datanodes(parameters) {
  const wanted = parameters.find ?? '';
  const all = (await api('datanodes')).datanodes
    .filter(node => [nameOf(node), node.uuid, node.networkLocation].some(text => text.includes(wanted)));
  const worstFirst = d3.sort(all, node => node.state === 'HEALTHY', node => -impaired(node).length, nameOf);
  const disks = all.flatMap(node => (all.length === 1 ? node.disks : impaired(node)).map(disk => ({ node, ...disk })));
  return [
    search('Host, rack or id', 'datanodes', 'find', wanted),
    pagedTable('datanodes', parameters, worstFirst, 'No datanode.', {
      Datanode: node => [
        h('div.address', link(nameOf(node), 'datanodes', { find: node.uuid })), h('div.faint', node.networkLocation)],
      State: node => [badge(node.state), ' ', node.opState !== 'IN_SERVICE' && badge(node.opState)],
      Disks: node => [node.state === 'HEALTHY' ? `${node.disks.length - impaired(node).length} good` : '–',
        d3.groups(impaired(node), disk => disk.state).map(([state, some]) => h('div.address', `${some.length} `, badge(state)))],
      '#Used': node => space(node.storageReport),
      '#Containers': node => node.reported ? number(node.containers) : '–',
      '#Heard': node => ago(node.lastHeartbeat),
    }),
    h('h2', all.length === 1 ? `Disks of ${all[0].uuid}` : 'Disks that are failed, full or slow'),
    table(disks, 'None.', {
      Disk: disk => [nameOf(disk.node), h('div.faint', disk.path)],
      State: disk => badge(disk.state),
      Reason: disk => disk.reason,
      '#Used': disk => disk.state !== 'FAILED' && space(disk.storageReport),
    })];
}

export async function pipelines(parameters) {
  const all = d3.sort((await api('pipelines')).pipelines, pipeline => pipeline.status === 'OPEN');
  return pagedTable('pipelines', parameters, all, 'There is no pipeline.', {
    Pipeline: pipeline => pipeline.pipelineId,
    State: pipeline => badge(pipeline.status),
    Members: pipeline => pipeline.datanodes.map(node =>
      h('div', link(`${node.hostName}:${node.port}`, 'datanodes', { find: node.uuid }), node.leader && ' leads')),
    '#Copies': pipeline => pipeline.replicationFactor,
    '#Age': pipeline => duration(pipeline.duration),
  });
}

export async function groups() {
  return [await members(), await backups(), await versions()];
}

async function backups() {
  // Without a copy of the namespace, the members are still of use.
  const all = await api('backups').catch(() => null);
  return [h('h2', 'Backups'), table(all ?? [], all ? 'There is no backup.' : 'Not known yet.', {
    Destination: backup => [h('div.address', backup.destination), h('div.faint', backup.id)],
    '#Newest state': backup => [backup.backedUp ? ago(backup.backedUp) : 'none', backup.overdue && ' (overdue)'],
    '#Deletions held from': backup => ago(backup.holdsDeletionsSince),
  })];
}

async function versions() {
  const kinds = d3.flatGroup((await api('versions')).daemons,
    daemon => daemon.role, daemon => `${daemon.lowest} to ${daemon.highest}`, daemon => daemon.active);
  return [h('h2', 'Cluster versions'), table(kinds, 'Not asked yet.', {
    Daemon: ([role]) => role,
    Supports: ([, range]) => range,
    '#Active': ([, , active]) => number(active),
    '#Count': ([, , , daemons]) => number(daemons.length),
  })];
}

async function members() {
  return (await api('groups')).map(({ name, members }) => [h('h2', name), table(members, 'Not asked yet.', {
    Member: member => [member.id, member.id !== member.address && h('div.faint.address', member.address)],
    Role: member => [badge(member.state), h('div.faint', member.failure)],
    '#Applied entry': member => number(member.appliedIndex),
    '#Entries behind': member => number(member.entriesBehind),
    '#Behind for': member => member.millisBehind > 0 ? duration(member.millisBehind) : '–',
  })]);
}
