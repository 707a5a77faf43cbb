// The look of the pages that stand in for those of tutorial images.
import type { WebRequest, WebResponse } from "../../../net/web.ts"
import { http } from "./handler.ts"

export const samplePage = (title: string, color: string, content: string): string => `<!DOCTYPE html>
<html>
<head>
<title>${title}</title>
<style>
body { max-width: 32em; margin: 0 auto; padding: 1em; font: 15px/1.5 system-ui, sans-serif; }
html { border-top: 10px solid ${color}; }
h1 { color: ${color}; }
input, button { padding: .4em .8em; font: inherit; }
</style>
</head>
<body>
${content}
</body>
</html>
`

export const htmlResponse = (status: number, body: string, headers: WebResponse["headers"] = {}): WebResponse =>
  http(status, body, { "content-type": "text/html; charset=utf-8", ...headers })

/** Whether a request is a browser's, and not that of curl or a probe. */
export const acceptsHtml = ({ headers }: WebRequest): boolean => headers?.["accept"]?.includes("text/html") === true
