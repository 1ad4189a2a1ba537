// Headings, buttons, fields and notices.

import { fill, h } from '../lib/dom.js';
import { isDenied } from '../lib/http.js';
import { address } from '../lib/routes.js';
import { icon } from '../shared/icons.js';

const TOAST_MILLIS = 5000;
const PICTURES = { good: 'check', info: 'info', warn: 'warning', bad: 'warning' };

export const link = (content, page, parameters) => h('a', { href: address(page, parameters) }, content);
export const badge = (label, tone = '') => h(`span.badge.${tone}`, label);
export const faint = content => h('span.faint', content);
export const row = (...content) => h('div.row', content);
export const labelled = (picture, content) => h('span.labelled', icon(picture), h('span.name', content));

/** In the texts of problems, commands stand in single quotes. */
export const sentence = text => text.split(/'(ozone [^']*)'/).map((part, i) => i % 2 ? h('code', part) : part);

export function toast(message, tone = 'good') {
  const shown = h(`div.toast.${tone}`, icon(PICTURES[tone]), h('span', message));
  // A modal dialog covers everything outside itself.
  ([...document.querySelectorAll('dialog[open] .toasts')].at(-1) ?? document.getElementById('toasts')).replaceChildren(shown);
  setTimeout(() => shown.remove(), tone === 'good' ? TOAST_MILLIS : 3 * TOAST_MILLIS);
}

/** A handler that ignores clicks while its action runs, and shows the action's error. */
export function guarded(action) {
  let running = false;
  return async event => {
    if (running) {
      return;
    }
    running = true;
    try {
      await action(event);
    } catch (error) {
      toast(error.message, 'bad');
    } finally {
      running = false;
    }
  };
}

export const button = (label, action, { picture, style = '' } = {}) =>
  h(`button.${style}`, { type: 'button', onclick: guarded(action) }, picture && icon(picture), label);

export const iconButton = (picture, label, action) =>
  h('button.plain', { type: 'button', title: label, 'aria-label': label, onclick: guarded(action) }, icon(picture));

/** @param back the label and page of the list that this page belongs to */
export const heading = ({ title, back, remark, actions }) => h('div.heading',
  h('div', back && h('div.back', link(back[0], back[1]), ' /'), h('h1', { tabindex: -1 }, title), remark && h('p.faint', remark)),
  actions && row(actions));

export const section = ({ title, remark, actions }, ...content) => h('section.card',
  h('header', h('div', h('h2', title), remark && h('p.faint', remark)), actions && row(actions)), content);

export const empty = (picture, title, hint, actions) =>
  h('div.empty', h('span.halo', icon(picture)), h('h2', title), h('p.faint', hint), actions && row(actions));

export const note = (tone, ...content) =>
  h(`div.note.${tone}`, { role: tone === 'bad' && 'alert' }, icon(PICTURES[tone]), h('div', content));

export function failure(error, retry) {
  if (isDenied(error)) {
    return h('div.card', empty('lock', 'You have no permission for this',
      [error.message, h('br'), 'An administrator can give it to you.']));
  }
  const title = error.status === 404 ? 'Not found' : 'This did not work';
  return h('div.card', empty('warning', title, error.message, retry && button('Try again', retry, { picture: 'refresh' })));
}

/** A section whose data the user may lack the permission for, while the rest of the page works. */
export async function guardedSection(title, build) {
  try {
    return await build();
  } catch (error) {
    return section({ title }, note(isDenied(error) ? 'info' : 'bad', error.message));
  }
}

/** Fills an element when its data has come. */
export function later(pending) {
  const place = h('span', faint('…'));
  pending.then(content => fill(place, content), error => fill(place, h('span.faint', { title: error.message }, '–')));
  return place;
}

export const input = (name, attributes) =>
  h('input', { name, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false', ...attributes });

export const field = (label, control, hint) => h('label.field', h('span', label), control, hint && h('small.faint', hint));

/** @param options pairs of value and label */
export const select = (name, options, chosen) =>
  h('select', { name }, options.map(([value, label]) => h('option', { value, selected: value === chosen }, label)));

export const tick = (attributes, label, hint) => h('label.tick',
  h('input', { type: 'checkbox', ...attributes }), h('span', h('span', label), hint && h('small.faint', hint)));

export const searchBox = (label, oninput) =>
  h('label.search', icon('search'), input('filter', { type: 'search', placeholder: label, 'aria-label': label, oninput }));

/** Checkboxes for some of many names. A form's data has the chosen names under the given name. */
export function picker(legend, name, names) {
  const ticks = names.map(value => tick({ name, value }, value));
  const filter = ({ target }) => {
    for (const one of ticks) {
      one.hidden = !one.textContent.toLowerCase().includes(target.value.toLowerCase());
    }
  };
  return names.length > 0 &&
    h('fieldset', h('legend', legend), names.length > 8 && searchBox('Filter', filter), h('div.picker', ticks));
}

export function copyField(label, value) {
  const shown = input(label, { value, readonly: true, onfocus: () => shown.select() });
  return h('div.copy', field(label, shown), iconButton('copy', `Copy: ${label}`, async () => {
    shown.select();
    // Browsers have the clipboard API only for pages that came over HTTPS or from the local host.
    await (navigator.clipboard?.writeText(value) ?? document.execCommand('copy'));
    toast('Copied');
  }));
}

export function bar(share, tone = '') {
  const filled = h('i');
  filled.style.width = `${Math.min(100, 100 * share)}%`;
  return h(`span.bar.${tone}`, filled);
}

/** Each tile is [label, figure, remark]. */
export const tiles = all => h('div.tiles', all.map(([label, figure, remark]) =>
  h('div', faint(label), h('strong', figure), faint(remark))));

/** A form that shows the error of its action, which gets the form's data. */
export function form(action, ...content) {
  const problem = h('div.problem');
  const onsubmit = async event => {
    event.preventDefault();
    const submit = element.querySelector('[type="submit"]');
    const data = new FormData(element);
    fill(problem);
    submit.disabled = true;
    try {
      await action(data);
    } catch (error) {
      fill(problem, note('bad', error.message));
    } finally {
      const lostFocus = document.activeElement === document.body;
      submit.disabled = false;
      if (lostFocus) {
        submit.focus();
      }
    }
  };
  const element = h('form', { onsubmit }, content.slice(0, -1), problem, content.at(-1));
  return element;
}

export const submitButton = (label, style = 'primary') => h(`button.${style}`, { type: 'submit' }, label);
