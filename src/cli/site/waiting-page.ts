// The page that a browser shows in place of one that is not built yet. The server sends it piece by piece.

const style = `
  :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; background: #fff }
  @media (prefers-color-scheme: dark) { :root { background: #0e1116 } }
  body { max-width: 30rem; margin: 28vh auto 0; padding: 0 1.5rem }
  h1 { font-size: 1.5rem; margin: 0 }
  [role="status"] { font-weight: 600 }
  [role="status"] p:has(+ p) { display: none }`

const start = (hasLessons: boolean): string => `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Building Orrery</title>
<link rel="icon" href="data:,">
<style>${style}</style>
<main>
<h1>Building Orrery</h1>
<div id="waiting">
<p>Orrery builds itself the first time it starts, and after its source code changes.
This page will open as soon as it is ready.</p>
${hasLessons ? '<p>The <a href="/">lessons and the sandbox</a> already work.</p>' : ""}
</div>
<div role="status">`

const status = (text: string): string => `<p>${text}</p>\n`

export const waitingPage = {
  headers: { "content-type": "text/html; charset=utf-8", "cache-control": "no-store" },
  start,
  status,
  /** Reloading keeps the fragment of the address, which may be a shared cluster. */
  reload: "<script>location.reload()</script>",
  failure: `<style>#waiting { display: none }</style>${status("The build failed. The terminal in which you started Orrery shows the error.")}`,
} as const
