import { ago, number, size, words } from '../format.js';
import { PAGE_ROWS, api, h, link, pager, table, tiles } from '../view.js';

export async function writes(parameters) {
  const [load, open, uploads, page] = await Promise.all([
    api('load', { limit: 20 }), api('keys/open/summary'), api('keys/open/mpu/summary'),
    api('keys/open', { prevKey: parameters.after, limit: PAGE_ROWS })]);
  const keys = d3.sort([...page.fso, ...page.nonFSO], key => key.key);
  const oldest = sum => sum.oldest && `oldest from ${ago(sum.oldest)}`;
  return [
    tiles(
      ['Open keys', number(open.totalOpenKeys), oldest(open)],
      ['Open uploads', number(uploads.totalOpenMPUKeys), oldest(uploads)],
      ['In their parts', size(uploads.totalDataSize)]),
    h('h2', 'Most changes in the last five minutes'),
    table(load, 'None.', {
      User: one => one.user || h('span.faint', 'OM itself'),
      Operation: one => words(one.operation),
      Path: one => one.path && link(one.path, 'usage', { path: one.path }),
      '#Commands': one => number(one.commands),
    }),
    h('h2', 'Keys that are being written'),
    table(keys, 'None.', { Key: key => key.path, User: key => key.owner, '#Opened': key => ago(key.inStateSince) }),
    pager('writes', parameters, keys, page.lastKey)];
}

export async function deletions() {
  return [
    h('p.faint', 'Deleted data passes from OM to SCM, until datanodes have freed it. Sizes are those of one copy.'),
    table(await api('deletions'), '', {
      Stage: stage => `${stage.daemon}: ${stage.name}`,
      '#Amount': stage => `${number(stage.count)}${stage.more ? '+' : ''} ${stage.daemon === 'OM' ? 'keys' : 'blocks'}`,
      '#Size': stage => size(stage.bytes),
      '#Oldest': stage => ago(stage.oldest),
      'Waits for': stage => stage.waitsFor,
    })];
}
