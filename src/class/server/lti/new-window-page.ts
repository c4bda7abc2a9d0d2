import type { Translation } from './lti-words.ts';

/**
 * Returns the page for a login inside a platform's frame. A class's pages refuse frames, so its link repeats the login
 * in a new window.
 */
export function newWindowPage(login: URLSearchParams, labels: readonly Translation[]): string {
  const lines = labels.map(
    ({ lang, text }) => `<span lang="${escaped(lang)}" dir="auto">${escaped(text)}</span>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Brokerlab</title>
<p><a href="?${escaped(String(login))}" target="_blank" rel="noopener">${lines.join('<br>')}</a></p>
`;
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}
