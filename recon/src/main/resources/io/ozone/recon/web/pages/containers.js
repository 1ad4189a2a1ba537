import { ago, number, size, words } from '../format.js';
import {
  PAGE_ROWS, address, api, badge, choice, failure, h, link, pager, search, sentence, table, tone,
} from '../view.js';

const KINDS = {
  KEY: 'key',
  VERSION: 'older version',
  PART: 'part of an upload',
  DELETED: 'being deleted',
  SNAPSHOT: 'in a snapshot',
  SHARED_BLOCK: 'shared block',
};

export async function containers(parameters) {
  const { state } = parameters;
  return [
    search('Id of a container', 'container', 'id'),
    h('div.choices',
      choice('Not healthy', address('containers'), !state),
      choice('All', address('containers', { state: 'all' }), state === 'all'),
      state && state !== 'all' && choice(words(state), address('containers', { state }), true)),
    await (state === 'all' ? all : unhealthy)(parameters)];
}

async function all(parameters) {
  const { data } = await api('containers', { prevKey: parameters.after, limit: PAGE_ROWS });
  return [table(data.containers, 'No container.', {
    Container: one => link(one.ContainerID, 'container', { id: one.ContainerID }),
    State: one => badge(one.state),
    '#Copies': one => one.replicas,
    '#Keys': one => number(one.NumberOfKeys),
    '#Size': one => size(one.usedBytes),
  }), pager('containers', parameters, data.containers, data.prevKey)];
}

async function unhealthy(parameters) {
  const page = await api(`containers/unhealthy/${encodeURIComponent(parameters.state ?? '')}`,
    { minContainerId: parameters.after, limit: PAGE_ROWS });
  const first = parameters.after || parameters.state ? [] : await vanished();
  return [table([...first, ...page.containers], 'None.', {
    Container: one => link(one.containerID, 'container', { id: one.containerID }),
    Health: one => badge(one.containerState),
    'Why, and next': one => [one.reason, h('div.faint', sentence(one.nextStep))],
    '#Keys': one => number(one.keys),
  }), pager('containers', parameters, page.containers, page.lastKey)];
}

/** SCM calls these healthy, since it does not know their keys. */
async function vanished(parameters) {
  return (await api('containers/mismatch/deleted', parameters))
    .map(one => ({ ...one, containerID: one.containerId, containerState: 'VANISHED', keys: one.numberOfKeys }));
}

async function health(path) {
  const ofScm = await api(`${path}/health`);
  const [next] = await vanished({ prevKey: ofScm.containerID - 1, limit: 1 });
  return next?.containerID === ofScm.containerID ? { ...ofScm, ...next } : ofScm;
}

/** Each half is shown when the other's source is away. */
export function container(parameters) {
  const path = `containers/${encodeURIComponent(parameters.id ?? '')}`;
  if (parameters.block) {
    return keysOfBlock(path, parameters);
  }
  return Promise.all([
    health(path).then(verdict, failure),
    api(`${path}/keys`, { lost: true }).then(lostKeys, () => []),
    api(`${path}/keys`, { prevKey: parameters.after, limit: PAGE_ROWS }).then(page => keys(page, parameters), failure)]);
}

function verdict({ containerID, containerState, reason, nextStep, replicas, expectedReplicaCount }) {
  return [
    h(`div.card.notice.${tone(containerState)}`,
      h('h2', `Container ${containerID} `, badge(containerState)),
      reason && h('p.faint', reason),
      nextStep && h('p', h('strong', 'Next: '), sentence(nextStep))),
    h('h2', `Copies: ${expectedReplicaCount} wanted`),
    table(replicas, 'No datanode reports a copy.', {
      Datanode: copy => link(`${copy.datanodeHost}:${copy.port}`, 'datanodes', { find: copy.datanodeUuid }),
      State: copy => badge(copy.state),
      '#Last commit': copy => number(copy.lastBcsId),
      '#Reported': copy => ago(copy.lastSeenTime),
    })];
}

function lostKeys(page) {
  return page.totalCount ? [h('h2', `Keys with lost blocks: ${number(page.totalCount)}`), keyTable(page)] : [];
}

async function keysOfBlock(path, parameters) {
  const page = await api(`${path}/blocks/${encodeURIComponent(parameters.block)}/keys`,
    { prevKey: parameters.after, limit: PAGE_ROWS });
  return [
    h('h2', `Keys that share block ${parameters.id}/${parameters.block}: ${number(page.totalCount)}`),
    keyTable(page), pager('container', parameters, page.keys, page.lastKey)];
}

function keyName(key) {
  if (key.kind === 'SHARED_BLOCK') {
    const [id, block] = key.Key.split('/');
    return link(`The keys of block ${key.Key}`, 'container', { id, block });
  }
  return key.CompletePath || `/${key.Volume}/${key.Bucket}/…/${key.Key}`;
}

function keyTable(page) {
  return table(page.keys, 'None.', {
    Key: keyName,
    Kind: key => KINDS[key.kind],
    '#Size': key => size(key.DataSize),
    '#Written': key => ago(Date.parse(key.ModificationTime)),
  });
}

function keys(page, parameters) {
  return [h('h2', `Keys with data in it: ${number(page.totalCount)}`), keyTable(page), pager('container', parameters, page.keys, page.lastKey),
  h('p.faint', sentence("'ozone sh key get KEY FILE' reads a key; 'ozone sh key put KEY FILE' replaces it."))];
}
