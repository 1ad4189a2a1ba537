// The buckets that follow another store, with their lag and their failures.

import { h } from '../lib/dom.js';
import { duration } from '../lib/format.js';
import { call } from '../lib/http.js';
import { refresh } from '../lib/routes.js';
import { button, empty, heading, sentence } from '../parts/controls.js';
import { filteredTable } from '../parts/table.js';
import { ABOUT_MIRRORS, mirrorColumns } from '../shared/mirrors.js';

export async function mirrors() {
  const { mirrors: all } = await call('GET', '/', 'ListMirrors');
  const columns = mirrorColumns({ h, sentence, duration: millis => duration(Math.floor(millis / 1000)) });
  // A mirror that fails must not hide on a later page.
  const rows = all.map(one => ({ ...one, name: `${one.bucket} ${one.source}` }))
    .sort((one, other) => (one.state === 'CURRENT') - (other.state === 'CURRENT'));
  return [
    heading({
      title: 'Mirrors',
      remark: `As of ${new Date().toLocaleTimeString('en', { hourCycle: 'h23' })}`,
      actions: button('Refresh', refresh, { picture: 'refresh' }),
    }),
    rows.length === 0
      ? h('div.card', empty('copy', 'No mirrors', sentence("'ozone mirror create' makes a bucket follow a bucket of another store.")))
      : [filteredTable(rows, columns, 'Filter mirrors'), h('p.faint', sentence(ABOUT_MIRRORS))]];
}
