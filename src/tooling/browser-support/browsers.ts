/**
 * The oldest browsers that Orrery supports, under their names in MDN's compatibility data. The manual and
 * public/browser-check.js state the same versions.
 */
export const oldestBrowsers = {
  chrome: { title: "Chrome", target: "chrome", version: "111" },
  edge: { title: "Edge", target: "edge", version: "111" },
  firefox: { title: "Firefox", target: "firefox", version: "128" },
  safari: { title: "Safari", target: "safari", version: "16.4" },
  safari_ios: { title: "Safari on iOS", target: "ios", version: "16.4" },
} as const

export type BrowserName = keyof typeof oldestBrowsers

/** The bundler rewrites JavaScript and CSS syntax that is too new for these targets. */
export const buildTargets: string[] = Object.values(oldestBrowsers).map(({ target, version }) => target + version)
