// Text only ever becomes text nodes, so the names of keys and users can't become markup.

const nodes = children => children.flat(Infinity).filter(child => child || child === 0);

/**
 * An element: h('p.faint', 'text'), or h('button', { onclick }, 'text'). Attributes and children that are false or
 * missing are left out.
 */
export function h(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  for (const [name, value] of Object.entries(children[0]?.constructor === Object ? children.shift() : {})) {
    if (typeof value === 'function') {
      element.addEventListener(name.slice('on'.length), value);
    } else if (value !== false && value !== undefined && value !== null) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...nodes(children));
  return element;
}

export const fill = (element, ...children) => element.replaceChildren(...nodes(children));

/** Calls the action when the calls have paused. */
export function debounced(millis, action) {
  let timer;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(action, millis);
  };
}
