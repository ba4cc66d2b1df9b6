/** Selects the light or dark theme. It follows the system's setting until the user chooses one. */
const KEY = 'grevy-theme';

export function startTheme(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const apply = () => show(localStorage.getItem(KEY) ?? (dark.matches ? 'dark' : 'light'));
  dark.addEventListener('change', apply);
  apply();
}

export function switchTheme(): void {
  const theme = document.documentElement.dataset['theme'] === 'dark' ? 'light' : 'dark';
  localStorage.setItem(KEY, theme);
  show(theme);
}

function show(theme: string): void {
  document.documentElement.dataset['theme'] = theme;
}
