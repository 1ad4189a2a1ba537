// Tables, and the buttons that page through them.

import { fill, h } from '../lib/dom.js';
import { number } from '../lib/format.js';
import { button, empty, faint, row, searchBox } from './controls.js';

const PAGE_ROWS = 25;

/** Each column is [heading, what a row shows there, style]. The style `actions` is that of the buttons at the end. */
export const table = (rows, columns, style = '') => h(`table.${style}`,
  h('thead', h('tr', columns.map(([label, , cellStyle = '']) => h(`th.${cellStyle}`, { scope: 'col' }, label)))),
  h('tbody', rows.map(one => h('tr', columns.map(([label, cell, cellStyle = '']) =>
    h(`td.${cellStyle}`, { 'data-label': typeof label === 'string' && label }, h('div', cell(one))))))));

/** @param previous and next are missing where there is no such page */
export function pager(remark, previous, next) {
  const step = (label, action) => Object.assign(button(label, action, { style: 'small' }), { disabled: !action });
  return h('div.pager', faint(remark), (previous || next) && row(step('Previous', previous), step('Next', next)));
}

/** Replaces a list, and keeps the keyboard's focus on the pager if it was there. */
export function fillList(place, ...content) {
  const focused = place.querySelector('.pager button:focus')?.textContent;
  fill(place, content);
  const steps = [...place.querySelectorAll('.pager button:enabled')];
  if (focused) {
    (steps.find(step => step.textContent === focused) ?? steps[0])?.focus();
  }
}

/** A card for a list that has come whole, with a filter for the names of its rows. */
export function filteredTable(rows, columns, label) {
  const place = h('div');
  const show = (filter, start) => {
    const found = rows.filter(one => one.name.toLowerCase().includes(filter.toLowerCase()));
    const end = Math.min(found.length, start + PAGE_ROWS);
    fillList(place, found.length === 0 ? empty('search', 'Nothing matches', `No name contains “${filter}”.`) : [
      table(found.slice(start, end), columns),
      pager(`${number(start + 1)} to ${number(end)} of ${number(found.length)}`,
        start > 0 && (() => show(filter, start - PAGE_ROWS)), end < found.length && (() => show(filter, end)))]);
  };
  show('', 0);
  return h('div.card.list', h('div.toolbar', searchBox(label, ({ target }) => show(target.value, 0))), place);
}

/**
 * Shows a list that the gateway sends page by page, and holds only one page at a time.
 *
 * @param load gets the `next` of the page before, and returns a page with its own `next`
 * @param render gets the page and a function that makes the pager from a remark
 */
export function pagedList(load, render, renderError) {
  const element = h('div');
  let starts = [undefined];
  let turn = 0;
  async function show(wanted) {
    const own = ++turn;
    element.setAttribute('aria-busy', 'true');
    const content = await load(wanted.at(-1)).then(page => () => render(page, remark => pager(
      wanted.length > 1 || page.next ? `Page ${number(wanted.length)} · ${remark}` : remark,
      wanted.length > 1 && (() => show(wanted.slice(0, -1))),
      page.next && (() => show([...wanted, page.next])))), async error => {
      const shown = await renderError(error);
      return () => shown;
    });
    if (own === turn) {
      starts = wanted;
      fillList(element, content());
      element.removeAttribute('aria-busy');
    }
  }
  return { element, first: () => show([undefined]), reload: () => show(starts) };
}
