// A figure as one HTML file. The installed CLI uses this module too, so it must not import Vite.
import { integrityOf } from "./site/files.ts"

/** What is the same in every such file. */
export interface FigureViewer {
  readonly script: string
  readonly style: string
  readonly notices: string
}

/** The package has the viewer in lib/cli under this name. */
export const figureViewerName = "figure-viewer.json"

const generator = '<meta name="generator" content="orrery experiment preview">'

export const isFigureFile = (text: string): boolean => text.includes(generator)

const pageStyle = `main,footer{max-width:56rem;margin:auto}
h1{padding:clamp(12px,4vw,40px) 12px 8px;font-size:clamp(20px,4vw,28px);font-weight:700;line-height:1.2;overflow-wrap:anywhere}
footer{padding:16px 12px;color:var(--muted);font-size:12px}
summary{padding-block:4px;cursor:pointer}
footer pre{white-space:pre-wrap;overflow-wrap:anywhere}`

const escapeHtml = (text: string): string => text.replaceAll(/[<>&]/g, (character) => `&#${character.charCodeAt(0)};`)
const hashSource = (text: string): string => `'${integrityOf(Buffer.from(text))}'`

/** `preview` is the text of a preview file. */
export function figureFile({ script, style, notices }: FigureViewer, title: string, preview: string): string {
  const styles = style + pageStyle
  const policy = `default-src 'none'; script-src ${hashSource(script)}; style-src ${hashSource(styles)}; img-src data:; base-uri 'none'; form-action 'none'`
  // With a byte order mark, browsers read UTF-8 even if a server names another encoding. The hashes depend on that.
  return `\uFEFF<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
${generator}
<title>${escapeHtml(title)}</title>
<link rel="icon" href="data:,">
<style>${styles}</style>
<main>
<h1 dir="auto">${escapeHtml(title)}</h1>
<noscript>This figure needs JavaScript. Open the file in a browser.</noscript>
<div id="root"></div>
</main>
<footer>
<p>These runs were computed by Orrery, a Kubernetes simulator.</p>
<details><summary>Licences</summary><pre>${escapeHtml(notices)}</pre></details>
</footer>
<script type="application/json" id="runs">${preview.replaceAll("<", "\\u003c")}</script>
<script>${script}</script>
</html>
`
}
