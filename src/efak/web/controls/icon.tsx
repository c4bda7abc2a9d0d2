const paths = {
  arrow: 'M3 8h10M9 4l4 4-4 4',
  ban: 'M14 8A6 6 0 1 1 2 8a6 6 0 0 1 12 0M4 12l8-8',
  bell: 'M2.5 11.5h11L12 9V6a4 4 0 0 0-8 0v3zM7 14h2',
  cells: 'M1.5 5h13v6h-13zM6 5v6M10 5v6',
  check: 'm3.5 8.5 3 3 6-7',
  clock: 'M14 8A6 6 0 1 1 2 8a6 6 0 0 1 12 0M8 5v3l2 1.5',
  copy: 'M6 6h7.5v7.5H6zM3.5 10h-1V2.5H10v1',
  cut: 'M6 4.5a2 2 0 1 1-4 0 2 2 0 0 1 4 0M6 11.5a2 2 0 1 1-4 0 2 2 0 0 1 4 0M5.7 5.7 14 12M5.7 10.3 14 4',
  disk: 'M2 9h12v4H2zM2 9l2-6h8l2 6M11.5 11h0',
  down: 'm4.5 6.5 3.5 3.5 3.5-3.5',
  download: 'M8 2.5V10M5 7l3 3 3-3M3 13h10',
  file: 'M3.5 2H10l2.5 2.5V14h-9zM6 8h4M6 11h4',
  layout: 'M2 3h12v10H2zM10 3v10M2 9h8',
  list: 'M6 4h7.5M6 8h7.5M6 12h7.5M2.7 4h0M2.7 8h0M2.7 12h0',
  lock: 'M3.5 7.5h9V14h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5',
  logo: 'M2.5 4h11M2.5 8h7M2.5 12h9M12.5 8h1',
  out: 'M6.5 3H3v10h3.5M7 8h7M11 5l3 3-3 3',
  pause: 'M6 4v8M10 4v8',
  people:
    'M8.3 5.3a2.3 2.3 0 1 1-4.6 0 2.3 2.3 0 0 1 4.6 0M1.5 13.5c.5-4.7 8.5-4.7 9 0M11 3.2c2 .8 2 3.4 0 4.2M12.5 10.3c1.2.6 1.8 1.7 2 3.2',
  plug: 'M6 2v3M10 2v3M4 5h8v2.5a4 4 0 0 1-8 0zM8 11.5V14',
  prompt: 'm3 4.5 3.5 3.5L3 11.5M8.5 12H13',
  pulse: 'M1.5 8h3L6.5 3.5l3 9L11.5 8h3',
  quorum: 'M6 2h4v4H6zM1.5 10h4v4h-4zM10.5 10h4v4h-4zM6.5 6l-2.5 4M9.5 6l2.5 4M5.5 12h5',
  right: 'm6.5 4.5 3.5 3.5-3.5 3.5',
  search: 'M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0M10.5 10.5l3 3',
  server: 'M2.5 2.5h11V7h-11zM2.5 9h11v4.5h-11zM5 4.8h0M5 11.2h0',
  sort: 'M8 3v10M4 9l4 4 4-4',
  user: 'M10.5 5a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M3 14c.5-5 9.5-5 10 0',
  warning: 'M8 2.5 14 13H2zM8 6.5v3M8 11.3h0',
} as const;

export type IconName = keyof typeof paths;

export function Icon({ name }: { readonly name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
