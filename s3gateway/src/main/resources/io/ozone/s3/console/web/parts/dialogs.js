// Modal dialogs. The browser keeps the focus inside them, and closes them on Escape.

import { h } from '../lib/dom.js';
import { refresh } from '../lib/routes.js';
import { button, field, form, iconButton, input, submitButton, toast } from './controls.js';

let opened = 0;

export function dialog(title, content, style = '') {
  const id = `dialog-${++opened}`;
  const element = h(`dialog.${style}`, { 'aria-labelledby': id, onclose: () => element.remove() },
    h('header', h('h2', { id }, title), iconButton('close', 'Close', () => element.close())),
    h('div.content', content),
    h('div.toasts', { role: 'status' }));
  document.body.append(element);
  element.showModal();
  element.querySelector('.content :is(input, select, textarea)')?.focus();
  return element;
}

/**
 * A dialog with a form. It stays open and shows the error when the action fails.
 *
 * @param action gets the form's data and a signal that fires when the dialog closes; returns a message for the user
 * @param after runs when the action has succeeded
 */
export function ask({ title, submit, danger, style, action, after = refresh }, ...fields) {
  const closed = new AbortController();
  const element = dialog(title, form(
    async data => {
      const message = await action(data, closed.signal);
      element.close();
      if (typeof message === 'string') {
        toast(message);
      }
      after();
    },
    fields,
    h('footer', button('Cancel', () => element.close()), submitButton(submit, danger ? 'primary.danger' : 'primary'))),
  style);
  element.addEventListener('close', () => closed.abort());
  return element;
}

export const confirm = (options, ...text) => ask({ danger: true, ...options }, h('p', text));

/** A field that lets its form pass only when the user has typed the name. */
export function typedName(name) {
  const typed = input('confirmation', {
    required: true,
    oninput: () => typed.setCustomValidity(typed.value === name ? '' : `Type ${name}`),
  });
  return field(['Type ', h('strong', name), ' to confirm'], typed);
}
