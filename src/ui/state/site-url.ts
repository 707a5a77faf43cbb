/** The URL of a file of the site. `orrery build --base` sets the prefix; without it, the URL is relative to the page. */
export const siteUrl = (path: string): string =>
  `${import.meta.env.DEV ? "/" : (document.documentElement.dataset["base"] ?? "")}${path}`
