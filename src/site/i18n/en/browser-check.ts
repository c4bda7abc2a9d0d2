export const en = {
  title: 'Check this browser',
  intro:
    'Starts a separate lab and tests what the lessons need. It takes about a minute and leaves your work alone. If something fails, copy the report for your instructor.',
  run: 'Run the check',
  running: 'Checking …',
  passed: 'All {count} checks passed. The course works here.',
  failed: '{failed} of {count} checks failed.',
  copy: 'Copy the report',
  copied: 'Copied',
};
