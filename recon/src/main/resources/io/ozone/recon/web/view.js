// The parts of pages. Text only ever becomes text nodes, so names of keys and users can't become markup.

import { size, words } from './format.js';

export const PAGE_ROWS = 100;

const SIGNED_OUT = /^(InvalidToken|ExpiredToken|InvalidClientTokenId)$/;
const TONES = {
  good: /^(HEALTHY|OPEN|LEADER|FOLLOWER)$/,
  bad: /^(DATA_LOSS|OUTAGE|DEAD|FAILED|UNREACHABLE|MISSING|VANISHED|UNHEALTHY)/,
  risk: /^(AT_RISK|STALE|OUTSIDE|UNLISTED|UNDER_REPLICATED|QUASI_CLOSED_STUCK)/,
  warn: /^(WARNING|FULL|SLOW|MIS_REPLICATED)$/,
};

const query = parameters => new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();

/** The console answers with the error documents of S3, and Recon's own port with text. */
function reason(body) {
  if (!body.startsWith('<?xml')) {
    return body;
  }
  const error = new DOMParser().parseFromString(body, 'application/xml');
  const field = name => error.querySelector(name)?.textContent;
  return SIGNED_OUT.test(field('Code')) ? 'You are not signed in. Open the console, and sign in.' : field('Message') ?? body;
}

/** Addresses are relative, for proxies that serve Recon below a path. A request must not carry a password in it. */
export async function api(path, parameters = {}) {
  const address = new URL(`api/v1/${path}?${query(parameters)}`, location.origin + location.pathname);
  const response = await fetch(address, { signal: AbortSignal.timeout(20_000) }).catch(() => {
    throw new Error("Recon does not answer. Run 'ozone status' to see what is wrong");
  });
  if (!response.ok) {
    throw new Error(reason(await response.text()));
  }
  return response.json();
}

/** An element: h('p.faint', 'text'), or h('a', { href }, 'text'). Children that are false are left out. */
export function h(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  if (children[0]?.constructor === Object) {
    Object.entries(children.shift()).forEach(([name, value]) => value && element.setAttribute(name, value));
  }
  element.append(...children.flat(Infinity).filter(child => child || child === 0));
  return element;
}

export const address = (page, parameters = {}) => `#/${[page, query(parameters)].filter(Boolean).join('?')}`;
export const link = (text, page, parameters) => h('a', { href: address(page, parameters) }, text);
export const choice = (text, href, chosen) => h('a', { href, 'aria-current': chosen && 'page' }, text);
export const tone = state => Object.keys(TONES).find(name => TONES[name].test(state)) ?? '';
export const badge = state => h(`span.badge.${tone(state)}`, words(state));
export const failure = error => h('div.card.notice.warn', { role: 'alert' }, sentence(error.message));

/** Commands stand in single quotes. */
export const sentence = text => text.split(/'(ozone [^']*)'/).map((part, i) => i % 2 ? h('code', part) : part);

/** Each is [label, figure, remark, page]. */
export function tiles(...all) {
  return h('div.tiles', all.map(([label, figure, remark, page]) => h(
    page ? 'a' : 'div', { href: page && address(page) },
    h('span.faint', label), h('strong', figure), h('span.faint', remark))));
}

export function bar(share, toneName = '') {
  const filled = h('i');
  filled.style.width = `${Math.min(100, 100 * share)}%`;
  return h(`span.bar.${toneName}`, filled);
}

export function usedOf(used, limit, format = size) {
  return limit > 0
    ? [`${format(used)} of ${format(limit)}`, bar(used / limit, used >= 0.9 * limit ? 'risk' : '')]
    : format(used);
}

/** Columns map a heading to what a row shows there; a heading that begins with # is that of figures. */
export function table(rows, whenEmpty, columns) {
  if (rows.length === 0) {
    return h('div.card.faint', whenEmpty);
  }
  const all = Object.entries(columns).map(([name, cell]) =>
    ({ label: name.replace('#', ''), style: name.startsWith('#') ? 'figure' : '', cell }));
  return h('table',
    h('thead', h('tr', all.map(({ label, style }) => h(`th.${style}`, { scope: 'col' }, label)))),
    h('tbody', rows.map(row => h('tr', all.map(({ label, style, cell }) =>
      h(`td.${style}`, { 'data-label': label }, h('div', cell(row))))))));
}

/** Links to the first and the next page of a list. */
export function pager(page, parameters, rows, last) {
  return h('div.choices',
    parameters.after && link('First page', page, { ...parameters, after: '' }),
    rows.length === PAGE_ROWS && link('Next page', page, { ...parameters, after: last }));
}

/** A table with its pager, for a list that has come whole. */
export function pagedTable(page, parameters, all, whenEmpty, columns) {
  const start = Number(parameters.after ?? 0);
  const rows = all.slice(start, start + PAGE_ROWS);
  return [table(rows, whenEmpty, columns), pager(page, parameters, rows, start + PAGE_ROWS)];
}

/** A field whose text becomes a parameter of a page. */
export function search(label, page, name, value) {
  const field = h('input', { type: 'search', name, value, placeholder: label, 'aria-label': label });
  const form = h('form', field, h('button', 'Show'));
  form.addEventListener('submit', event => {
    event.preventDefault();
    location.hash = address(page, { [name]: field.value.trim() });
  });
  return form;
}

export const contentWidth = () => document.getElementById('content').clientWidth;
