import { ago, duration, number, size } from '../format.js';
import { api, failure, h, link, sentence, table, tiles } from '../view.js';

/** A section of the page Capacity, which must also be shown while OM is away. */
export async function rewrites() {
  return [h('h2', 'Rewriting'), await api('rewrites').then(section, failure)];
}

function section(status) {
  const obstacle = status.paused ? "The rewriter is paused; 'ozone admin rewrite resume' continues." : status.obstacle;
  return [
    obstacle && h('div.card.notice.warn', sentence(obstacle)),
    (status.waitingKeys > 0 || status.unfreedBytes > 0) && tiles(
      ['Waiting', size(status.waitingBytes), `keys: ${number(status.waitingKeys)}`],
      ['Rate', `${size(status.bytesPerSecond)}/s`, `gateways: ${status.workers}`],
      ['Time left', status.millisLeft ? duration(status.millisLeft) : '–'],
      ['Not yet freed', size(status.unfreedBytes), 'of replaced blocks']),
    table(status.backlogs, 'Nothing waits for the rewriter.', {
      Bucket: one => link(one.bucket, 'usage', { path: one.bucket }),
      Replication: one => one.replication,
      '#Keys': one => number(one.keys),
      '#Size': one => size(one.bytes),
      '#Last progress': one => ago(one.lastProgress),
      'Waits for': one => sentence(one.obstacle),
    })];
}
