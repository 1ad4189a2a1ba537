// Line drawings on a grid of 24 by 24.

const circle = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const SHEET = 'M6 3h8l5 5v12a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1V4a1 1 0 0 1 1-1zM14 3v5h5';
const TRAY = 'M4 15v4a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1v-4';

const DRAWINGS = {
  bucket: 'M4 6c0-1.5 3.6-2.5 8-2.5s8 1 8 2.5-3.6 2.5-8 2.5S4 7.5 4 6l2 12.5c.2 1.2 3 2 6 2s5.8-.8 6-2L20 6',
  box: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9',
  camera: `M3 8h4l2-3h6l2 3h4v11H3z${circle(12, 13, 3.2)}`,
  chart: 'M4 4v16h16M8 15l3.5-4.5 3 2.5L19 7',
  check: 'M5 12.5l4.5 4.5L19 7.5',
  close: 'M6 6l12 12M18 6L6 18',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  download: `${TRAY}M12 4v11M7.5 10.5L12 15l4.5-4.5`,
  external: 'M14 4h6v6M20 4l-9 9M18 14v6H4V6h6',
  file: SHEET,
  folder: 'M3 6a1 1 0 0 1 1-1h5l2 2.5h9a1 1 0 0 1 1 1V18a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1z',
  group: `${circle(9, 8, 3.3)}M2.5 20c0-7.5 13-7.5 13 0M16 4.8a3.3 3.3 0 0 1 0 6.4M18 14.7c2.2.8 3.5 2.6 3.5 5.3`,
  image: `M4 4h16v16H4zM4 17l5-5 4 4 2.5-2.5L20 18${circle(15, 8.5, 1.2)}`,
  info: `${circle(12, 12, 8.5)}M12 11v5.5M12 7.6v.3`,
  key: `${circle(8, 15.5, 4.2)}M11 12.5L20 3.5M16.5 7l3 3`,
  layers: 'M12 4l9 4.5-9 4.5-9-4.5zM3 12.5l9 4.5 9-4.5M3 16.5l9 4.5 9-4.5',
  link: 'M10 14l4-4M11 6.5l1.5-1.5a4.2 4.2 0 0 1 6.5 6.5L17.5 13M13 17.5L11.5 19A4.2 4.2 0 0 1 5 12.5L6.5 11',
  lock: 'M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3',
  pie: `${circle(12, 12, 8.5)}M12 3.5V12l6 6`,
  pipeline: `${circle(5.5, 12, 2.5)}${circle(18.5, 6, 2.5)}${circle(18.5, 18, 2.5)}M8 11l8-4M8 13l8 4`,
  plus: 'M12 5v14M5 12h14',
  pulse: 'M3 12h4l3-7.5 4 15 3-7.5h4',
  refresh: 'M19.5 9A8 8 0 1 0 20 13M20 4v5h-5',
  restore: 'M4.5 9A8 8 0 1 1 4 13M4 4v5h5M12 8v4.5l3 1.5',
  search: `${circle(10.5, 10.5, 6.5)}M15.5 15.5L20 20`,
  server: 'M4 4h16v7H4zM4 13h16v7H4zM7.5 7.5h.5M7.5 16.5h.5',
  settings: `M4 7h9M18 7h2M4 17h2M11 17h9${circle(15.5, 7, 2.5)}${circle(8.5, 17, 2.5)}`,
  shield: 'M12 3l7.5 3v6c0 4.5-3 7.5-7.5 9-4.5-1.5-7.5-4.5-7.5-9V6zM9 12l2.2 2.2L15 10',
  signOut: 'M10 4H5v16h5M10 12h10M16 8l4 4-4 4',
  text: `${SHEET}M9 13h6M9 17h6`,
  theme: 'M20 14.5A8.3 8.3 0 0 1 9.5 4 8.3 8.3 0 1 0 20 14.5z',
  trash: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5',
  upload: `${TRAY}M12 15V4M7.5 8.5L12 4l4.5 4.5`,
  user: `${circle(12, 8, 3.8)}M4.5 20.5c0-8 15-8 15 0`,
  warning: 'M12 4l9.5 16h-19zM12 10v4.5M12 17.2v.3',
};

export function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, value);
  }
  element.append(...children);
  return element;
}

export const icon = name =>
  svg('svg', { class: `icon icon-${name}`, viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: DRAWINGS[name] }));
