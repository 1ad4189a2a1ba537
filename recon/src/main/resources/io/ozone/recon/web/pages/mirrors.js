import { duration } from '../format.js';
import { ABOUT_MIRRORS, mirrorColumns } from '../shared/mirrors.js';
import { api, h, PAGE_ROWS, pager, sentence, table } from '../view.js';

export async function mirrors(parameters) {
  const page = await api('mirrors', { prevKey: parameters.after, limit: PAGE_ROWS });
  return [
    table(page.mirrors, 'No bucket follows another store.', Object.fromEntries(mirrorColumns({ h, sentence, duration }))),
    pager('mirrors', parameters, page.mirrors, page.lastKey),
    h('p.faint', sentence(ABOUT_MIRRORS))];
}
