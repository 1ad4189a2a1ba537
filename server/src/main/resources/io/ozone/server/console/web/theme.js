// The pages follow the system's light or dark setting, until the user chooses the other one.

import { icon } from './icons.js';

const KEY = 'ozone-theme';
const root = document.documentElement;
const ofSystem = () => matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';

function withStorage(action) {
  try {
    return action(localStorage);
  } catch {
    // The browser blocks storage, so the choice lasts only until the next load.
    return null;
  }
}

root.dataset.theme = withStorage(storage => storage.getItem(KEY)) ?? '';

export function themeButton() {
  const button = document.createElement('button');
  button.className = 'plain';
  button.title = 'Switch between light and dark';
  button.setAttribute('aria-label', button.title);
  button.append(icon('theme'));
  button.addEventListener('click', () => {
    const next = (root.dataset.theme || ofSystem()) === 'dark' ? 'light' : 'dark';
    root.dataset.theme = next === ofSystem() ? '' : next;
    withStorage(storage => storage.setItem(KEY, root.dataset.theme));
  });
  return button;
}
